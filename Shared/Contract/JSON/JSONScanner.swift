/// Scans a JSON text once, and records the positions of the members of its outermost object or array.
///
/// Nested values are validated, but not recorded. Validation does not recurse: each level of nesting costs one byte, so
/// deep nesting cannot exhaust the stack.
struct JSONScanner {
    /// A syntax error, with the offset of the first byte that is not valid JSON.
    struct Malformed: Error, CustomStringConvertible {
        let position: Int
        let expected: String
        var description: String { "at byte \(position): expected \(expected)" }
    }

    private let bytes: [UInt8]
    private var position: Int
    /// Whether nested objects are skipped without validation. The events in a bundle are validated when they are
    /// decoded.
    private var skipsNestedObjects = false

    /// Creates a scanner that starts at `position`. `bytes` must be valid UTF-8.
    init(_ bytes: [UInt8], at position: Int = 0) {
        self.bytes = bytes
        self.position = position
    }

    /// Scans an object that has nothing but white space around it.
    mutating func wholeObject() throws(Malformed) -> JSON.Object {
        skipSpace()
        guard current == UInt8(ascii: "{") else { throw failure("a JSON object") }
        let object = try object()
        skipSpace()
        guard current == nil else { throw failure("the end") }
        return object
    }

    /// Scans an object. The current byte must be its opening brace.
    mutating func object() throws(Malformed) -> JSON.Object {
        var members: [JSON.Member] = []
        members.reserveCapacity(16)
        position += 1
        skipSpace()
        if take(UInt8(ascii: "}")) { return JSON.Object(bytes: bytes, members: members) }
        repeat {
            let name = try key()
            skipSpace()
            members.append(JSON.Member(name: name, value: try value()))
            skipSpace()
        } while take(UInt8(ascii: ","))
        guard take(UInt8(ascii: "}")) else { throw failure("',' or '}'") }
        return JSON.Object(bytes: bytes, members: members)
    }

    /// Scans a text of the form `{"NAME": [OBJECT, …]}`, and returns the objects. Objects that are nested in these
    /// objects are not validated.
    mutating func objects(in name: String) throws(Malformed) -> [JSON.Object] {
        skipsNestedObjects = true
        skipSpace()
        guard take(UInt8(ascii: "{")) else { throw failure("a JSON object") }
        let key = try key()
        guard bytes[key.start..<key.end].elementsEqual(name.utf8) else { throw failure("'\(name)'") }
        skipSpace()
        guard take(UInt8(ascii: "[")) else { throw failure("an array") }
        var objects: [JSON.Object] = []
        repeat {
            skipSpace()
            guard current == UInt8(ascii: "{") else { throw failure("a JSON object") }
            objects.append(try object())
            skipSpace()
        } while take(UInt8(ascii: ","))
        guard take(UInt8(ascii: "]")) else { throw failure("',' or ']'") }
        skipSpace()
        guard take(UInt8(ascii: "}")) else { throw failure("'}'") }
        skipSpace()
        guard current == nil else { throw failure("the end") }
        return objects
    }

    /// Scans an array, and returns its elements. The current byte must be its opening bracket.
    mutating func array() throws(Malformed) -> [JSON.Token] {
        var elements: [JSON.Token] = []
        position += 1
        skipSpace()
        if take(UInt8(ascii: "]")) { return elements }
        repeat {
            skipSpace()
            elements.append(try value())
            skipSpace()
        } while take(UInt8(ascii: ","))
        guard take(UInt8(ascii: "]")) else { throw failure("',' or ']'") }
        return elements
    }

    /// Scans the value at the current byte, and builds its contents down to `depth` levels.
    mutating func tree(depth: Int) throws(Malformed) -> JSON.Tree {
        guard let closing = closingByte, depth > 0 else {
            return .value(JSON.Value(bytes: bytes, token: try value()))
        }
        position += 1
        skipSpace()
        let isObject = closing == UInt8(ascii: "}")
        if take(closing) { return isObject ? .object([]) : .array([]) }
        var members: [(name: String, value: JSON.Tree)] = []
        repeat {
            let name = isObject ? JSON.Value(bytes: bytes, token: try key()).string : ""
            skipSpace()
            let value = try tree(depth: depth - 1)
            if let name { members.append((name, value)) }
            skipSpace()
        } while take(UInt8(ascii: ","))
        guard take(closing) else { throw failure("',' or a closing bracket") }
        return isObject ? .object(members) : .array(members.map(\.value))
    }

    /// Scans the value at the current byte.
    private mutating func value() throws(Malformed) -> JSON.Token {
        switch current {
        case UInt8(ascii: "{"): try skipsNestedObjects ? skippedObject() : container(.object)
        case UInt8(ascii: "["): try container(.array)
        default: try scalar()
        }
    }

