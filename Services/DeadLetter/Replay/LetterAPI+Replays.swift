import CarameloAMQP
import CarameloContract
import CarameloRuntime

extension LetterAPI {
    /// Previews a replay of the selected letters.
    func plan(_ request: LetterQuestion) async throws -> ReplayPlan {
        guard request.selection.isNarrow else { throw Self.emptySelection }
        try await catchUp()
        let selected = try await letters(request.selection)
        return try log.withState { $0.plan(selected).plan }
    }

    /// Starts a replay.
    func replay(_ request: LetterQuestion, _ id: String) async throws -> ReplayReport {
        guard request.selection.isNarrow else { throw Self.emptySelection }
        try await catchUp()
        // Deduplicate first, because a duplicate command would find none of its letters open.
        if let known = try replays(id).first { return known }
        let selected = try await letters(request.selection)
        let (ids, plan) = try log.withState { $0.plan(selected) }
        let author = try author(of: request, id)
        if ids.isEmpty { throw Self.nothingToSend(plan) }
        let settings: AMQPTable = [
            LogRecord.Field.isCanary: .bool(request.pace != .all),
            LogRecord.Field.rate: .int(Int64(request.rate ?? 0)),
            LogRecord.Field.maxFailures: .int(Int64(request.mostFailures ?? 0)),
        ]
        _ = try await append(.action(.replay, author, settings, body: LetterID.pack(ids)))
        return try report(id)
    }

    private static func nothingToSend(_ plan: ReplayPlan) -> CommandReply {
        if plan.tooLarge != nil {
            return .failed(.wrongState, "they are \(ReplayPlan.tooLargeReason); edit can shorten them")
        }
        if plan.refused.isEmpty { return .failed(.notFound, "no open letter matches") }
        return .failed(.wrongState, "the letters' queues do not belong to Caramelo")
    }

    /// Pauses or resumes a replay.
    func control(_ operation: LetterOperation, _ request: LetterQuestion, _ id: String) async throws -> ReplayReport {
        let author = try author(of: request, id)
        guard let replay = request.replay else { throw Self.missing("replay") }
        let kind: LogRecord.Kind = operation == .pause ? .pause : .resume
        _ = try await append(.action(kind, author, [FailureHeader.replay: .text(replay)]))
        return try report(replay)
    }

    func report(_ replay: String) throws -> ReplayReport {
        guard let report = try replays(replay).first else {
            throw CommandReply.failed(.notFound, "there is no such replay")
        }
        return report
    }

    /// Returns the replay with this id, or the latest 50 replays if `id` is `nil`.
    func replays(_ id: String? = nil) throws -> [ReplayReport] {
        try log.withState { $0.replays.filter { id == nil || id == $0.id }.suffix(50).reversed().map(\.report) }
    }
}
