extension LetterOperation {
    /// Parses and validates a message body. The fields of other operations are unknown fields.
    func read(_ body: [UInt8]) throws(CommandError) -> LetterQuestion {
        var fields = try Fields.of(body, named: LetterQuestion.fieldNames)
        let question = LetterQuestion(&fields)
        let problems = fields.problems + Fields(fields.object, named: fieldNames(for: question)).unknown
        guard problems.isEmpty else { throw .invalid(problems) }
        return question
    }

    /// Returns the names of the fields that the operation uses.
    private func fieldNames(for question: LetterQuestion) -> [String] {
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
        case .edit where question.change.isEmpty: return author + change + ["id", "body", "body_base64", "anyway"]
        case .edit: return selection + author + change + ["after", "dry_run", "anyway"]
        case .discard: return selection + author + ["purge"]
        case .undo: return author + ["action", "id"]
        }
    }
}
