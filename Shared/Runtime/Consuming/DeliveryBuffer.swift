import CarameloLocking

/// Passes the messages of one subscription between its connection and its workers. It holds the messages that wait for
/// a worker, and the handled messages that wait for their acknowledgement.
final class DeliveryBuffer: Sendable {
    private struct State {
        var deliveries: WaitingDeliveries
        var idleWorkers: [CheckedContinuation<Void, Never>] = []
        var isClosed = false
        /// The prefetch; `nil` while the queue is not consumed.
        var prefetch: Int?
        var consumerID: String?
        var finished: [Delivery] = []
        /// The number of AMQP messages in `finished`; a bundle counts once.
        var finishedMessages = 0
        /// The last message that a worker has taken.
        var lastTaken: Delivery?
        /// How many messages were ready in the queue at the last check.
        var readyInQueue: Int?
    }
    private let state: Locked<State>
    private let usesFairQueuing: Bool

    /// The maximum number of queries that a replica reads ahead from one queue, and the maximum total size of their
    /// bodies and headers.
    static let readAheadLimits = (count: 3_000, bytes: 2 << 20)

    /// - Parameter usesFairQueuing: see ``Subscription/usesFairQueuing``.
    init(usesFairQueuing: Bool = false) {
        self.usesFairQueuing = usesFairQueuing
        state = Locked(State(deliveries: WaitingDeliveries(usesFairQueuing: usesFairQueuing)))
    }

    /// Adds messages that have arrived together.
    func put(_ deliveries: [Delivery]) {
        let task = state.withLock { state -> CheckedContinuation<Void, Never>? in
            guard !state.isClosed || usesFairQueuing else { return nil }
            state.deliveries.append(deliveries)
            return state.idleWorkers.popLast()
        }
        task?.resume()
    }

    /// Waits for messages, and takes up to `limit` of them.
    /// - Returns: `nil` once the buffer is closed.
    func take(_ limit: Int) async -> [Delivery]? {
        while true {
            let (batch, isClosed, next) = state.withLock { state in
                let batch = state.isClosed ? [] : state.deliveries.take(limit)
                state.lastTaken = batch.last ?? state.lastTaken
                return (batch, state.isClosed, state.deliveries.isEmpty ? nil : state.idleWorkers.popLast())
            }
            next?.resume()
            if !batch.isEmpty { return batch }
            if isClosed { return nil }
            await withCheckedContinuation { continuation in
                let isWaiting = state.withLock { state in
                    guard state.deliveries.isEmpty, !state.isClosed else { return false }
                    state.idleWorkers.append(continuation)
                    return true
                }
                if !isWaiting { continuation.resume() }
            }
        }
    }

    /// Takes the messages that wait for a worker, or that ``close()`` has kept.
    func takeRemaining() -> [Delivery] { state.withLock { $0.deliveries.takeAll() } }

    /// Marks messages as handled.
    /// - Returns: whether to acknowledge without delay, because a quarter of the prefetch is used by handled messages.
    func finish(_ batch: [Delivery]) -> Bool {
        // The events of a bundle share a delivery tag.
        let messages = 1 + zip(batch, batch.dropFirst()).count { $0.tag != $1.tag }
        return state.withLock { state in
            state.finished += batch
            state.finishedMessages += messages
            return state.finishedMessages * 4 >= state.prefetch ?? .max
        }
    }

    /// Takes the messages that were handled since the last call.
    func takeFinished() -> [Delivery] {
        state.withLock { state in
            defer {
                state.finished = []
                state.finishedMessages = 0
            }
            return state.finished
        }
    }

    /// Records that the queue is being consumed.
    func open(prefetch: Int, consumerID: String) {
        state.withLock { state in
            state.prefetch = prefetch
            state.consumerID = consumerID
        }
    }

    /// Discards the waiting messages of a closed channel. The broker will redeliver them.
    func clear() {
        state.withLock { state in
            _ = state.deliveries.takeAll()
            state.prefetch = nil
            state.consumerID = nil
            state.readyInQueue = nil
        }
    }

    /// Makes every current and future `take` return `nil`.
    ///
    /// Waiting messages are discarded, because the broker redelivers them. Two kinds are kept for ``takeRemaining()``,
    /// and must be republished: the rest of a partly handled bundle, which the broker would redeliver as a whole, and
    /// queries, which are already acknowledged if they were read ahead.
    func close() {
        let tasks = state.withLock { state in
            state.isClosed = true
            let lastTaken = state.lastTaken
            let kept = state.deliveries.takeAll().filter { delivery in
                if usesFairQueuing { return true }
                // The events of a bundle share a delivery tag.
                return delivery.tag == lastTaken?.tag && delivery.generation == lastTaken?.generation
            }
            state.deliveries.append(kept)
            defer { state.idleWorkers = [] }
            return state.idleWorkers
        }
        for task in tasks { task.resume() }
    }

    /// Whether more queries may be read ahead.
    var hasRoom: Bool {
        let limits = Self.readAheadLimits
        return state.withLock {
            !$0.isClosed && $0.deliveries.count < limits.count && $0.deliveries.bytes < limits.bytes
        }
    }
    /// Whether the service is shutting down.
    var isClosed: Bool { state.withLock { $0.isClosed } }
    /// Whether the queue is consumed.
    var isOpen: Bool { state.withLock { $0.prefetch != nil } }
    /// Identifies the current consumer of the queue among those of all replicas.
    var consumerID: String? { state.withLock { $0.consumerID } }
    /// The handled messages that wait for their acknowledgement.
    var finished: [Delivery] { state.withLock { $0.finished } }
    /// The messages that wait for a worker.
    var all: [Delivery] { state.withLock { $0.deliveries.all } }
    /// How many messages wait for a worker.
    var count: Int { state.withLock { $0.deliveries.count } }
    /// The message that is handled next.
    var first: Delivery? { state.withLock { $0.deliveries.first } }
    /// How many messages were ready in the queue at the last check; `nil` before the first check.
    var readyInQueue: Int? { state.withLock { $0.readyInQueue } }

    /// Records how many messages are ready in the queue.
    func recordReadyInQueue(_ count: Int) { state.withLock { $0.readyInQueue = count } }
}
