import CarameloEncodings

/// Helps the user to choose the encoding of a file. Most bytes are valid in every encoding with one byte for each
/// character, so only a person can tell which reading is right.
enum EncodingAdvice {
    static let saving = "Save the file as \"CSV UTF-8\" or as a workbook"
    static let forNUL = saving + ". UTF-16 without a byte order mark needs --encoding utf-16le or utf-16be"

    /// The encodings of Excel's CSV formats for Windows, Macintosh and MS-DOS, in Western Europe and the Americas.
    private static let candidates = ["windows-1252", "macintosh", "cp850"]
    /// The number of bytes that are shown on each side of the invalid byte.
    private static let context = 25

    /// Shows how the text around an invalid byte reads in each usual encoding.
    static func text(for bytes: [UInt8], invalidAt index: Int) -> String {
        let isInLine = { (byte: UInt8) in byte != UInt8(ascii: "\n") && byte != UInt8(ascii: "\r") }
        let before = bytes[..<index].suffix(context).reversed().prefix(while: isInLine).reversed()
        let excerpt = Array(before) + bytes[index...].prefix(context).prefix(while: isInLine)
        let readings = candidates.compactMap { encoding in
            TextConverter.convert(excerpt, from: encoding).map {
                "with --encoding \(encoding), it reads \(String(decoding: $0, as: UTF8.self).shown)"
            }
        }
        let others = "other languages have other encodings, such as windows-1250"
        return "\(saving), or name its encoding: \((readings + [others]).joined(separator: "; "))"
    }
}
