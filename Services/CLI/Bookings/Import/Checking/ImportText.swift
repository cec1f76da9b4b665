import CarameloCommandLine
import CarameloContract
import CarameloLanguages

extension String {
    /// The text in NFC, trimmed, with single spaces and without invisible characters. Copying and exporting introduce
    /// such differences, which must not make one passenger look like two.
    var cleaned: String {
        if isClean { return self }
        var result = String.UnicodeScalarView()
        var isAfterSpace = true
        for scalar in unicodeScalars where !scalar.isInvisible {
            let isSpace = scalar.properties.isWhitespace
            if !isSpace { result.append(scalar) } else if !isAfterSpace { result.append(" ") }
            isAfterSpace = isSpace
        }
        if isAfterSpace, !result.isEmpty { result.removeLast() }
        return Text.nfc(String(result))
    }

    /// A quick check for texts that need no cleaning: ASCII and composed Latin letters with single spaces.
    private var isClean: Bool {
        var last = UInt8(ascii: " ")
        for byte in utf8 {
            switch byte {
            case 0x21...0x7E: break
            case 0x20 where last != 0x20: break
            // U+00C0 to U+00FF.
            case 0xC3: break
            case 0x80...0xBF where last == 0xC3: break
            default: return false
            }
            last = byte
        }
        return last != 0x20
    }

    /// The text for error messages: quoted and truncated, with invisible characters and unusual spaces shown as code
    /// points.
    var shown: String {
        var result = ""
        for scalar in unicodeScalars {
            if scalar != " ", scalar.isInvisible || scalar.properties.isWhitespace || scalar.value < 0x20 {
                let code = String(scalar.value, radix: 16, uppercase: true)
                result += "<U+\(String(repeating: "0", count: max(0, 4 - code.count)))\(code)>"
            } else {
                result.unicodeScalars.append(scalar)
            }
        }
        return "'\(result.printable.cut(to: 60))'"
    }
}

extension Unicode.Scalar {
    /// Zero-width characters from web pages, chats and files: direction marks, byte order marks, soft hyphens and
    /// breaks. Joiners are kept, since some letters and emoji need them.
    fileprivate var isInvisible: Bool {
        switch value {
        case 0xAD, 0x200B, 0x200E, 0x200F, 0x202A...0x202E, 0x2060, 0x2066...0x2069, 0xFEFF: true
        default: false
        }
    }
}

extension String {
    /// The text in a form for comparisons that ignore case, accents and punctuation. See `Text.folded(_:)`.
    var folded: String { Text.folded(self) }
}

extension Int {
    /// The number followed by a noun, such as `1 row` or `1,200 rows`.
    func counted(_ noun: String) -> String { "\(NumberFormat.count(self)) \(noun)\(self == 1 ? "" : "s")" }
}

extension [String] {
    /// The first 20 strings, quoted and separated by commas, for a message.
    var listed: String { prefix(20).map(\.shown).joined(separator: ", ") + (count > 20 ? ", …" : "") }

    /// The strings as an enumeration, such as `name, age and flight`.
    var inWords: String {
        count < 2 ? joined() : dropLast().joined(separator: ", ") + " and " + suffix(1).joined()
    }
}

extension Array where Element: Equatable {
    /// The elements without duplicates, in their original order. This takes quadratic time, so use it for short lists.
    var distinct: [Element] { reduce(into: []) { if !$0.contains($1) { $0.append($1) } } }
}
