/// An append-only buffer for JSON text, which tracks the open objects and arrays so that it can close them.
struct JSONBuffer: ~Copyable {
    private var bytes = ByteBuffer(capacity: 1_000)
    /// The closing bracket of each open object and array, the innermost last.
    private var pendingClosers: [UInt8] = []

    /// The text that has been written so far.
    var json: [UInt8] { bytes.array }
    /// The size of the text in bytes.
    var count: Int { bytes.count }

    /// The number of open objects and arrays.
    var depth: Int { pendingClosers.count }

    mutating func openObject() {
        bytes.append(UInt8(ascii: "{"))
        pendingClosers.append(UInt8(ascii: "}"))
    }

    mutating func openArray() {
        bytes.append(UInt8(ascii: "["))
        pendingClosers.append(UInt8(ascii: "]"))
    }

    /// Closes objects and arrays until only `depth` are open.
    mutating func close(to depth: Int) {
        while pendingClosers.count > depth, let closing = pendingClosers.popLast() { bytes.append(closing) }
    }

    /// Prepares the next element or member of the container at `depth`: closes all deeper containers, and writes a
    /// comma if necessary.
    mutating func next(at depth: Int) {
        close(to: depth)
        // No value ends with an opening bracket, so such a byte means that the container is still empty.
        guard let last = bytes.last, last != UInt8(ascii: "{"), last != UInt8(ascii: "[") else { return }
        bytes.append(UInt8(ascii: ","))
    }

    /// Prepares the next member of an object and writes its name.
    mutating func next(_ name: String, at depth: Int) {
        next(at: depth)
        append(name)
        bytes.append(UInt8(ascii: ":"))
    }

    /// Appends a value that is already encoded as JSON.
    mutating func append(json: [UInt8]) { json.withUnsafeBufferPointer { bytes.append($0) } }

    mutating func appendNull() { bytes.append("null") }

    mutating func append(_ value: Bool) { bytes.append(value ? "true" : "false") }

    mutating func append(_ value: Int) {
        if value < 0 { bytes.append(UInt8(ascii: "-")) }
        bytes.append(decimal: value.magnitude)
    }

    mutating func append<T: FixedWidthInteger>(_ value: T) { bytes.append(String(value)) }

    /// Appends a number, or `null` for infinity and NaN, which JSON cannot represent.
    mutating func append(_ value: Double) { bytes.append(value.isFinite ? "\(value)" : "null") }

    mutating func append(_ value: Timestamp) {
        bytes.append(UInt8(ascii: "\""))
        bytes.append(value)
        bytes.append(UInt8(ascii: "\""))
    }

    mutating func append(_ value: String) {
        bytes.append(UInt8(ascii: "\""))
        var value = value
        value.withUTF8 { text in
            let plain = JSON.endOfPlainText(in: UnsafeRawBufferPointer(text), from: 0)
            bytes.append(UnsafeBufferPointer(start: text.baseAddress, count: plain))
            for index in plain..<text.count { escape(text[index]) }
        }
        bytes.append(UInt8(ascii: "\""))
    }

    /// Appends a byte of a string, and escapes it if necessary.
    private mutating func escape(_ byte: UInt8) {
        if JSON.isPlain(byte) { return bytes.append(byte) }
        bytes.append(UInt8(ascii: "\\"))
        switch byte {
        case 0x08: bytes.append(UInt8(ascii: "b"))
        case 0x09: bytes.append(UInt8(ascii: "t"))
        case 0x0A: bytes.append(UInt8(ascii: "n"))
        case 0x0C: bytes.append(UInt8(ascii: "f"))
        case 0x0D: bytes.append(UInt8(ascii: "r"))
        case 0..<0x20: bytes.append("\(byte < 0x10 ? "u000" : "u00")\(String(byte, radix: 16))")
        default: bytes.append(byte)
        }
    }
}
