import Glibc

/// Reads an OAuth access token from a file. A token expires after about an hour, and another program renews the file.
enum AccessToken {
    /// Returns the token that the file currently contains.
    /// - Throws: ``SMTPUnavailable``. Its description never quotes the file's contents.
    static func read(from path: String) throws(SMTPUnavailable) -> String {
        guard let text = contents(of: path) else {
            throw SMTPUnavailable("the token file \(path) can't be read")
        }
        let words = text.split(whereSeparator: \.isWhitespace)
        guard words.count == 1, words[0].utf8.allSatisfy({ 0x21...0x7E ~= $0 }), !text.contains("\"") else {
            throw SMTPUnavailable("the token file \(path) must contain the access token and nothing else")
        }
        return String(words[0])
    }

    /// Returns the file's text without a byte order mark; `nil` if the file cannot be read or is far longer than any
    /// token. Foundation is not used, because it leaks a buffer for an empty file.
    private static func contents(of path: String) -> Substring? {
        let file = unsafe open(path, O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { return nil }
        defer { close(file) }
        var bytes = [UInt8](repeating: 0, count: 1 << 16)
        let count = unsafe Glibc.read(file, &bytes, bytes.count)
        guard bytes.indices.contains(count) else { return nil }
        return String(decoding: bytes[..<count], as: UTF8.self).drop { $0 == "\u{FEFF}" }
    }
}
