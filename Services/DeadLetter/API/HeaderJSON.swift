import CarameloAMQP
import CarameloContract

/// Encodes the value of an AMQP header as JSON. Strings, integers and Booleans become the corresponding JSON values.
/// Any other value becomes an object whose only key names the AMQP type.
struct HeaderJSON: Encodable {
    private let value: AMQPValue
    init(_ value: AMQPValue) { self.value = value }

    /// The maximum depth of JSON that is parsed. It matches the limit for the headers of a message, because each level
    /// of a header takes two levels of JSON.
    private static let depth = 200

    /// Decodes a table of encoded headers. Invalid values are omitted, and values that are nested too deeply become
    /// bytes.
    static func table(_ json: JSON.Value) -> AMQPTable {
        guard case .object(let members) = json.tree(depth: depth) else { return [:] }
        return table(members)
    }

    private static func table(_ members: [(name: String, value: JSON.Tree)]) -> AMQPTable {
        // If a name occurs twice, the last value wins.
        Dictionary(members.compactMap { name, json in value(json).map { (name, $0) } }) { $1 }
    }

    private static func value(_ json: JSON.Tree) -> AMQPValue? {
        guard case .object(let kind) = json else {
            guard case .value(let json) = json else { return nil }
            if let text = json.string { return .text(text) }
            if let value = json.bool { return .bool(value) }
            if let number = json.integer { return .int(number) }
            return json.isContainer ? .bytes(Array(json.spelling)) : nil
        }
        guard let (name, value) = kind.first else { return nil }
        switch (name, value) {
        case ("double", .value(let value)): return value.string.flatMap { Double($0) }.map { .double($0) }
        case ("bytes", .value(let value)): return value.string.flatMap(Base64.decode).map { .bytes($0) }
        case ("timestamp", .value(let value)):
            return value.integer.flatMap { UInt64(exactly: $0) }.map { .timestamp($0) }
        case ("decimal", .value(let value)): return value.string.flatMap(decimal)
        case ("table", .object(let members)): return .table(table(members))
        case ("array", .array(let values)): return .array(values.compactMap(self.value))
        case ("table", .value(let value)), ("array", .value(let value)): return .bytes(Array(value.spelling))
        case ("void", _): return .void
        default: return nil
        }
    }

    private static func decimal(_ text: String) -> AMQPValue? {
        let parts = text.split(separator: "e-")
        guard parts.count == 2, let value = UInt32(parts[0]), let scale = UInt8(parts[1]) else { return nil }
        return .decimal(scale: scale, value: value)
    }

    func encode(to encoder: any Encoder) throws {
        switch value {
        case .text(let text): try text.encode(to: encoder)
        case .bool(let value): try value.encode(to: encoder)
        case .int(let value): try value.encode(to: encoder)
        case .double(let value): try ["double": value.description].encode(to: encoder)
        case .bytes(let bytes): try ["bytes": Base64.encode(bytes)].encode(to: encoder)
        case .timestamp(let seconds): try ["timestamp": Int64(clamping: seconds)].encode(to: encoder)
        case .decimal(let scale, let value): try ["decimal": "\(value)e-\(scale)"].encode(to: encoder)
        case .table(let table): try ["table": table.mapValues(HeaderJSON.init)].encode(to: encoder)
        case .array(let values): try ["array": values.map(HeaderJSON.init)].encode(to: encoder)
        case .void: try ["void": true].encode(to: encoder)
        }
    }
}
