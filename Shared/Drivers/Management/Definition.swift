import CarameloContract

/// An object in RabbitMQ's definitions format, which the management API also uses for its lists.
package struct Definition: Sendable {
    /// The sections of a definitions file, in the order in which they are applied. Permissions come last, because a
    /// user without topic permissions may use any routing key.
    package enum Kind: String, CaseIterable, Sendable {
        case exchange = "exchanges"
        case policy = "policies"
        case queue = "queues"
        case binding = "bindings"
        case topicPermission = "topic_permissions"
        case permission = "permissions"
    }

    package let kind: Kind
    package let fields: BrokerResource

    package init(_ kind: Kind, _ json: JSON.Object) {
        self.kind = kind
        fields = BrokerResource(json)
    }

    /// The user of a permission; empty for other kinds.
    package var user: String { fields.text("user") }

    /// Identifies the object within its virtual host.
    package var title: String {
        switch kind {
        case .exchange, .policy, .queue: "\(kind) \(fields.name)"
        case .binding:
            "binding \(fields.source) → \(fields.text("destination_type")) \(fields.destination) '\(fields.routingKey)'"
        case .topicPermission: "topic permissions of \(user) on \(fields.text("exchange"))"
        case .permission: "permissions of \(user)"
        }
    }

    /// The object as JSON.
    package var encoded: String { encoded(replacing: [:]) }

    /// Returns a copy in which an existing field has a new value.
    package func setting(_ name: String, to value: some Encodable) -> Definition {
        replacing(name, with: JSON.encode(value))
    }

    /// Returns a copy of this policy with an additional key in its `definition`.
    package func addingPolicyKey(_ key: String, _ value: Int) -> Definition {
        guard let definition = fields.json["definition"]?.spelling else { return self }
        return replacing("definition", with: Array("{\"\(key)\":\(value),".utf8) + definition.dropFirst())
    }

    private func replacing(_ name: String, with value: [UInt8]) -> Definition {
        guard let json = JSON.value(encoded(replacing: [name: value]))?.object else {
            // Both the object and the new value are valid JSON.
            preconditionFailure("\(title) does not encode")
        }
        return Definition(kind, json)
    }

    /// Whether `actual`, the broker's object with the same ``title``, already matches this definition.
    package func isSatisfied(by actual: BrokerResource) -> Bool {
        func same(_ names: String...) -> Bool { names.allSatisfy { fields.text($0) == actual.text($0) } }
        return switch kind {
        case .binding: true
        case .exchange: actual.isPlain && same("type") && actual.arguments == fields.arguments
        // Operators who declare the queues may choose their own delivery limit.
        case .queue: actual.isPlain && actual.arguments.filter { $0.key != "x-delivery-limit" } == fields.arguments
        case .policy:
            same("pattern", "apply-to") && actual.number("priority") == fields.number("priority")
                && actual.table("definition") == fields.table("definition")
        case .permission, .topicPermission: same("configure", "write", "read")
        }
    }

    private func encoded(replacing values: [String: [UInt8]]) -> String {
        let members = fields.json.names.compactMap { name in
            // `spelling` is a value's JSON text, but omits the quotation marks of a string.
            let original = fields.json[name].map { $0.string.map(JSON.encode) ?? Array($0.spelling) }
            return (values[name] ?? original).map { "\"\(name)\":" + String(decoding: $0, as: UTF8.self) }
        }
        return "{\(members.joined(separator: ","))}"
    }
}
