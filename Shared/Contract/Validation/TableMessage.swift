/// A value that is parsed, validated, encoded and documented according to one table of its fields.
package protocol FieldTable: SchemaSource, Encodable, Sendable, Equatable {
    /// Creates a value with default properties, which parsing then fills in.
    init()
    /// The name and validation rule of each JSON field, in the order in which the fields are encoded.
    static var fields: [MessageField<Self>] { get }
}

extension FieldTable {
    /// The JSON names of all fields.
    package static var fieldNames: [String] {
        // This runs for every message. In a generic context, a key path or `flatMap` would look up type metadata on
        // each call, so a plain loop is used.
        var names: [String] = []
        names.reserveCapacity(16)
        for field in fields {
            names.append(field.name)
            if let pairedName = field.pairedName { names.append(pairedName) }
        }
        return names
    }

    static var fieldSchemas: [FieldSchema] { fields.flatMap(\.schemas) }

    package static var schema: JSONSchema { .object(fieldSchemas) }

    /// Creates a value from the valid fields, and records the problems of the invalid fields in `fields`.
    init(_ fields: inout Fields) {
        self.init()
        for field in Self.fields { field.read(&fields, &self) }
    }

    /// The names of the fields that have a value.
    package var givenFields: [String] { (try? JSON.object(JSON.encode(self), limit: .max))?.names ?? [] }

    /// Encodes the value as a JSON object. Optional properties that are nil are omitted.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: FieldName.self)
        for field in Self.fields { try field.write(self, &container) }
    }
}

/// A command or query that is refused if any of its fields is invalid or unknown.
/// ``BookingRequest`` does not conform, because an
/// invalid request is stored and rejected instead.
package protocol TableMessage: FieldTable {}

extension TableMessage {
    /// Parses and validates a message body.
    /// - Throws: `CommandError` if the body is not a JSON object, or with the problems of all invalid fields.
    package static func read(_ body: [UInt8]) throws(CommandError) -> Self { try readFields(body) { _, _ in } }

    /// Parses and validates a message body. If each field is valid and known, calls `check` to report conflicts between
    /// fields.
    static func readFields(
        _ body: [UInt8], check: (Self, inout Fields) -> Void
    ) throws(CommandError) -> Self {
        var fields = try Fields.of(body, named: fieldNames)
        let message = Self(&fields)
        if fields.allProblems.isEmpty { check(message, &fields) }
        return try fields.result(message)
    }
}

/// A coding key for a name that is known only at run time.
struct FieldName: CodingKey {
    let stringValue: String
    var intValue: Int? { nil }
    init(stringValue: String) { self.stringValue = stringValue }
    init?(intValue: Int) { nil }
}
