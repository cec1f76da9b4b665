import CarameloLocking

/// The messages of one subscription that wait for a worker, and those that wait for their acknowledgement.
final class DeliveryBuffer: Sendable {
    private struct State {
        var deliveries: [Delivery] = []
        var waiting: [CheckedContinuation<Void, Never>] = []
        var isClosed = false
        /// The prefetch; `nil` while the queue is not consumed.
        var prefetch: Int?
        var term: Int?
        var finished: [Delivery] = []
        /// How many messages `finished` stands for; a bundle counts once.
        var finishedMessages = 0
        /// The message taken last.
        var last: Delivery?
        /// How many messages were ready in the queue at the last check.
        var waitingThere: Int?
        var retriesReturn: ContinuousClock.Instant?
    }
    private let state = Locked(State())

    /// Adds messages that have arrived together.
    func put(_ deliveries: [Delivery]) {
        let task = state.withLock { state -> CheckedContinuation<Void, Never>? in
            guard !state.isClosed else { return nil }
            state.deliveries += deliveries
            return state.waiting.popLast()
        }
        task?.resume()
    }

    /// Waits for messages and takes all, up to `limit`.
    /// - Returns: `nil` once the buffer is closed.
    func take(_ limit: Int) async -> [Delivery]? {
        while true {
            let (batch, isClosed, next) = state.withLock { state in
                let batch = state.isClosed ? [] : Array(state.deliveries.prefix(limit))
                state.deliveries.removeFirst(batch.count)
                state.last = batch.last ?? state.last
                return (batch, state.isClosed, state.deliveries.isEmpty ? nil : state.waiting.popLast())
            }
            next?.resume()
            if !batch.isEmpty { return batch }
            if isClosed { return nil }
            await withCheckedContinuation { continuation in
                let isWaiting = state.withLock { state in
                    guard state.deliveries.isEmpty, !state.isClosed else { return false }
                    state.waiting.append(continuation)
                    return true
                }
                if !isWaiting { continuation.resume() }
            }
        }
    }

    /// Takes the remaining events of a partly handled bundle, once the buffer is closed.
    func takeRest() -> [Delivery] {
        state.withLock { state in
            defer { state.deliveries = [] }
            return state.deliveries
        }
    }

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
    func open(prefetch: Int, term: Int? = nil) {
        state.withLock { state in
            state.prefetch = prefetch
            state.term = term
        }
    }

    /// Discards the waiting messages of a closed channel. The broker will redeliver them.
    func clear() {
        state.withLock { state in
            state.deliveries = []
            state.prefetch = nil
            state.term = nil
            state.waitingThere = nil
        }
    }

    /// Makes every `take` return `nil`, now and later. Waiting messages are discarded, except the rest of a partly
    /// handled bundle: the broker would redeliver the whole bundle.
    func close() {
        let tasks = state.withLock { state in
            state.isClosed = true
            let begun = state.last
            state.deliveries = Array(state.deliveries.prefix { $0.tag == begun?.tag && $0.epoch == begun?.epoch })
            defer { state.waiting = [] }
            return state.waiting
        }
        for task in tasks { task.resume() }
    }

    /// Whether the service is shutting down.
    var isClosed: Bool { state.withLock { $0.isClosed } }
    /// Whether the queue is consumed.
    var isOpen: Bool { state.withLock { $0.prefetch != nil } }
    /// The term of the lease under which the queue is consumed.
    var term: Int? { state.withLock { $0.term } }
    /// Whether handled messages wait for their acknowledgement.
    var hasFinished: Bool { state.withLock { !$0.finished.isEmpty } }
    /// The messages that wait for a worker.
    var all: [Delivery] { state.withLock { $0.deliveries } }
    /// The message that has waited longest.
    var first: Delivery? { state.withLock { $0.deliveries.first } }
    /// How many messages were ready in the queue at the last check; `nil` before the first.
    var waiting: Int? { state.withLock { $0.waitingThere } }

    /// When the last of the messages that this process has sent to a retry queue is back.
    var retriesReturn: ContinuousClock.Instant? { state.withLock { $0.retriesReturn } }

    /// Notes that a message goes to a retry queue. The broker gets 5 s more to move it back.
    func noteRetry(after milliseconds: Int) {
        let time = ContinuousClock.now + .milliseconds(milliseconds) + .seconds(5)
        state.withLock { $0.retriesReturn = max(time, $0.retriesReturn ?? time) }
    }

    /// Stores how many messages are ready in the queue.
    func recordWaiting(_ count: Int) { state.withLock { $0.waitingThere = count } }
}
