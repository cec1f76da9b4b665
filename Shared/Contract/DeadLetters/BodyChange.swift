/// An edit that can be applied to the bodies of many dead letters. Its steps run in the order of its fields.
public struct BodyChange: Sendable, Equatable {
    /// Whether to remove the sender's envelopes and encodings; see ``Packaging``.
    public var unpack: Bool?
    /// A program in jq, which gets the body and returns the new one.
    public var program: String?
    /// The new names of fields, by their present names.
    public var rename: [String: String]?
    /// Fields to be removed.
    public var remove: [String]?
    /// The new values of fields. A value that is not JSON is taken as text.
    public var set: [String: String]?

    /// A change that changes nothing.
    public init() {}

    /// Whether it changes nothing.
    public var isEmpty: Bool { unpack != true && program == nil && !changesFields }

    private var changesFields: Bool { rename?.isEmpty == false || remove?.isEmpty == false || set?.isEmpty == false }

    /// Renames, removes and sets the fields of a body. The other steps are not applied here.
    ///
    /// A number or Boolean is set as text if the field's rule wants text: `request_id=20260417`.
    /// - Parameter routingKey: the message's key, which selects the rules.
    /// - Throws: ``Unreadable`` if the body is not a JSON object.
    public func withFields(_ body: [UInt8], routingKey: String) throws(Unreadable) -> [UInt8] {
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
        // An event reports only its first wrong field, so check again after each fix.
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
    /// Names of fields, with or without texts; no message has more than a hundred.
    static let fieldNames = Rule<[String]>(expectation: "a list of at most 100 names") { value in
        guard let names = value.array?.map(\.string), names.count <= 100, !names.contains(nil) else { return nil }
        return names.compactMap(\.self)
    }
    static let fieldTexts = Rule<[String: String]>(expectation: "an object with at most 100 texts") { value in
        guard let object = value.object, object.names.count <= 100 else { return nil }
        var texts: [String: String] = [:]
        for name in object.names {
            guard let text = object[name]?.string else { return nil }
            texts[name] = text
        }
        return texts
    }
}