    /// Skips a whole object, looking only at quotes and brackets.
    private mutating func skippedObject() throws(Malformed) -> JSON.Token {
        var end = position
        var depth = 0
        while end < bytes.count {
            switch bytes[end] {
            case UInt8(ascii: "{"), UInt8(ascii: "["): depth += 1
            case UInt8(ascii: "}"), UInt8(ascii: "]"): depth -= 1
            case UInt8(ascii: "\""):
                end = endOfPlainText(from: end + 1)
                while end < bytes.count, bytes[end] != UInt8(ascii: "\"") {
                    end = endOfPlainText(from: end + (bytes[end] == UInt8(ascii: "\\") ? 2 : 1))
                }
            default: break
            }
            end += 1
            if depth == 0 {
                defer { position = end }
                return JSON.Token(kind: .object, start: position, end: end)
            }
        }
        throw failure("the end of an object")
    }

    /// Scans a whole object or array. `open` holds the closing brackets that are still expected.
    private mutating func container(_ kind: JSON.Kind) throws(Malformed) -> JSON.Token {
        let start = position
        var open: [UInt8] = []
        repeat {
            skipSpace()
            if let closing = closingByte {
                position += 1
                skipSpace()
                open.append(closing)
                if current != closing {
                    if closing == UInt8(ascii: "}") { _ = try key() }
                    continue
                }
            } else {
                _ = try scalar()
            }
            while let closing = open.last {
                skipSpace()
                if take(closing) {
                    open.removeLast()
                } else if take(UInt8(ascii: ",")) {
                    if closing == UInt8(ascii: "}") { _ = try key() }
                    break
                } else {
                    throw failure("',' or a closing bracket")
                }
            }
        } while !open.isEmpty
        return JSON.Token(kind: kind, start: start, end: position)
    }

    /// Scans a member's name and the colon after it.
    private mutating func key() throws(Malformed) -> JSON.Token {
        skipSpace()
        guard current == UInt8(ascii: "\"") else { throw failure("a name in quotes") }
        let name = try string()
        skipSpace()
        guard take(UInt8(ascii: ":")) else { throw failure("':'") }
        return name
    }

    private mutating func scalar() throws(Malformed) -> JSON.Token {
        switch current {
        case UInt8(ascii: "\""): try string()
        case UInt8(ascii: "t"): try literal("true", .true)
        case UInt8(ascii: "f"): try literal("false", .false)
        case UInt8(ascii: "n"): try literal("null", .null)
        default: try number()
        }
    }

    private mutating func literal(_ text: StaticString, _ kind: JSON.Kind) throws(Malformed) -> JSON.Token {
        let start = position
        let end = start + text.utf8CodeUnitCount
        guard end <= bytes.count, text.withUTF8Buffer({ bytes[start..<end].elementsEqual($0) }) else {
            throw failure("a value")
        }
        position = end
        return JSON.Token(kind: kind, start: start, end: end)
    }

    /// Scans a string. The token excludes the quotes.
    private mutating func string() throws(Malformed) -> JSON.Token {
        let start = position + 1
        var kind = JSON.Kind.string
        position = start
        while true {
            position = endOfPlainText(from: position)
            if take(UInt8(ascii: "\"")) { return JSON.Token(kind: kind, start: start, end: position - 1) }
            guard take(UInt8(ascii: "\\")) else {
                throw failure(current == nil ? "the end of a string" : "no control character in a string")
            }
            kind = .escapedString
            try escape()
        }
    }

    @inline(__always)
    private func endOfPlainText(from start: Int) -> Int {
        bytes.withUnsafeBytes { JSON.endOfPlainText(in: $0, from: start) }
    }

    private mutating func escape() throws(Malformed) {
        switch current {
        case UInt8(ascii: "u"):
            position += 1
            for _ in 0..<4 {
                guard current.flatMap(JSON.hexadecimal) != nil else { throw failure("four hexadecimal digits") }
                position += 1
            }
        case let byte? where JSON.unescaped(byte) != nil:
            position += 1
        default:
            throw failure("a valid escape sequence")
        }
    }

    private mutating func number() throws(Malformed) -> JSON.Token {
        let start = position
        _ = take(UInt8(ascii: "-"))
        if !take(UInt8(ascii: "0")) { try digits() }
        if take(UInt8(ascii: ".")) { try digits() }
        if take(UInt8(ascii: "e")) || take(UInt8(ascii: "E")) {
            if !take(UInt8(ascii: "+")) { _ = take(UInt8(ascii: "-")) }
            try digits()
        }
        return JSON.Token(kind: .number, start: start, end: position)
    }

    private mutating func digits() throws(Malformed) {
        let start = position
        while let byte = current, UInt8(ascii: "0")...UInt8(ascii: "9") ~= byte { position += 1 }
        guard position > start else { throw failure("a value or a digit") }
    }

    private var current: UInt8? { position < bytes.count ? bytes[position] : nil }

    private var closingByte: UInt8? {
        switch current {
        case UInt8(ascii: "{"): UInt8(ascii: "}")
        case UInt8(ascii: "["): UInt8(ascii: "]")
        default: nil
        }
    }

    private mutating func take(_ byte: UInt8) -> Bool {
        guard current == byte else { return false }
        position += 1
        return true
    }

    private mutating func skipSpace() {
        while let byte = current, byte == 0x20 || byte == 0x0A || byte == 0x0D || byte == 0x09 { position += 1 }
    }

    private func failure(_ expected: String) -> Malformed { Malformed(position: position, expected: expected) }
}
