import CarameloAMQP
import CarameloContract
import CarameloRuntime

/// Runs the steps of replays. Each step publishes a batch of letters to the queues that they came from.
///
/// A step is logged before its letters are published. If the replica dies in between, the broker redelivers the message
/// that triggered the step, and the letters without a result are published again.
struct ReplayRunner: Sendable {
    private let log: ReplicatedLog
    private let fetcher: RecordFetcher
    /// The exchange of the shortest retry delay, which provides the pause between two steps.
    private let delay: String

    init(_ api: LetterAPI) {
        log = api.log
        fetcher = api.fetcher
        delay = api.service.retrySchedule.delays[0].name
    }

    /// Handles a message that requests a step.
    /// - Throws: `DependencyUnavailable` while the store can't be read or written.
    func handle(_ delivery: Delivery) async throws -> Disposition {
        guard let requested = ReplayStep(delivery.message.headers), let known = try find(requested) else {
            return .done()
        }
        var didLogStep = false
        if known.next?.number == requested.number {
            let count = try log.withState { $0.sendableCount(of: known, limit: known.batchLimit) }
            guard count > 0 else { return .done([requested.message(after: delay)]) }
            didLogStep = try await log.append(.step(requested, count: count)).refusal == nil
        }
        // Repeat a logged step if its replica may have died before publishing the letters.
        guard didLogStep || delivery.isRepeat, let replay = try find(requested), requested.number == replay.step - 1
        else {
            return .done()
        }
        let next = replay.next.map { [$0.message(after: delay)] } ?? []
        return .done(try await messages(replay.lastSent, of: replay.id) + next)
    }

    private func find(_ step: ReplayStep) throws -> StoreState.Replay? {
        try log.withState { state in state.replayIndex[step.replay].map { state.replays[$0] } }
    }

    /// Returns the messages that replay the letters. Each message has the letter's id and current body.
    private func messages(_ ids: [LetterID], of replay: String) async throws -> [OutgoingMessage] {
        let entries = try log.withState { state in
            state.indices(of: ids).map { state.letters[$0] }.filter { $0.status == .replaying }
                .map { ($0, state.names[$0.queue]) }
        }
        let records = try await fetcher.messages(at: entries.flatMap { [$0.0.message, $0.0.bodyRecord] })
        var messages: [OutgoingMessage] = []
        for (entry, queue) in entries {
            guard var message = entry.message(from: records) else { continue }
            message.headers = message.headers.filter { !Self.describesFailure($0.key) }
            message.headers[FailureHeader.letter] = .text(entry.id.description)
            message.headers[FailureHeader.replay] = .text(replay)
            // A stored letter may have more headers than fit into an AMQP frame.
            _ = message.shedHeaders { $0.hasPrefix("caramelo-") }
            messages.append(OutgoingMessage(to: "", routingKey: queue, message: message))
        }
        return messages
    }

    /// Whether a header describes the failure rather than the message.
    private static func describesFailure(_ header: String) -> Bool {
        [FailureHeader.queue, FailureHeader.service, FailureHeader.reason, FailureHeader.detail, FailureHeader.starts]
            .contains(header) || header == "x-delivery-count"
            || header.hasPrefix("x-death") || header.hasPrefix("x-first-death")
    }
}

extension StoreState {
    /// Returns the number of letters for a replay's next step: at most `limit`, and no more than fit into memory.
    func sendableCount(of replay: Replay, limit: Int) -> Int {
        let open = replay.letters.dropFirst(replay.position).lazy.filter(isOpen).prefix(limit)
        // At least 1, so that a step runs and skips the letters that are no longer open.
        return min(limit, max(1, chunk(of: open).count))
    }
}

extension StoreState.Entry {
    /// The letter's message with its current body, from fetched records. `nil` if a record is missing.
    func message(from messages: [Int: AMQPMessage]) -> AMQPMessage? {
        guard var message = messages[self.message], let body = messages[bodyRecord]?.body else { return nil }
        message.body = body
        // The sender's content type and encoding do not apply to an edited body that is a JSON object.
        if bodyRecord != original, (try? JSON.object(body, limit: .max)) != nil {
            message.contentType = "application/json"
            message.contentEncoding = nil
        }
        return message
    }
}
