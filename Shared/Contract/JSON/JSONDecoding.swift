/// The `Decoder` that `JSON.decode` uses. It reads each member directly from the message's bytes.
struct JSONDecoding: Decoder {
    /// A field that is missing or has the wrong type. Decoding stops at the first such field.
    struct Mismatch: Error, CustomStringConvertible {
        let field: String
        let expected: String
        var description: String { field.isEmpty ? "expected \(expected)" : "\(field): expected \(expected)" }
    }

    private let source: Source
    /// The name of the member that contains the value, for error messages; empty for the whole body.
    private let field: String

    private enum Source {
        case body(JSON.Object)
        case value(JSON.Value)
    }

    var codingPath: [any CodingKey] { [] }
    var userInfo: [CodingUserInfoKey: Any] { [:] }

    init(object: JSON.Object) {
        source = .body(object)
        field = ""
    }

    init(value: JSON.Value, field: String) {
        source = .value(value)
        self.field = field
    }

    /// The value to decode; nil for the whole body, which is always an object.
    var value: JSON.Value? {
        switch source {
        case .body: nil
        case .value(let value): value
        }
    }

    private var object: JSON.Object? {
        switch source {
        case .body(let object): object
        case .value(let value): value.object
        }
    }

    /// Returns the value as an object, or throws if it has another type.
    func members() throws(Mismatch) -> JSON.Object {
        guard let object else { throw mismatch("an object") }
        return object
    }

    func container<Key: CodingKey>(keyedBy type: Key.Type) throws -> KeyedDecodingContainer<Key> {
        KeyedDecodingContainer(Keyed<Key>(object: try members()))
    }

    func unkeyedContainer() throws -> any UnkeyedDecodingContainer {
        guard let elements = value?.array else { throw mismatch("a list") }
        return Unkeyed(elements: elements, field: field)
    }

    func singleValueContainer() -> any SingleValueDecodingContainer { Single(decoder: self) }

    func mismatch(_ expected: String) -> Mismatch { Mismatch(field: field, expected: expected) }

    func bool() throws -> Bool {
        guard let bool = value?.bool else { throw mismatch("true or false") }
        return bool
    }

    func string() throws -> String {
        guard let string = value?.string else { throw mismatch("text") }
        return string
    }

    func double() throws -> Double {
        guard let number = value?.number else { throw mismatch("a number") }
        return number.double
    }

    func integer<T: FixedWidthInteger>(_ type: T.Type) throws -> T {
        guard let integer = value?.integer, let result = T(exactly: integer) else { throw mismatch("an integer") }
        return result
    }
}

extension JSONDecoding {
    /// The keyed container. It is a class, because the standard library would copy a struct for each member.
    final class Keyed<Key: CodingKey>: KeyedDecodingContainerProtocol {
        private let object: JSON.Object
        var codingPath: [any CodingKey] { [] }
        var allKeys: [Key] { object.names.compactMap(Key.init(stringValue:)) }

        init(object: JSON.Object) { self.object = object }

        /// Returns the decoder of a required member.
        private func member(_ key: Key) throws -> JSONDecoding {
            let name = key.stringValue
            guard let value = object[name] else { throw Mismatch(field: name, expected: "a value, there is none") }
            return JSONDecoding(value: value, field: name)
        }

        /// Returns the decoder of an optional member; nil if the member is absent or null.
        private func present(_ key: Key) -> JSONDecoding? {
            let name = key.stringValue
            guard let value = object[name], !value.isNull else { return nil }
            return JSONDecoding(value: value, field: name)
        }

        func contains(_ key: Key) -> Bool { object[key.stringValue] != nil }
        func decodeNil(forKey key: Key) throws -> Bool { try member(key).value?.isNull ?? false }
        func decode(_ type: Bool.Type, forKey key: Key) throws -> Bool { try member(key).bool() }
        func decode(_ type: String.Type, forKey key: Key) throws -> String { try member(key).string() }
        func decode(_ type: Int.Type, forKey key: Key) throws -> Int { try member(key).integer(type) }
        func decode<T: Decodable>(_ type: T.Type, forKey key: Key) throws -> T { try T(from: member(key)) }

        func decodeIfPresent(_ type: Bool.Type, forKey key: Key) throws -> Bool? { try present(key)?.bool() }
        func decodeIfPresent(_ type: String.Type, forKey key: Key) throws -> String? { try present(key)?.string() }
        func decodeIfPresent(_ type: Int.Type, forKey key: Key) throws -> Int? { try present(key)?.integer(type) }
        func decodeIfPresent<T: Decodable>(_ type: T.Type, forKey key: Key) throws -> T? {
            guard let decoder = present(key) else { return nil }
            return try T(from: decoder)
        }

        func nestedContainer<Inner: CodingKey>(
            keyedBy type: Inner.Type, forKey key: Key
        ) throws -> KeyedDecodingContainer<Inner> {
            try member(key).container(keyedBy: type)
        }

        func nestedUnkeyedContainer(forKey key: Key) throws -> any UnkeyedDecodingContainer {
            try member(key).unkeyedContainer()
        }

        func superDecoder() throws -> any Decoder { throw Mismatch(field: "super", expected: "no inheritance") }
        func superDecoder(forKey key: Key) throws -> any Decoder { try member(key) }
    }

    struct Unkeyed: UnkeyedDecodingContainer {
        let elements: [JSON.Value]
        let field: String
        private(set) var currentIndex = 0
        var codingPath: [any CodingKey] { [] }
        var count: Int? { elements.count }
        var isAtEnd: Bool { currentIndex >= elements.count }

