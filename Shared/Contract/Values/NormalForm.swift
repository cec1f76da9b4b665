@_spi(_Unicode) import Swift

extension String {
    /// The form that all spellings of a passenger's name or of a destination share: the letters and digits, in lower
    /// case and without accents. A text without letters and digits is its own normal form.
    ///
    /// Stored request ids are derived from this form, so it must never change. It therefore shares no code with
    /// ``Text/folded(_:)``, which may be improved.
    package var normalForm: String {
        var result = UnicodeScalarView()
        if utf8.allSatisfy({ $0 < 0x80 }) {
            result.append(contentsOf: lowercased().unicodeScalars.lazy.filter(\.isLetterOrDigit))
        } else {
            for scalar in _nfd where scalar.isLetterOrDigit {
                // The detour through upper case makes `ß` equal to `SS`, and `ς` to `σ`.
                let letters = scalar.properties.lowercaseMapping.uppercased().lowercased()
                for letter in letters.unicodeScalars { result += letter.baseLetters.unicodeScalars }
            }
        }
        return result.isEmpty ? self : String(result)
    }
}

extension Unicode.Scalar {
    fileprivate var isLetterOrDigit: Bool {
        if isASCII { return ("a"..."z").contains(self) || ("A"..."Z").contains(self) || ("0"..."9").contains(self) }
        // Modifier letters in this range serve as apostrophes, as in `Hawaiʻi`.
        if properties.generalCategory == .nonspacingMark || (0x2B9...0x2BF).contains(value) { return false }
        return properties.isAlphabetic || properties.numericType != nil
    }

    /// The usual replacement for a lower-case letter that Unicode does not decompose into a base letter and an accent.
    fileprivate var baseLetters: String {
        switch self {
        case "ª": "a"
        case "æ": "ae"
        case "đ", "ð": "d"
        case "ħ": "h"
        case "ł": "l"
        case "ø", "º": "o"
        case "œ": "oe"
        case "þ": "th"
        // The full-width forms of ASCII.
        case "\u{FF01}"..."\u{FF5E}": String(Unicode.Scalar(UInt8(value - 0xFEE0)))
        default: String(self)
        }
    }
}
