/// The `Encoder` that `JSON.encode` uses. It writes directly into one buffer.
///
/// A type that creates nested containers must finish each of them before it writes to the parent container again.
final class JSONWriter: Encoder {
    /// The writer is never shared, so exclusivity checks would only cost time.
    @exclusivity(unchecked) var buffer = JSONBuffer()
    /// The buffer's depth when the current value began.
    private var base = 0

    var codingPath: [any CodingKey] { [] }
    var userInfo: [CodingUserInfoKey: Any] { [:] }

    func container<Key: CodingKey>(keyedBy type: Key.Type) -> KeyedEncodingContainer<Key> {
        if isFirstContainer { buffer.openObject() }
        return KeyedEncodingContainer(Keyed<Key>(writer: self, depth: base + 1))
    }

    func unkeyedContainer() -> any UnkeyedEncodingContainer {
        if isFirstContainer { buffer.openArray() }
        return Unkeyed(writer: self, depth: base + 1)
    }

    func singleValueContainer() -> any SingleValueEncodingContainer { Single(writer: self) }

    /// Whether the current value has no container yet. If it requests further containers, they append to the first.
    private var isFirstContainer: Bool {
        buffer.close(to: base + 1)
        return buffer.depth == base
    }

    /// Writes any value at the end of the buffer.
    func write<T: Encodable>(_ value: T) throws {
        // Testing the type is much cheaper than casting the value.
        if T.self is any StringKeyed.Type, let dictionary = value as? any StringKeyed {
            return try dictionary.writeSorted(to: self)
        }
        let outer = base
        let start = buffer.count
        base = buffer.depth
        try value.encode(to: self)
        buffer.close(to: base)
        base = outer
        if buffer.count == start {
            buffer.openObject()
            buffer.close(to: buffer.depth - 1)
        }
    }
}

/// A dictionary with string keys. It is written sorted, because its own order differs between processes.
private protocol StringKeyed {
    func writeSorted(to writer: JSONWriter) throws
}

extension Dictionary: StringKeyed where Key == String, Value: Encodable {
    fileprivate func writeSorted(to writer: JSONWriter) throws {
        // Sort by UTF-8 bytes, because `String` would compare the canonical Unicode forms.
        let members = sorted { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) }
        try writer.write(SortedMembers(members: members))
    }
}

private struct SortedMembers<Value: Encodable>: Encodable {
    let members: [(key: String, value: Value)]

    func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: FieldName.self)
        for member in members { try container.encode(member.value, forKey: FieldName(stringValue: member.key)) }
    }
}

extension JSONWriter {
    /// Begins a nested object. The parent container must have written the member's name or the comma.
    fileprivate func nestedObject<Key: CodingKey>(_ type: Key.Type) -> KeyedEncodingContainer<Key> {
        buffer.openObject()
        return KeyedEncodingContainer(Keyed<Key>(writer: self, depth: buffer.depth))
    }

    fileprivate func nestedArray() -> any UnkeyedEncodingContainer {
        buffer.openArray()
        return Unkeyed(writer: self, depth: buffer.depth)
    }

    struct Keyed<Key: CodingKey>: KeyedEncodingContainerProtocol {
        let writer: JSONWriter
        let depth: Int
        var codingPath: [any CodingKey] { [] }

        func encodeNil(forKey key: Key) {
            writer.buffer.next(key.stringValue, at: depth)
            writer.buffer.appendNull()
        }

        func encode(_ value: Bool, forKey key: Key) {
            writer.buffer.next(key.stringValue, at: depth)
            writer.buffer.append(value)
        }

        func encode(_ value: String, forKey key: Key) {
            writer.buffer.next(key.stringValue, at: depth)
            writer.buffer.append(value)
        }

        func encode(_ value: Int, forKey key: Key) {
            writer.buffer.next(key.stringValue, at: depth)
            writer.buffer.append(value)
        }

        func encode<T: Encodable>(_ value: T, forKey key: Key) throws {
            writer.buffer.next(key.stringValue, at: depth)
            // Every event has timestamps, so write them without making strings first.
            if T.self == Timestamp.self { return writer.buffer.append(unsafeBitCast(value, to: Timestamp.self)) }
            try writer.write(value)
        }

        // Most members are optional, and the default implementations of these methods are not specialized.
        func encodeIfPresent(_ value: Bool?, forKey key: Key) { if let value { encode(value, forKey: key) } }
        func encodeIfPresent(_ value: String?, forKey key: Key) { if let value { encode(value, forKey: key) } }
        func encodeIfPresent(_ value: Int?, forKey key: Key) { if let value { encode(value, forKey: key) } }

        func nestedContainer<Inner: CodingKey>(
            keyedBy type: Inner.Type, forKey key: Key
        ) -> KeyedEncodingContainer<Inner> {
            writer.buffer.next(key.stringValue, at: depth)
            return writer.nestedObject(type)
        }

        func nestedUnkeyedContainer(forKey key: Key) -> any UnkeyedEncodingContainer {
            writer.buffer.next(key.stringValue, at: depth)
            return writer.nestedArray()
        }

        /// A superclass writes its members into the object of its subclass.
        func superEncoder() -> any Encoder { writer }

        func superEncoder(forKey key: Key) -> any Encoder { writer }
    }

    struct Unkeyed: UnkeyedEncodingContainer {
        let writer: JSONWriter
        let depth: Int
        var codingPath: [any CodingKey] { [] }
        private(set) var count = 0

        init(writer: JSONWriter, depth: Int) {
            self.writer = writer
            self.depth = depth
        }

        private mutating func next() {
            writer.buffer.next(at: depth)
            count += 1
        }

        mutating func encodeNil() {
            next()
            writer.buffer.appendNull()
        }

        mutating func encode<T: Encodable>(_ value: T) throws {
            next()
            try writer.write(value)
        }

        mutating func nestedContainer<Inner: CodingKey>(keyedBy type: Inner.Type) -> KeyedEncodingContainer<Inner> {
            next()
            return writer.nestedObject(type)
        }

        mutating func nestedUnkeyedContainer() -> any UnkeyedEncodingContainer {
            next()
            return writer.nestedArray()
        }

        func superEncoder() -> any Encoder { writer }
    }

    /// The single-value container, which encodes the scalars that the keyed container has no direct method for.
    struct Single: SingleValueEncodingContainer {
        let writer: JSONWriter
        var codingPath: [any CodingKey] { [] }

        func encodeNil() { writer.buffer.appendNull() }
        func encode(_ value: Bool) { writer.buffer.append(value) }
        func encode(_ value: String) { writer.buffer.append(value) }
        func encode(_ value: Double) { writer.buffer.append(value) }
        func encode(_ value: Float) { writer.buffer.append(Double(value)) }
        /// Encodes every integer type.
        func encode<T: Encodable & FixedWidthInteger>(_ value: T) { writer.buffer.append(value) }
        func encode<T: Encodable>(_ value: T) throws { try writer.write(value) }
    }
}
