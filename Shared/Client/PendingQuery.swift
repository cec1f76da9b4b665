import CarameloAMQP
import CarameloLocking

/// A message that waits for its reply.
final class PendingQuery: Sendable {
    let message: ClientMessage
    let ticket = Ticket<[UInt8]>()
    /// Yields whenever the message is to be sent, including the first time.
    let turns: AsyncStream<Void>
    private let turn: AsyncStream<Void>.Continuation
    private let takes: @Sendable ([UInt8]) -> Bool

    /// - Parameters:
    ///   - message: must have a unique correlation id.
    ///   - takes: whether a reply is the awaited one.
    init(_ message: ClientMessage, takes: @escaping @Sendable ([UInt8]) -> Bool) {
        self.message = message
        self.takes = takes
        (turns, turn) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
        turn.yield()
    }

    func repeatNow() { turn.yield() }

    func take(_ answer: [UInt8]) { if takes(answer) { ticket.finish(.success(answer)) } }
}

/// A client's queries that still wait for a reply, by correlation id.
final class PendingQueries: Sendable {
    private let open = Locked<[String: PendingQuery]>([:])

    func add(_ pending: PendingQuery) { open.withLock { $0[pending.message.correlationID ?? ""] = pending } }
    func remove(_ pending: PendingQuery) { open.withLock { $0[pending.message.correlationID ?? ""] = nil } }
    func take(_ answer: AMQPMessage) { open.withLock { $0[answer.correlationID ?? ""] }?.take(answer.body) }
    func failAll(_ error: ClientError) {
        for pending in open.withLock({ $0.values }) { pending.ticket.finish(.failure(error)) }
    }
    func repeatAll() { for pending in open.withLock({ $0.values }) { pending.repeatNow() } }
}
