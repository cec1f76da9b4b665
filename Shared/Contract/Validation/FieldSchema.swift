/// A message whose published schema is generated.
package protocol SchemaSource {
    static var schema: JSONSchema { get }
    /// The schema under one routing key, for a type whose routes use different fields. By default it is ``schema``.
    static func schema(for key: String) -> JSONSchema
}

extension SchemaSource {
    package static func schema(for key: String) -> JSONSchema { schema }
}

/// What a message's schema says about one field.
struct FieldSchema: Sendable {
    enum Presence {
        case required
        /// The field may be missing or null.
        case optional
        /// The field may be missing, but not null.
        case neverNull
    }

    let name: String
    /// The schema of a value other than null.
    let value: JSONSchema
    /// The field's meaning. Nil keeps the description of the value's definition in common.json.
    var description: String?
    private(set) var presence = Presence.optional
    /// Another field that must have a value if this field has one.
    let needs: String?

    /// A field that may be missing or null.
    init(_ name: String, _ value: JSONSchema, _ description: String? = nil, needs: String? = nil) {
        self.name = name
        self.value = value
        self.description = description
        self.needs = needs
    }

    init(_ name: String, required value: JSONSchema, _ description: String? = nil) {
        self = FieldSchema(name, value, description).with(.required)
    }

    init(_ name: String, neverNull value: JSONSchema, _ description: String? = nil) {
        self = FieldSchema(name, value, description).with(.neverNull)
    }

    func with(_ presence: Presence) -> FieldSchema {
        var field = self
        field.presence = presence
        return field
    }

    /// The field's entry in the `properties` of its message.
    var schema: JSONSchema {
        let annotations: JSONSchema = description.map { ["description": $0] } ?? [:]
        return annotations.merging(presence == .optional ? value.orNull : value)
    }
}

extension [FieldSchema] {
    /// Returns the fields with other descriptions, for a message in which these fields have another meaning.
    func describing(_ descriptions: [String: String]) -> Self {
        map { field in
            var field = field
            field.description = descriptions[field.name] ?? field.description
            return field
        }
    }
}
