import CarameloAMQP
import CarameloContract
import CarameloRuntime

extension LetterAPI {
    func author(of request: LetterQuestion, _ id: String) throws -> Author {
        guard let by = request.by else { throw Self.missing("by") }
        return Author(id: id, by: by, reason: request.why)
    }

    /// Appends a record, and throws the refusal if the state rejects the record.
    func append(_ record: LogRecord) async throws -> StoreState.Outcome {
        let outcome = try await log.append(record)
        if let refusal = outcome.refusal { throw refusal }
        return outcome
    }

    /// Discards the selected letters that are open.
    func discard(_ request: LetterQuestion, _ id: String) async throws -> LetterAction {
        try await catchUp()
        let author = try author(of: request, id)
        guard request.why != nil else { throw Self.missing("why") }
        guard request.selection.isNarrow else { throw Self.emptySelection }
        // A duplicate command would find none of its letters open, so repeat the reply to the first command.
        if let count = try log.withState({ state in state.activityIndex[id].map { state.activities[$0].affected } }) {
            return LetterAction(action: id, letters: count)
        }
        let ids = try await letters(request.selection)
        if ids.isEmpty { throw CommandReply.failed(.notFound, "there is no such letter") }
        let outcome = try await append(.action(.discard, author, body: LetterID.pack(ids)))
        if outcome.affected == 0 { throw CommandReply.failed(.wrongState, "none of the selected letters is open") }
        return LetterAction(action: id, letters: outcome.affected)
    }

    /// Replaces the body of one open letter. An invalid body is refused unless the request sets `anyway`.
    func edit(_ request: LetterQuestion, _ id: String) async throws -> LetterAction {
        try await catchUp()
        let author = try author(of: request, id)
        guard let body = request.newBody else { throw Self.missing("body") }
        let line = try withLetter(of: request) { $0.line($1) }
        let problems = BodyCheck.problems(of: body, routingKey: line.routingKey)
        if request.anyway != true, !problems.isEmpty { throw CommandReply.invalid(problems) }
        let outcome = try await append(.action(.edit, author, [FailureHeader.letter: .text(line.id)], body: body))
        return LetterAction(action: id, letters: outcome.affected)
    }

    /// Undoes the action that the request names, or a letter's last discard or edit.
    func undo(_ request: LetterQuestion, _ id: String) async throws -> LetterAction {
        try await catchUp()
        let author = try author(of: request, id)
        let action = try request.action ?? withLetter(of: request) { $0.lastAction(on: $1) }
        guard let action else {
            throw CommandReply.failed(.wrongState, "the letter has no action that can be undone")
        }
        let outcome = try await append(.action(.undo, author, [LogRecord.Field.action: .text(action)]))
        return LetterAction(action: id, letters: outcome.affected)
    }
}
