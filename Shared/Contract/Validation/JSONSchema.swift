/// A JSON Schema, or a part of one. `./dev generate` writes the schemas of the field tables to Shared/AsyncAPI/schemas.
package struct JSONSchema: Encodable, Sendable, ExpressibleByDictionaryLiteral {
    package typealias Value = any Encodable & Sendable

    /// The keywords, in the order in which they are written.
    private var keywords: [(name: String, value: Value)] = []
    /// The definition in common.json that accepts null besides the values of this schema.
    private var nullableDefinition: String?

    package init(dictionaryLiteral keywords: (String, Value)...) { self.keywords = keywords }

    /// Refers to a definition in common.json, which has the values that requests share with replies and events.
    static func common(_ definition: String, orNull nullableDefinition: String? = nil) -> JSONSchema {
        var schema: JSONSchema = ["$ref": "common.json#/$defs/" + definition]
        schema.nullableDefinition = nullableDefinition
        return schema
    }

    /// Refers to a definition in common.json that also accepts null.
    static func common(nullable definition: String) -> JSONSchema { common(definition, orNull: definition) }

    static func list(of items: JSONSchema, _ sizes: ClosedRange<Int>? = nil) -> JSONSchema {
        var schema: JSONSchema = ["type": "array"]
        if let sizes, sizes.lowerBound > 0 { schema["minItems"] = sizes.lowerBound }
        if let sizes { schema["maxItems"] = sizes.upperBound }
        schema["items"] = items
        return schema
    }

    static func oneOf(_ names: [String]) -> JSONSchema { ["type": "string", "enum": names] }

    /// An object that refuses unknown fields, as ``UnknownFields`` and ``DryRun`` do.
    static func object(_ fields: [FieldSchema]) -> JSONSchema {
        var schema: JSONSchema = ["type": "object"]
        let required = fields.filter { $0.presence == .required }.map(\.name)
        if !required.isEmpty { schema["required"] = required }
        schema["properties"] = properties(fields)
        let conditions = fields.compactMap { field -> JSONSchema? in
            field.needs.map { ["if": given(field.name), "then": given($0)] }
        }
        if !conditions.isEmpty { schema["allOf"] = conditions }
        var patterns: JSONSchema = ["^(x_|[$@_])": common("own_field")]
        if !fields.contains(where: { DryRun.isName($0.name) }) {
            patterns["^(preview|dry_run)$"] = common("no_preview")
        }
        schema["patternProperties"] = patterns
        schema["additionalProperties"] = common("unknown_field")
        return schema
    }

    static func properties(_ fields: [FieldSchema]) -> JSONSchema {
        var properties: JSONSchema = [:]
        for field in fields { properties[field.name] = field.schema }
        return properties
    }

    /// The condition that an object has a value other than null in a field.
    static func given(_ name: String, type: String = "string") -> JSONSchema {
        ["required": [name], "properties": [name: ["type": type]]]
    }

    /// The schema that also accepts null.
    var orNull: JSONSchema {
        if let nullableDefinition { return .common(nullable: nullableDefinition) }
        guard let type = self["type"] as? String else {
            return ["anyOf": (self["anyOf"] as? [JSONSchema] ?? [self]) + [["type": "null"]]]
        }
        var schema = self
        schema["type"] = [type, "null"]
        if let names = self["enum"] as? [String] { schema["enum"] = names.map(Optional.some) + [nil] }
        return schema
    }

    /// Returns this schema with the keywords of `other`, whose values win.
    package func merging(_ other: JSONSchema) -> JSONSchema {
        var schema = self
        for (name, value) in other.keywords { schema[name] = value }
        return schema
    }

    /// A keyword's value. A new keyword is appended.
    private subscript(name: String) -> Value? {
        get { keywords.first { $0.name == name }?.value }
        set {
            let index = keywords.firstIndex { $0.name == name } ?? keywords.endIndex
            keywords.removeAll { $0.name == name }
            if let newValue { keywords.insert((name, newValue), at: index) }
        }
    }

    package func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: FieldName.self)
        for (name, value) in keywords { try container.encode(value, forKey: FieldName(stringValue: name)) }
    }
}
