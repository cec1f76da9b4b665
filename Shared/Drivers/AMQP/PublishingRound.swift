/// A message, and where it is published to.
package struct Publication: Sendable {
    /// The exchange; empty for the default exchange, which routes to the queue that the routing key names.
    package let exchange: String
    package let routingKey: String
    /// Whether the broker returns the message when no queue is bound for it.
    package let isMandatory: Bool
    package let message: AMQPMessage

    package init(_ message: AMQPMessage, to exchange: String, routingKey: String, isMandatory: Bool = true) {
        self.exchange = exchange
        self.routingKey = routingKey
        self.isMandatory = isMandatory
        self.message = message
    }
}

/// A message that the broker did not confirm.
package struct Unconfirmed: Sendable {
    package enum Reason: Sendable, CustomStringConvertible {
        /// The connection was lost before the confirm. The broker may or may not have the message.
        case lost(AMQPError?)
        /// The broker refused it, such as for a queue without a leader.
        case refused
        /// No queue is bound for it.
        case returned(String)

        package var description: String {
            switch self {
            case .lost: "the connection was lost"
            case .refused: "the broker refused it"
            case .returned(let reason): reason
            }
        }
    }

    package let index: Int
    package let reason: Reason
}

/// Messages published together. @unchecked because it is used on the connection's thread only.
package final class PublishingRound: @unchecked Sendable {
    let messages: [Publication]
    let start = ContinuousClock.now
    private var pendingCount: Int
    private var unconfirmed: [Unconfirmed] = []
    private var continuation: CheckedContinuation<[Unconfirmed], Never>?

    init(_ messages: [Publication], _ continuation: CheckedContinuation<[Unconfirmed], Never>) {
        self.messages = messages
        self.continuation = continuation
        pendingCount = messages.count
        if messages.isEmpty { finish() }
    }

    /// None of it was published.
    func lose() {
        unconfirmed = messages.indices.map { Unconfirmed(index: $0, reason: .lost(nil)) }
        finish()
    }

    func resolve(_ index: Int, _ reason: Unconfirmed.Reason?) {
        if let reason { unconfirmed.append(Unconfirmed(index: index, reason: reason)) }
        pendingCount -= 1
        if pendingCount == 0 { finish() }
    }

    private func finish() {
        continuation?.resume(returning: unconfirmed)
        continuation = nil
    }
}

/// A role that publishes messages with confirms.
package protocol RoundPublisher: ConnectionRole {
    /// Publishes the messages as soon as there is room, and reports their results to `round`.
    mutating func publish(_ round: PublishingRound, on connection: inout AMQPConnection) throws(AMQPError)
}

extension BrokerConnection where Role: RoundPublisher {
    /// The maximum number of unconfirmed messages in one call.
    private static var window: Int { 1_024 }

    /// Publishes messages and returns when the broker has confirmed each. Messages that are refused, or in doubt after
    /// a lost connection, are republished with the same bytes and ids.
    /// - Parameters:
    ///   - messages: the messages, in order.
    ///   - onSent: called when messages were sent and none is confirmed yet.
    ///   - recover: returns what to publish instead of the unconfirmed messages. It gets the number of earlier failed
    ///     rounds, and may wait or throw.
    /// - Throws: what `recover` throws; `CancellationError` when the connection is stopped.
    package func publishUntilConfirmed(
        _ messages: [Publication], onSent: @Sendable () -> Void = {},
        recover: @Sendable ([(message: Publication, reason: Unconfirmed.Reason)], Int) async throws -> [Publication]
    ) async throws {
        var start = 0
        while start < messages.count {
            var pending = Array(messages[start...].prefix(Self.window))
            var round = 0
            while true {
                let unconfirmed = try await publish(pending, onSent: onSent)
                if unconfirmed.isEmpty { break }
                pending = try await recover(unconfirmed.map { (pending[$0.index], $0.reason) }, round)
                if pending.isEmpty { break }
                let isRefused = unconfirmed.contains { if case .refused = $0.reason { true } else { false } }
                if isRefused, round % 3 == 2 {
                    // A channel that was opened while a queue had no leader may refuse messages for ever.
                    end(because: AMQPError(.connectionLost, "publishing: refused three times"))
                } else if round > 0 || isRefused {
                    try await Task.sleep(for: Backoff.delay(min(round, 4)))
                }
                round += 1
            }
            start += Self.window
        }
    }

    /// Publishes messages once, when the connection is ready.
    /// - Returns: those that were not confirmed.
    /// - Throws: `CancellationError` when the connection is stopped.
    package func publish(
        _ messages: [Publication], onSent: @Sendable () -> Void = {}
    ) async throws(CancellationError) -> [Unconfirmed] {
        try await ready()
        // The caller has given up meanwhile.
        if Task.isCancelled { throw CancellationError() }
        return await withCheckedContinuation { continuation in
            let round = PublishingRound(messages, continuation)
            let isPublished: Void? = perform { role, connection throws(AMQPError) in
                try role.publish(round, on: &connection)
            }
            if isPublished == nil { round.lose() }
            onSent()
        }
    }
}
