extension LetterOperation {
    /// Parses and validates a message body. The fields of other operations are unknown fields.
    func read(_ body: [UInt8]) throws(CommandError) -> LetterQuestion {
        var fields = try Fields.of(body, named: LetterQuestion.fieldNames)
        let question = LetterQuestion(&fields)
        let problems =
            fields.problems + Fields(fields.object, named: fieldNames(transforms: !question.change.isEmpty)).unknown
        guard problems.isEmpty else { throw .invalid(problems) }
        return question
    }

    fileprivate var schema: JSONSchema {
        var names = fieldNames(transforms: false) + fieldNames(transforms: true)
        if names.contains(where: DryRun.isName) { names += DryRun.names }
        let fields = LetterQuestion.fieldSchemas.filter { names.contains($0.name) }
        return .object(fields.map { requiredFields.contains($0.name) ? $0.with(.required) : $0 }.describing(meanings))
    }

    /// The fields without which the service refuses the operation.
    private var requiredFields: [String] {
        switch self {
        case .show: ["id"]
        case .pause, .resume: ["replay", "by"]
        case .discard: ["by", "why"]
        case .undo: ["by"]
        case .list, .summary, .export, .replay, .replays, .edit: []
        }
    }

    /// The descriptions of the fields that have a special meaning in the operation.
    private var meanings: [String: String] {
        switch self {
        case .replays: ["replay": "Return only this replay."]
        case .undo: ["id": "Instead of action: the letter whose last discard or edit is undone."]
        case .edit:
            [
                "id": "The letter whose body is replaced.", "ids": "The letters to change.",
                "after": "To continue a transformation, the value of `next` in the previous reply.",
                "status": "Only open letters are changed; `open` alone selects all of them.",
            ]
        default: [:]
        }
    }

    /// Returns the names of the fields that the operation uses.
    /// - Parameter transforms: whether an edit transforms a selection, instead of replacing one body.
    private func fieldNames(transforms: Bool) -> [String] {
        let selection = ["ids", "queue", "reason", "service", "group", "since", "until", "contains", "status"]
        let author = ["by", "why"]
        let change = ["unpack", "jq", "rename", "remove", "set"]
        switch self {
        case .list: return selection + ["after", "limit", "bodies"]
        case .summary: return selection
        case .show: return ["id"]
        case .export: return selection + ["after", "skip"]
        case .replay: return selection + author + ["pace", "rate", "most_failures", "dry_run"]
        case .replays: return ["replay"]
        case .pause, .resume: return author + ["replay"]
        case .edit where !transforms: return author + change + ["id", "body", "body_base64", "anyway"]
        case .edit: return selection + author + change + ["after", "dry_run", "anyway"]
        case .discard: return selection + author + ["purge"]
        case .undo: return author + ["action", "id"]
        }
    }
}

extension LetterQuestion {
    package static func schema(for key: String) -> JSONSchema {
        LetterOperation.allCases.first { $0.routingKey == key }?.schema ?? schema
    }
}
