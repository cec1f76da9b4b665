/// A store in which a service keeps messages to handle them later. It is used for messages that must stay in order
/// while some of them wait, because a retry queue would let later messages overtake.
package protocol MessageStore: Sendable {
    /// The keys of the routes whose messages are stored.
    var keys: Set<String> { get }

    /// Stores messages of one queue, in order.
    /// - Returns: a disposition for each message, which is ``Disposition/stored`` unless the message is refused.
    func append(_ batch: [Delivery]) async throws -> [Disposition]

    /// Records that a message of a queue goes to a retry queue, where the stored messages may have to wait for it. The
    /// message is acknowledged only after this call.
    func expectRetry(in queue: String, after delay: Duration) async throws
}

/// The broker operations that the handler of stored messages can use.
package protocol StoreBroker: Sendable {
    /// Whether this replica has the connections to publish results. If not, it must leave the stored messages to the
    /// other replicas.
    var canConclude: Bool { get }

    /// How slowly this replica works, from 0 for no noticeable delay. Each further grade is about four times slower.
    /// The grade is `nil` during the first seconds, until enough delays have been measured.
    var slownessGrade: Int? { get }

    /// Applies the dispositions as a consumer would, and returns when the broker has confirmed the resulting messages.
    /// - Parameter source: the store's name in traces.
    /// - Throws: `CancellationError` if the service stops first.
    func conclude(_ dispositions: [(Delivery, Disposition)], from source: String) async throws(CancellationError)

    /// Runs a handler under the watchdog, which ends the process if the handler hangs.
    func withWatchdog<T>(_ handler: () async throws -> T) async rethrows -> T

    /// Logs and counts a failed attempt.
    /// - Parameter isRefusal: whether the sender has caused the failure, which then does not affect health.
    func recordRetry(of delivery: Delivery, after error: String, isRefusal: Bool)

    /// The id of this process's consumer of a queue; `nil` if the process does not consume the queue. An id is never
    /// reused after its consumer has stopped.
    func consumerID(of queue: String) -> String?

    /// The number of a queue's consumers, including consumers on lost nodes; `nil` if the number is zero or unknown.
    func consumers(of queue: String) async -> Int?

    /// The number of a queue's consumers, if the queue has consumers and neither the queue nor its quarantine has a
    /// ready message; otherwise `nil`.
    func consumers(ofEmpty queue: String) async -> Int?

    /// Waits briefly until this process has handled all messages that the queue has delivered to it so far.
    /// - Returns: how long this process has been consuming the queue; `nil` if the process does not consume the queue,
    ///   or has not handled all of those messages yet.
    func flush(_ queue: String) async -> Duration?
}
