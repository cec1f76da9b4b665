/// Splits JSON into the texts of its objects: by lines, or by braces where an object may span several lines.
struct JSONObjects {
    struct Text {
        /// The number of the object's first line.
        var line = 1
        var bytes: [UInt8] = []
        /// Whether the object exceeded the size limit and was truncated.
        var isCut = false
    }

    private let isByLine: Bool
    private let maxSize: Int
    /// The size at which the current object is truncated.
    private var limit: Int
    private var line = 1
    private var current = Text()
    /// The number of unclosed braces in the current object.
    private var depth = 0
    private var isInString = false
    private var isEscaped = false

    /// - Parameters:
    ///   - firstSize: the size limit of the first object, in bytes.
    ///   - maxSize: the size limit of all other objects.
    init(isByLine: Bool, firstSize: Int, maxSize: Int) {
        self.isByLine = isByLine
        self.maxSize = maxSize
        limit = firstSize
    }

    /// Returns the completed objects. At the end of the file, an incomplete object is returned too.
    mutating func take(_ text: [UInt8], isLast: Bool) throws(ImportFailure) -> [Text] {
        var objects: [Text] = []
        if isByLine { splitLines(text, into: &objects) } else { try splitBraces(text, into: &objects) }
        if isLast { end(&objects) }
        return objects
    }

    private mutating func splitLines(_ text: [UInt8], into objects: inout [Text]) {
        for (index, piece) in text.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false).enumerated() {
            if index > 0 {
                end(&objects)
                line += 1
            }
            keep(piece)
        }
    }

    private mutating func splitBraces(_ text: [UInt8], into objects: inout [Text]) throws(ImportFailure) {
        for byte in text {
            if depth > 0 || byte == UInt8(ascii: "{") {
                keep(CollectionOfOne(byte))
                trackNesting(byte)
                if depth == 0 { end(&objects) }
            } else if byte > 0x20, !"[],".utf8.contains(byte) {
                throw ImportFailure("line \(line): the JSON value is not a list of objects")
            }
            if byte == UInt8(ascii: "\n") { line += 1 }
        }
    }

    private mutating func keep(_ bytes: some Collection<UInt8>) {
        if current.bytes.isEmpty { current.line = line }
        let room = limit - current.bytes.count
        if bytes.count > room { current.isCut = true }
        current.bytes += bytes.prefix(room)
    }

    private mutating func end(_ objects: inout [Text]) {
        defer { current = Text() }
        // Skip blank lines, and the Markdown code fences around JSON that was copied from a chat.
        guard current.bytes.contains(where: { $0 > 0x20 }), !current.bytes.starts(with: "```".utf8) else { return }
        objects.append(current)
        limit = maxSize
    }

    private mutating func trackNesting(_ byte: UInt8) {
        if isInString {
            if isEscaped {
                isEscaped = false
            } else if byte == UInt8(ascii: "\\") {
                isEscaped = true
            } else {
                isInString = byte != UInt8(ascii: "\"")
            }
            return
        }
        switch byte {
        case UInt8(ascii: "\""): isInString = true
        case UInt8(ascii: "{"): depth += 1
        case UInt8(ascii: "}"): depth -= 1
        default: break
        }
    }
}
