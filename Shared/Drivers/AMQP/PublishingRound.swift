/// A message with the exchange and routing key to which it is published.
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
        /// The broker refused the message (`basic.nack`), for example because its queue has no leader.
        case refused
        /// The message could not be routed to any queue. The text is the broker's reply code and reason.
        case returned(String)

        package var description: String {
            switch self {
            case .lost: "the connection was lost"
            case .refused: "the broker refused it"
            case .returned(let reason): reason
            }
        }
    }

    /// The message's position in its round.
    package let index: Int
    package let reason: Reason
}

/// A batch of messages that are published together. The round resumes its caller when every message is confirmed or has
/// failed.
///
/// The conformance to `Sendable` is unchecked, because a round is used only on the connection's thread.
package final class PublishingRound: @unchecked Sendable {
    let messages: [Publication]
    private var pendingCount: Int
    private var unconfirmed: [Unconfirmed] = []
    private var continuation: CheckedContinuation<[Unconfirmed], Never>?

    init(_ messages: [Publication], _ continuation: CheckedContinuation<[Unconfirmed], Never>) {
        self.messages = messages
        self.continuation = continuation
        pendingCount = messages.count
        if messages.isEmpty { finish() }
    }

    /// Reports all messages as lost. Call it if none of them was published.
    func failAll() {
        unconfirmed = messages.indices.map { Unconfirmed(index: $0, reason: .lost(nil)) }
        finish()
    }

    /// Records the result of one message; `reason` is `nil` if the message was confirmed.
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
    /// Publishes the round's messages as soon as the connection can accept them, and reports each result to `round`.
    mutating func publish(_ round: PublishingRound, on connection: inout AMQPConnection) throws(AMQPError)
}

extension BrokerConnection where Role: RoundPublisher {
    /// The maximum number of unconfirmed messages in one call.
    private static var window: Int { 1_024 }

    /// Publishes messages, and returns when the broker has confirmed all of them. Messages that are refused, or in
    /// doubt after a lost connection, are republished with the same bytes and ids.
    /// - Parameters:
    ///   - messages: the messages, in order.
    ///   - onSent: called in each round, after its messages were handed to the connection and before any confirm.
    ///   - recover: receives the unconfirmed messages and the number of earlier failed rounds, and returns the messages
    ///     to publish next. It may wait or throw.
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
    /// - Returns: the messages that were not confirmed.
    /// - Throws: `CancellationError` when the connection is stopped.
    package func publish(
        _ messages: [Publication], onSent: @Sendable () -> Void = {}
    ) async throws(CancellationError) -> [Unconfirmed] {
        try await ready()
        // The task may have been cancelled while it waited for the connection.
        if Task.isCancelled { throw CancellationError() }
        return await withCheckedContinuation { continuation in
            let round = PublishingRound(messages, continuation)
            let isPublished: Void? = perform { role, connection throws(AMQPError) in
                try role.publish(round, on: &connection)
            }
            if isPublished == nil { round.failAll() }
            onSent()
        }
    }
}
