import CarameloLocking

/// The messages of one subscription that wait for a worker, and those that wait for their acknowledgement.
final class DeliveryBuffer: Sendable {
    private struct State {
        var deliveries: WaitingDeliveries
        var idleWorkers: [CheckedContinuation<Void, Never>] = []
        var isClosed = false
        /// The prefetch; `nil` while the queue is not consumed.
        var prefetch: Int?
        var consumerID: String?
        var finished: [Delivery] = []
        /// How many messages `finished` stands for; a bundle counts once.
        var finishedMessages = 0
        /// The message taken last.
        var lastTaken: Delivery?
        /// How many messages were ready in the queue at the last check.
        var readyInQueue: Int?
        var retriesDueAt: ContinuousClock.Instant?
    }
    private let state: Locked<State>
    private let usesFairQueuing: Bool

    /// The most queries of one queue that a replica reads ahead, and the size of their bodies and headers.
    static let readAheadLimits = (count: 3_000, bytes: 2 << 20)

    /// - Parameter takesTurns: see ``Subscription/usesFairQueuing``.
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

    /// Waits for messages and takes all, up to `limit`.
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

    /// Takes the messages that ``close()`` has kept.
    func takeRemaining() -> [Delivery] { state.withLock { $0.deliveries.takeAll() } }

    /// Marks messages as handled.
    /// - Returns: whether they should be acknowledged now: otherwise the prefetch is soon used up.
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

    /// Called when the queue is consumed.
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

    /// Makes every `take` return `nil`, now and later. Waiting messages are discarded, unless they need a copy in their
    /// queue: the broker would redeliver the whole of a partly handled bundle, and no query that was read ahead.
    func close() {
        let tasks = state.withLock { state in
            state.isClosed = true
            let lastTaken = state.lastTaken
            let kept = state.deliveries.takeAll().filter {
                usesFairQueuing || $0.tag == lastTaken?.tag && $0.generation == lastTaken?.generation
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
    /// How many messages were ready in the queue at the last check; `nil` before the first.
    var readyInQueue: Int? { state.withLock { $0.readyInQueue } }

    /// When the last of the messages that this process has sent to a retry queue is back.
    var retriesDueAt: ContinuousClock.Instant? { state.withLock { $0.retriesDueAt } }

    /// Notes that a message goes to a retry queue. The broker gets 5 s more to move it back.
    func recordRetry(after milliseconds: Int) {
        let time = ContinuousClock.now + .milliseconds(milliseconds) + .seconds(5)
        state.withLock { $0.retriesDueAt = max(time, $0.retriesDueAt ?? time) }
    }

    /// Stores how many messages are ready in the queue.
    func recordReadyInQueue(_ count: Int) { state.withLock { $0.readyInQueue = count } }
}
