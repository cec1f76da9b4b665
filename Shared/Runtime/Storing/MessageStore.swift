/// A service's own store of messages, from which it handles them later. That is for messages that must keep their
/// order while some of them wait: a retry queue would let later ones pass.
package protocol MessageStore: Sendable {
    /// The keys of the routes whose messages it takes.
    var keys: Set<String> { get }

    /// Stores messages of one queue in their order.
    /// - Returns: a disposition for each; ``Disposition/stored`` unless it is refused.
    func append(_ batch: [Delivery]) async throws -> [Disposition]
}

/// What the handler of stored messages may do with the broker.
package protocol StoreBroker: Sendable {
    /// Does what the dispositions say, as a consumer would, and returns when the broker has confirmed it all.
    /// - Parameter source: the store's name in traces.
    /// - Throws: `CancellationError` when the service stops meanwhile.
    func conclude(_ dispositions: [(Delivery, Disposition)], from source: String) async throws(CancellationError)

    /// Runs a handler. If that hangs, the process ends.
    func watching<T>(_ handler: () async throws -> T) async rethrows -> T

    /// Logs and counts a failed attempt.
    /// - Parameter isRefusal: whether the sender has caused the failure, which then does not affect health.
    func recordRetry(of delivery: Delivery, after error: String, isRefusal: Bool)

    /// Identifies this process's consumer of a queue, if it has one. No id is used again after its consumer has stopped.
    func consumerID(of queue: String) -> String?

    /// The number of a queue's consumers, including those of lost nodes; `nil` unless its leader reports some.
    func consumers(of queue: String) async -> Int?

    /// The number of a queue's consumers; `nil` unless it has some, and no message is ready in it or its quarantine.
    func consumers(ofEmpty queue: String) async -> Int?

    /// Waits a moment until this process has handled all messages that the queue has sent it so far.
    /// - Returns: for how long it has been consuming the queue without a retry on its way; `nil` if it doesn't
    ///   consume it, or still holds such a message.
    func flush(_ queue: String) async -> Duration?
}
