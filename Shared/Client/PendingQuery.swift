import CarameloAMQP
import CarameloLocking

/// A command or query that waits for its reply.
final class PendingQuery: Sendable {
    let message: ClientMessage
    let promise = Promise<[UInt8]>()
    /// Yields each time that the message must be sent, including the first time.
    let sendSignals: AsyncStream<Void>
    private let sendSignal: AsyncStream<Void>.Continuation
    private let isAwaited: @Sendable ([UInt8]) -> Bool

    /// - Parameters:
    ///   - message: must have a unique correlation id.
    ///   - isAwaited: returns whether a reply ends the wait.
    init(_ message: ClientMessage, isAwaited: @escaping @Sendable ([UInt8]) -> Bool) {
        self.message = message
        self.isAwaited = isAwaited
        (sendSignals, sendSignal) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
        sendSignal.yield()
    }

    func resend() { sendSignal.yield() }

    func receive(_ reply: [UInt8]) { if isAwaited(reply) { promise.finish(.success(reply)) } }
}

/// A client's messages that still wait for a reply. Replies are matched to them by correlation id.
final class PendingQueries: Sendable {
    private let byCorrelationID = Locked<[String: PendingQuery]>([:])

    func add(_ pending: PendingQuery) { byCorrelationID.withLock { $0[pending.message.correlationID ?? ""] = pending } }
    func remove(_ pending: PendingQuery) { byCorrelationID.withLock { $0[pending.message.correlationID ?? ""] = nil } }
    func receive(_ reply: AMQPMessage) {
        byCorrelationID.withLock { $0[reply.correlationID ?? ""] }?.receive(reply.body)
    }
    func failAll(_ error: ClientError) {
        for pending in byCorrelationID.withLock({ $0.values }) { pending.promise.finish(.failure(error)) }
    }
    func resendAll() { for pending in byCorrelationID.withLock({ $0.values }) { pending.resend() } }
}
