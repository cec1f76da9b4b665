/// Converts a text in any encoding and with any line ends into UTF-8 with `\n`.
///
/// A byte order mark decides the encoding, and UTF-16 is also recognised by its zero bytes. Other files are UTF-8, or
/// Windows-1252 or Mac Roman as Excel saves them. A text that fits none of these is refused.
struct ImportDecoder {
    private enum Encoding { case ascii, utf8, other(TextConverter) }

    private var encoding = Encoding.ascii
    private var isAtStart = true
    /// An incomplete character at the end of the last piece.
    private var rest: [UInt8] = []
    private var endedWithReturn = false
    var notes: [String] = []

    /// - Parameter name: the encoding, by its name in iconv; nil to detect it.
    init(encoding name: String? = nil) throws(ImportFailure) {
        guard let name else { return }
        guard let converter = TextConverter(from: name) else {
            throw ImportFailure("there is no encoding \(name.shown); iconv -l lists them", status: 64)
        }
        encoding = .other(converter)
    }

    /// - Parameter isLast: whether nothing follows the piece.
    mutating func decode(_ piece: [UInt8], isLast: Bool) throws(ImportFailure) -> [UInt8] {
        var bytes = rest + piece
        rest = []
        if isAtStart { try start(&bytes) }
        if case .ascii = encoding { try detectEncoding(&bytes, isLast: isLast) }
        if case .other(let converter) = encoding {
            let text = converter.convert(bytes[...], isLast: isLast)
            rest = Array(bytes.suffix(text.left))
            bytes = text.utf8
        }
        return withPlainLineEnds(bytes)
    }

    /// Detects a byte order mark, or UTF-16 without a mark.
    private mutating func start(_ bytes: inout [UInt8]) throws(ImportFailure) {
        isAtStart = false
        if bytes.starts(with: [0xEF, 0xBB, 0xBF]) {
            bytes.removeFirst(3)
            encoding = .utf8
            return
        }
        let zeros = bytes.prefix(4).map { $0 == 0 }
        let isLittle = bytes.starts(with: [0xFF, 0xFE]) || zeros == [false, true, false, true]
        guard isLittle || bytes.starts(with: [0xFE, 0xFF]) || zeros == [true, false, true, false] else { return }
        if bytes[0] >= 0xFE { bytes.removeFirst(2) }
        use(isLittle ? "UTF-16LE" : "UTF-16BE", "UTF-16")
    }

    private mutating func use(_ encoding: String, _ name: String) {
        guard let converter = TextConverter(from: encoding) else { return }
        self.encoding = .other(converter)
        notes.append("the encoding is \(name)")
    }

    /// Detects the encoding from the first non-ASCII characters.
    private mutating func detectEncoding(_ bytes: inout [UInt8], isLast: Bool) throws(ImportFailure) {
        guard let first = bytes.firstIndex(where: { $0 >= 0x80 }) else { return }
        let others = String(decoding: bytes[first...], as: UTF8.self).unicodeScalars.filter { !$0.isASCII }
        // A replacement character in the file itself is valid UTF-8, and does not count as a decoding error.
        let written = bytes.indices.count { bytes[$0] == 0xEF && bytes[$0...].starts(with: [0xEF, 0xBF, 0xBD]) }
        let mistakes = others.count { $0 == "\u{FFFD}" } - written
        let characters = others.count - mistakes
        // A piece that ends in the middle of a character also has one invalid sequence.
        if mistakes == 1, characters == 0, !isLast, bytes.suffix(3).contains(where: { $0 >= 0xC0 }) {
            let end = bytes.lastIndex { $0 >= 0xC0 } ?? first
            rest = Array(bytes[end...])
            bytes.removeSubrange(end...)
        } else if characters >= mistakes {
            // The rows that contain invalid bytes are refused later, individually.
            encoding = .utf8
        } else {
            let legacy = try LegacyEncoding(of: bytes)
            use(legacy.name, legacy.title)
        }
    }

    private mutating func withPlainLineEnds(_ bytes: [UInt8]) -> [UInt8] {
        let newline = UInt8(ascii: "\n")
        let carriageReturn = UInt8(ascii: "\r")
        guard endedWithReturn || bytes.contains(carriageReturn) else { return bytes }
        var result: [UInt8] = []
        result.reserveCapacity(bytes.count)
        for byte in bytes {
            if byte != newline || !endedWithReturn { result.append(byte == carriageReturn ? newline : byte) }
            endedWithReturn = byte == carriageReturn
        }
        return result
    }
}
