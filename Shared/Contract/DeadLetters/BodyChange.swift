/// An edit that can be applied to the bodies of many dead letters. The steps run in this order: ``unpack``,
/// ``program``, ``rename``, ``remove`` and ``set``. A step that is nil is skipped.
package struct BodyChange: Sendable, Equatable {
    /// Whether to remove the sender's envelopes and encodings; see ``Packaging``.
    package var unpack: Bool?
    /// A jq program that turns the old body into the new body.
    package var program: String?
    /// The new name of each field to rename, keyed by the current name.
    package var rename: [String: String]?
    /// The names of the fields to remove.
    package var remove: [String]?
    /// The new value of each field to set, keyed by name. A value is parsed as JSON if possible, and otherwise used as
    /// a string.
    package var set: [String: String]?

    /// Creates a change without steps.
    package init() {}

    /// Whether the change has no steps.
    package var isEmpty: Bool { unpack != true && program == nil && !changesFields }

    private var changesFields: Bool { rename?.isEmpty == false || remove?.isEmpty == false || set?.isEmpty == false }

    /// Returns the body after the steps ``rename``, ``remove`` and ``set``. The other steps are not applied.
    ///
    /// A value that looks like a number or a Boolean is set as a string if the field requires a string, as in
    /// `request_id=20260417`. `routingKey` selects the message type whose rules determine that.
    /// - Throws: ``Unreadable`` if the body is not a JSON object.
    package func withFields(_ body: [UInt8], routingKey: String) throws(Unreadable) -> [UInt8] {
        guard changesFields else { return body }
        let set = set ?? [:]
        var draft = try JSON.Draft(body)
        for (name, newName) in (rename ?? [:]).sorted(by: { $0.key < $1.key }) { draft.rename(name, to: newName) }
        for name in remove ?? [] { draft.remove(name) }
        var ambiguous: Set<String> = []
        for (name, text) in set.sorted(by: { $0.key < $1.key }) {
            let value = JSON.value(text)
            draft.set(name, to: value == nil ? JSON.text(text) : Array(text.utf8))
            if value?.number != nil || value?.bool != nil { ambiguous.insert(name) }
        }
        // Validating an event reports only its first invalid field, so validate again after each fix.
        while !ambiguous.isEmpty,
            let problem = BodyCheck.problems(of: draft.body, routingKey: routingKey).first(where: {
                ambiguous.contains($0.field)
            })
        {
            ambiguous.remove(problem.field)
            var asText = draft
            asText.set(problem.field, to: JSON.text(set[problem.field] ?? ""))
            let problems = BodyCheck.problems(of: asText.body, routingKey: routingKey)
            if !problems.contains(where: { $0.field == problem.field }) { draft = asText }
        }
        return draft.body
    }
}

extension Rules {
    /// A list of field names. The limit here and in `fieldTexts` is 100, because no message has more fields.
    static let fieldNames = Rule<[String]>(
        expectation: "a list of at most 100 names", schema: .list(of: anyText.schema, 0...100)
    ) { value in
        guard let names = value.array?.map(\.string), names.count <= 100, !names.contains(nil) else { return nil }
        return names.compactMap(\.self)
    }
    static let fieldTexts = Rule<[String: String]>(
        expectation: "an object with at most 100 texts",
        schema: ["type": "object", "maxProperties": 100, "additionalProperties": anyText.schema]
    ) { value in
        guard let object = value.object, object.names.count <= 100 else { return nil }
        var texts: [String: String] = [:]
        for name in object.names {
            guard let text = object[name]?.string else { return nil }
            texts[name] = text
        }
        return texts
    }
}
