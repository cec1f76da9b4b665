import CarameloEncodings
import CarameloLanguages

/// Converts a text into UTF-8 with `\n` as its line ending.
///
/// The byte order mark or `--encoding` names the encoding, and the default is UTF-8. A text that is not valid in that
/// encoding is refused.
struct ImportDecoder {
    private static let byteOrderMarks: [(bytes: [UInt8], encoding: String)] = [
        ([0xEF, 0xBB, 0xBF], "UTF-8"), ([0xFF, 0xFE], "UTF-16LE"), ([0xFE, 0xFF], "UTF-16BE"),
    ]
    private static let newline = UInt8(ascii: "\n")

    private let encoding: String
    /// Whether a byte order mark names the encoding, so that `--encoding` has no effect.
    private let hasMark: Bool
    private let converter: TextConverter
    /// The number of bytes of the byte order mark that have not been skipped yet.
    private var markLength: Int
    /// An incomplete character at the end of the last piece.
    private var rest: [UInt8] = []
    private var endedWithReturn = false
    private var line = 1

    /// - Parameters:
    ///   - start: the first bytes of the text. They must also be passed to ``decode(_:isLast:)``.
    ///   - name: the value of `--encoding`, which is a name that iconv knows.
    init(start: [UInt8], encoding name: String?) throws(ImportFailure) {
        let mark = Self.byteOrderMarks.first { start.starts(with: $0.bytes) }
        hasMark = mark != nil
        markLength = mark?.bytes.count ?? 0
        encoding = mark?.encoding ?? name ?? "UTF-8"
        guard let converter = TextConverter(from: encoding) else {
            throw ImportFailure("there is no encoding \(encoding.shown); iconv -l lists them", status: 64)
        }
        self.converter = converter
    }

    /// - Parameter isLast: whether nothing follows the piece.
    mutating func decode(_ piece: [UInt8], isLast: Bool) throws(ImportFailure) -> [UInt8] {
        let bytes = rest + piece.dropFirst(markLength)
        markLength = max(0, markLength - piece.count)
        let converted = converter.convert(bytes, isLast: isLast)
        rest = bytes.suffix(converted.left)
        let text = withPlainLineEnds(converted.text)
        // No list contains NUL, but UTF-16 that is read as another encoding does.
        let valid = text.prefix { $0 != 0 }
        line += valid.count { $0 == Self.newline }
        guard !converted.isInvalid, valid.count == text.count, rest.isEmpty || !isLast else {
            let advice =
                valid.count < text.count
                ? EncodingAdvice.forNUL : EncodingAdvice.text(for: bytes, invalidAt: bytes.count - converted.left)
            let problem = "line \(NumberFormat.count(line)) is not valid \(encoding)"
            throw ImportFailure("\(problem). \(hasMark ? EncodingAdvice.saving : advice)")
        }
        return text
    }

    private mutating func withPlainLineEnds(_ bytes: [UInt8]) -> [UInt8] {
        let carriageReturn = UInt8(ascii: "\r")
        guard endedWithReturn || bytes.contains(carriageReturn) else { return bytes }
        var result: [UInt8] = []
        result.reserveCapacity(bytes.count)
        for byte in bytes {
            if byte != Self.newline || !endedWithReturn { result.append(byte == carriageReturn ? Self.newline : byte) }
            endedWithReturn = byte == carriageReturn
        }
        return result
    }
}
