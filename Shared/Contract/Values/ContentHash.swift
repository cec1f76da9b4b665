/// The 64-bit FNV-1a hash of a sequence of fields. The hashes are stored with bookings and dead letters, so neither the
/// algorithm nor the encoding of the fields may ever change.
package struct ContentHash {
    package private(set) var bits: UInt64 = 0xcbf2_9ce4_8422_2325

    /// Hashes byte sequences, each prefixed with its length.
    package init(of parts: [[UInt8]] = []) { for part in parts { add(bytes: part) } }

    var value: Int { Int(bitPattern: UInt(bits)) }

    /// Adds a valid field, or an absent field if `text` is nil.
    mutating func add(_ text: String?) { add(text, state: 1) }

    /// Adds an invalid field by its canonical JSON, or an absent field if `json` is nil.
    mutating func add(invalid json: String?) { add(json, state: 2) }

    /// Adds the length as a little-endian 64-bit integer, and then the bytes.
    private mutating func add(bytes: some Collection<UInt8>) {
        for shift in stride(from: 0, to: 64, by: 8) { mix(UInt8(truncatingIfNeeded: bytes.count >> shift)) }
        for byte in bytes { mix(byte) }
    }

    /// Adds a state byte (0 for absent, 1 for valid, 2 for invalid), and then the text if there is one.
    private mutating func add(_ text: String?, state: UInt8) {
        guard let text else { return mix(0) }
        mix(state)
        add(bytes: text.utf8)
    }

    private mutating func mix(_ byte: UInt8) { bits = (bits ^ UInt64(byte)) &* 0x0000_0100_0000_01b3 }
}

extension JSON.Value {
    /// A canonical form of the value, as far as that is possible without parsing it into a tree: strings without
    /// escapes, numbers in one notation, arrays and objects without white space.
    var canonical: String {
        switch kind {
        case .null: "null"
        case .true: "true"
        case .false: "false"
        case .number: number?.canonical ?? ""
        case .string, .escapedString: "\"\(string ?? String(decoding: spelling, as: UTF8.self))"
        case .array, .object: withoutSpace
        }
    }

    private var withoutSpace: String {
        var isInString = false
        var isEscaped = false
        let kept = spelling.filter { byte in
            if isInString {
                isInString = isEscaped || byte != UInt8(ascii: "\"")
                isEscaped = !isEscaped && byte == UInt8(ascii: "\\")
                return true
            }
            isInString = byte == UInt8(ascii: "\"")
            return byte > 0x20
        }
        return String(decoding: kept, as: UTF8.self)
    }
}
