import Glibc

/// Encodes text for mail headers, which allow only ASCII and short lines.
enum HeaderText {
    /// The maximum length of a line that contains encoded words (RFC 2047, section 2).
    private static let maxLineLength = 76
    /// The delimiters of an encoded word.
    private static let opening = "=?UTF-8?Q?"
    private static let closing = "?="
    /// The maximum length between the delimiters. An encoded word may have 75 characters in all.
    private static let maxWordLength = 75 - opening.count - closing.count

    /// Encodes a subject. Short ASCII text stays unchanged, and other text becomes one or more lines of encoded words.
    /// - Parameter column: the number of characters that precede the text on its line.
    static func unstructured(_ text: String, column: Int) -> String {
        let text = text.onOneLine
        let isPlain = text.utf8.allSatisfy { 0x20...0x7E ~= $0 } && !text.contains("=?")
        return isPlain && column + text.utf8.count <= maxLineLength ? text : encodedWords(text, column: column)
    }

    /// Formats a mailbox. The name is plain text or encoded words. It is never quoted, so nothing needs escaping.
    static func mailbox(_ mailbox: Mailbox, column: Int) -> String {
        let name = mailbox.name
        let address = mailbox.address
        if name.isEmpty { return address.description }
        let isPlain = name.utf8.count <= 50 && name.unicodeScalars.allSatisfy(isPlainNameCharacter)
        return (isPlain ? name : encodedWords(name, column: column)) + "\r\n <\(address)>"
    }

    private static func isPlainNameCharacter(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar {
        case "A"..."Z", "a"..."z", "0"..."9", " ", "-", "'": true
        default: false
        }
    }

    /// Converts text into encoded words (RFC 2047), one per line. No code point is split between two words.
    private static func encodedWords(_ text: String, column: Int) -> String {
        var lines = ""
        var word = ""
        var room = min(maxWordLength, maxLineLength - column - opening.count - closing.count)
        for scalar in text.unicodeScalars {
            let piece = encoded(scalar)
            if word.utf8.count + piece.utf8.count > room {
                lines += opening + word + closing + "\r\n "
                word = ""
                room = maxWordLength
            }
            word += piece
        }
        return lines + opening + word + closing
    }

    /// Applies the "Q" encoding, and keeps only characters that are allowed in display names (RFC 2047, section 5).
    private static func encoded(_ scalar: Unicode.Scalar) -> String {
        switch scalar {
        case "A"..."Z", "a"..."z", "0"..."9", "-": String(scalar)
        case " ": "_"
        default: UTF8.encode(scalar)?.map { "=" + QuotedPrintable.hexadecimal($0) }.joined() ?? ""
        }
    }

    /// RFC 5322's `date-time`, in UTC: `Sat, 21 Nov 2026 10:00:00 +0000`.
    /// - Parameter seconds: since 1970-01-01T00:00:00Z, within the years 0000 to 9999.
    static func date(_ seconds: Int) -> String { date(seconds, format: "%a, %d %b %04Y %H:%M:%S +0000") }

    /// Formats a time in UTC with `strftime`.
    static func date(_ seconds: Int, format: String) -> String {
        var time = time_t(seconds)
        var parts = unsafe tm()
        unsafe gmtime_r(&time, &parts)
        var text = [CChar](repeating: 0, count: 40)
        // The names of days and months are English, because the process never sets a locale.
        let length = unsafe strftime(&text, text.count, format, &parts)
        return String(decoding: text.prefix(length).map(UInt8.init(truncatingIfNeeded:)), as: UTF8.self)
    }
}

/// The quoted-printable encoding of RFC 2045. libcurl's MIME support is not used, because it picks a new boundary each
/// time, and the same mail must always produce the same bytes.
enum QuotedPrintable {
    private static let maxLineLength = 76

    /// Encodes a text. Every line of the result, including the last, ends with CRLF. The input may use LF or CRLF.
    static func encode(_ text: String) -> [UInt8] {
        var encoded: [UInt8] = []
        var lines = Array(text.utf8).split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        if lines.last?.isEmpty == true { lines.removeLast() }
        for line in lines {
            append(line.last == UInt8(ascii: "\r") ? line.dropLast() : line, to: &encoded)
            encoded += "\r\n".utf8
        }
        return encoded
    }

    private static func append(_ line: ArraySlice<UInt8>, to encoded: inout [UInt8]) {
        var column = 0
        for (index, byte) in zip(line.indices, line) {
            let isLast = index == line.endIndex - 1
            let isPlain = isPlain(byte, isFirst: column == 0, isLast: isLast)
            let width = isPlain ? 1 : 3
            // The last column is reserved for the `=` of a soft line break.
            if column + width > (isLast ? maxLineLength : maxLineLength - 1) {
                encoded += "=\r\n".utf8
                column = 0
            }
            if isPlain { encoded.append(byte) } else { encoded += ("=" + hexadecimal(byte)).utf8 }
            column += width
        }
    }

    /// Whether a byte needs no escaping. A trailing space may be lost in transit, and a leading dot has a special
    /// meaning in SMTP, so both are escaped.
    private static func isPlain(_ byte: UInt8, isFirst: Bool, isLast: Bool) -> Bool {
        switch byte {
        case UInt8(ascii: " "): !isLast
        case UInt8(ascii: "."): !isFirst
        case UInt8(ascii: "="): false
        default: 0x21...0x7E ~= byte
        }
    }

    /// Formats a byte as two uppercase hexadecimal digits.
    static func hexadecimal(_ byte: UInt8) -> String {
        let text = String(byte, radix: 16, uppercase: true)
        return byte < 16 ? "0" + text : text
    }
}
