extension JSON.Value {
    /// The string or number inside a typed value of kombu, Celery's messaging library; nil for any other value.
    ///
    /// Since version 5.3, kombu encodes UUIDs, times and decimals as objects such as
    /// `{"__type__": "date", "__value__": "2026-11-21"}`.
    var untyped: JSON.Value? {
        guard let object, object.members.count == 2, let value = object["__value__"] else { return nil }
        switch object["__type__"]?.string {
        case "datetime", "date", "bytes":
            return value.string == nil ? nil : value
        case "decimal":
            return value.string.flatMap(JSON.value).flatMap { $0.kind == .number ? $0 : nil }
        case "uuid":
            return value.object?["hex"]?.string.flatMap(Self.uuid)
        default:
            return nil
        }
    }

    /// A UUID with hyphens, as Python prints it.
    private static func uuid(hex: String) -> JSON.Value? {
        var digits = Array(hex.utf8)
        guard digits.count == 32, digits.allSatisfy({ JSON.hexadecimal($0) != nil }) else { return nil }
        for index in [20, 16, 12, 8] { digits.insert(UInt8(ascii: "-"), at: index) }
        return JSON.Value(bytes: digits, token: JSON.Token(kind: .string, start: 0, end: digits.count))
    }
}