        init(elements: [JSON.Value], field: String) {
            self.elements = elements
            self.field = field
        }

        private mutating func next() throws -> JSONDecoding {
            guard !isAtEnd else { throw Mismatch(field: field, expected: "another element") }
            defer { currentIndex += 1 }
            return JSONDecoding(value: elements[currentIndex], field: field)
        }

        mutating func decodeNil() throws -> Bool {
            guard !isAtEnd, elements[currentIndex].isNull else { return false }
            currentIndex += 1
            return true
        }

        mutating func decode<T: Decodable>(_ type: T.Type) throws -> T { try T(from: next()) }

        mutating func nestedContainer<Inner: CodingKey>(
            keyedBy type: Inner.Type
        ) throws -> KeyedDecodingContainer<Inner> {
            try next().container(keyedBy: type)
        }

        mutating func nestedUnkeyedContainer() throws -> any UnkeyedDecodingContainer { try next().unkeyedContainer() }
        mutating func superDecoder() throws -> any Decoder { try next() }
    }

    /// The single-value container, which decodes the scalars that the keyed container has no direct method for.
    struct Single: SingleValueDecodingContainer {
        let decoder: JSONDecoding
        var codingPath: [any CodingKey] { [] }

        func decodeNil() -> Bool { decoder.value?.isNull ?? false }
        func decode(_ type: Bool.Type) throws -> Bool { try decoder.bool() }
        func decode(_ type: String.Type) throws -> String { try decoder.string() }
        func decode(_ type: Double.Type) throws -> Double { try decoder.double() }
        func decode(_ type: Float.Type) throws -> Float { Float(try decoder.double()) }
        /// Decodes every integer type.
        func decode<T: Decodable & FixedWidthInteger>(_ type: T.Type) throws -> T { try decoder.integer(type) }
        func decode<T: Decodable>(_ type: T.Type) throws -> T { try T(from: decoder) }
    }
}

/// Reads the members of an object. With the decoder of `JSON.decode`, it bypasses the standard library's containers,
/// which take nearly twice as long. The difference matters for the events of every booking.
enum JSONMembers<Key: CodingKey> {
    case object(JSON.Object)
    case container(KeyedDecodingContainer<Key>)

    init(_ decoder: any Decoder, keyedBy type: Key.Type) throws {
        if let decoding = decoder as? JSONDecoding {
            self = .object(try decoding.members())
        } else {
            self = .container(try decoder.container(keyedBy: type))
        }
    }

    /// Returns a required member.
    subscript<Value: JSONReadable>(key: Key) -> Value {
        get throws {
            switch self {
            case .container(let container): return try container.decode(Value.self, forKey: key)
            case .object(let object):
                let name = key.stringValue
                guard let value = object[name] else {
                    throw JSONDecoding.Mismatch(field: name, expected: "a value, there is none")
                }
                return try read(value, name)
            }
        }
    }

    /// Returns an optional member; nil if it is absent or null.
    subscript<Value: JSONReadable>(key: Key) -> Value? {
        get throws {
            switch self {
            case .container(let container): return try container.decodeIfPresent(Value.self, forKey: key)
            case .object(let object):
                let name = key.stringValue
                guard let value = object[name], !value.isNull else { return nil }
                return try read(value, name) as Value
            }
        }
    }

    private func read<Value: JSONReadable>(
        _ value: JSON.Value, _ name: String
    ) throws(JSONDecoding.Mismatch) -> Value {
        guard let result = Value(value) else {
            throw JSONDecoding.Mismatch(field: name, expected: Value.expectation)
        }
        return result
    }
}

/// A type that ``JSONMembers`` reads.
protocol JSONReadable: Decodable {
    /// A description of the expected value for error messages, such as "an integer".
    static var expectation: String { get }
    /// Fails for a value of another type.
    init?(_ value: JSON.Value)
}

extension String: JSONReadable {
    static var expectation: String { "text" }
    init?(_ value: JSON.Value) {
        guard let string = value.string else { return nil }
        self = string
    }
}

extension Int: JSONReadable {
    static var expectation: String { "an integer" }
    init?(_ value: JSON.Value) {
        guard let integer = value.integer else { return nil }
        self.init(exactly: integer)
    }
}

extension Bool: JSONReadable {
    static var expectation: String { "true or false" }
    init?(_ value: JSON.Value) {
        guard let bool = value.bool else { return nil }
        self = bool
    }
}

extension Timestamp: JSONReadable {
    static var expectation: String { "a time" }
    init?(_ value: JSON.Value) {
        guard let string = value.string else { return nil }
        self.init(string)
    }
}

extension JSONReadable where Self: RawRepresentable, RawValue == String {
    init?(_ value: JSON.Value) {
        guard let string = value.string else { return nil }
        self.init(rawValue: string)
    }
}

extension BookingOutcome.Status: JSONReadable { static var expectation: String { "a status" } }
extension BookingOutcome.Reason: JSONReadable { static var expectation: String { "a reason" } }

extension Array: JSONReadable where Element: Decodable {
    static var expectation: String { "a list of objects" }
    init?(_ value: JSON.Value) {
        try? self.init(from: JSONDecoding(value: value, field: "list"))
    }
}

extension BookingChanged.Before: JSONReadable {
    static var expectation: String { "an object" }
    init?(_ value: JSON.Value) {
        try? self.init(from: JSONDecoding(value: value, field: "moved_from"))
    }
}
