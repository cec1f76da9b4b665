import CarameloAMQP

/// Decides how one queue is consumed. Each mutating method is an event; ``ConsumeRole`` reports the events and performs
/// the returned actions. The type has no I/O and reads no clock. See docs/internals/runtime.md for a diagram.
///
/// A consumer without a lease begins with a slow start: it fetches single messages while the head of the queue is a
/// suspect, which is a message that has been requeued often. RabbitMQ 4 drops a message after 20 requeues, and each
/// crash requeues all prefetched messages. The suspects therefore go to ``Quarantine`` before the consumer prefetches.
struct ConsumerStateMachine {
    typealias Instant = ContinuousClock.Instant

    enum State: Equatable {
        /// No channel is open.
        case stopped
        /// Slow start: a `basic.get` awaits its reply. `suspects` counts the suspects fetched so far.
        case fetching(suspects: Int)
        /// Slow start: a fetched suspect awaits its acknowledgement.
        case handlingSuspect(suspects: Int)
        /// The broker delivers messages to this consumer and to the consumers of other replicas.
        case consuming
        /// The broker delivers messages to this consumer alone, with a fixed prefetch.
        case leased(LeaseTerm)
    }

    enum Action: Equatable {
        case openChannel
        /// Fetch one message with `basic.get`.
        case fetch
        /// Start a consumer at the broker, and report ``subscribed(at:)``. On a quorum queue, the prefetch of that
        /// consumer cannot be changed later.
        case subscribe(prefetch: UInt16, priority: Int64?)
        /// Cancel the consumer, and then acknowledge the handled messages.
        case cancel
        case acknowledge(tag: UInt64, multiple: Bool)
        /// Acknowledge the handled messages, close the channel to requeue the other messages, and then report
        /// ``channelClosed()``.
        case closeChannel
        /// Acknowledge the handled messages and close the connection, because the unacknowledged messages take too much
        /// memory. Closing only the channel would not help: messages in flight would still be read.
        case reconnect
        /// Publish the messages that no worker has taken to their queue again, and mark the originals as handled.
        case republishWaiting
    }

    static let maxPriority: Int64 = 1_000_000
    /// The slow start ends after this many suspects.
    private static let maxSuspects = 64
    /// The memory limit for unacknowledged messages. Prefetch counts messages, not bytes, so hundreds of large messages
    /// would exhaust the memory, and again after each restart.
    private static let maxBytes = 32 << 20
    /// How long a replica that has become slower may keep its messages. Most batches end within this time.
    private static let handoverDelay = Duration.seconds(1)
    /// How often a slow replica that is alone looks for another consumer.
    private static let loneCheckInterval = Duration.seconds(3)

    private let options: ConsumerOptions
    private(set) var state = State.stopped
    /// The consumer alternates between two channel numbers, to recognise late deliveries on the closed channel.
    private(set) var channel: UInt16 = 2
    /// Changes whenever a channel opens or closes. A delivery tag is valid only in its own generation.
    private(set) var generation = 0
    private(set) var acks = AckTracker()
    private(set) var prefetch: AdaptivePrefetch
    /// The upper limit of the prefetch, which is reduced while messages are large.
    private var prefetchLimit: UInt16
    private(set) var subscribedAt: Instant
    private var lastDeliveryAt: Instant
    private(set) var deliveries = 0
    private var deliveriesAtPhantomCheck = 0
    /// The replica's ``Slowness/grade``.
    var grade = 0
    /// The grade that has determined the priority of the current consumer.
    private var subscribedGrade = 0
    /// When the consumer gives up the messages that it holds, because faster replicas should get them.
    private var handoverAt: Instant?

    init(_ options: ConsumerOptions, at now: Instant) {
        self.options = options
        prefetch = AdaptivePrefetch(minimum: options.minPrefetch, now: now)
        prefetchLimit = options.maxPrefetch
        subscribedAt = now
        lastDeliveryAt = now
    }

    // MARK: Starting and stopping

    /// The connection has opened, or the reason for a stop has ended. A queue with a lease waits for its lease instead.
    mutating func start(isWithdrawn: Bool, slowly: Bool, at now: Instant) -> [Action] {
        guard state == .stopped, !isWithdrawn, !options.needsLease else { return [] }
        beginChannel(at: now)
        return [.openChannel, slowly ? fetch(suspects: 0) : endSlowStart()]
    }

    /// The broker has confirmed a consumer. That takes seconds while the queue elects a leader.
    mutating func subscribed(at now: Instant) { subscribedAt = now }

    /// Call this when the replica withdraws from the queue, or the queue was deleted.
    func stop() -> [Action] { state == .stopped ? [] : [.closeChannel] }

    /// The channel or its connection has closed, so the broker requeues all unacknowledged messages.
    mutating func channelClosed() {
        state = .stopped
        generation += 1
        acks = AckTracker()
        handoverAt = nil
    }

    private mutating func beginChannel(at now: Instant) {
        channel ^= 1
        generation += 1
        prefetch = AdaptivePrefetch(minimum: min(options.minPrefetch, prefetchLimit), now: now)
        subscribedAt = now
        lastDeliveryAt = now
    }

    private mutating func fetch(suspects: Int) -> Action {
        state = .fetching(suspects: suspects)
        return .fetch
    }

    private mutating func endSlowStart() -> Action {
        state = .consuming
        return subscribe()
    }

    private mutating func subscribe() -> Action {
        subscribedGrade = options.avoidsSlowReplica ? grade : 0
        return .subscribe(prefetch: prefetch.size, priority: options.priority(atGrade: subscribedGrade))
    }

    // MARK: Messages

    /// A message has arrived on a channel that the consumer ``accepts(channel:)``.
    /// - Parameter events: the number of events in a bundle; 1 for other messages.
    mutating func delivered(
        tag: UInt64, events: Int, bytes: Int, isRedelivered: Bool, isSuspect: Bool, at now: Instant
    ) -> [Action] {
        deliveries += 1
        lastDeliveryAt = now
        acks.record(tag, events, size: bytes)
        if reducePrefetchLimit() { return [.reconnect] }
        switch state {
        case .fetching(let suspects), .handlingSuspect(let suspects):
            guard isSuspect, suspects + 1 < Self.maxSuspects else { return [endSlowStart()] }
            state = .handlingSuspect(suspects: suspects + 1)
        case .leased(var term) where !isRedelivered:
            // Redeliveries come first, so the first batch now contains all of them.
            term.firstBatchSize = 0
            state = .leased(term)
        case .stopped, .consuming, .leased: break
        }
        return []
    }

    /// A fetch has found the queue empty.
    mutating func fetchedNothing(channel: UInt16) -> [Action] {
        accepts(channel: channel) && !isSubscribed ? [endSlowStart()] : []
    }

    /// Workers have handled these deliveries. Deliveries of a closed channel are ignored.
    mutating func handled(_ finished: [Delivery], at now: Instant) -> [Action] {
        var actions: [Action] = []
        if let tag = acks.finish(positions(of: finished)) { actions.append(.acknowledge(tag: tag, multiple: true)) }
        // A stuck batch keeps the prefetch from growing, and must not stop the other workers.
        if options.handlesSingly || prefetch.isWaiting(at: now) == false {
            for tag in acks.takeDoneOutOfOrder() { actions.append(.acknowledge(tag: tag, multiple: false)) }
        }
        if case .handlingSuspect(let suspects) = state, acks.isEmpty { actions.append(fetch(suspects: suspects)) }
        return actions
    }

    private func positions(of finished: [Delivery]) -> [Int] {
        finished.filter { $0.generation == generation }.map(\.position)
    }

    // MARK: Prefetch

    /// Call this when the replica has room for more queries. Once half of the prefetch is used, the held queries are
    /// acknowledged before they are handled, so that the broker sends the following queries.
    mutating func readAhead() -> [Action] {
        guard state == .consuming, 2 * acks.count >= prefetch.size, let tag = acks.finishAll() else { return [] }
        return [.acknowledge(tag: tag, multiple: true)]
    }

    /// Grows the prefetch if it is used up although workers make progress, and resets it if it is hardly used.
    ///
    /// Both changes wait until all held messages are handled. If a node is lost, RabbitMQ before 4.3 never requeues the
    /// messages of the node's cancelled consumers, and every version keeps counting these consumers.
    /// - Parameter finished: the handled deliveries that await their acknowledgement.
    mutating func adaptPrefetch(finished: [Delivery], isShuttingDown: Bool, at now: Instant) -> [Action] {
        guard state == .consuming, !isShuttingDown else { return [] }
        prefetch.record(acks, now: now)
        var areAllHandled: Bool { acks.remaining(after: positions(of: finished)) == 0 }
        if prefetch.isOversized { return areAllHandled ? [.closeChannel] : [] }
        guard acks.count >= prefetch.size, !finished.isEmpty, prefetch.size < prefetchLimit else { return [] }
        let limit = min(Int(prefetchLimit), Self.maxBytes / max(1, acks.largestSize))
        let isReady = areAllHandled
        guard prefetch.grow(upTo: limit, lowWaterMark: acks.lowWaterMark, areAllHandled: isReady, now: now) else {
            return []
        }
        return [.cancel, subscribe()]
    }

    /// Whether acknowledgements must wait, so that no message arrives before the consumer is replaced.
    func withholdsAcks(at now: Instant) -> Bool { prefetch.isWaiting(at: now) == true }

    /// Reduces the prefetch limit if the total size of the unacknowledged messages exceeds `maxBytes`.
    /// - Returns: whether the limit has changed. Reconnecting with the same limit would only deliver the same messages
    ///   again.
    private mutating func reducePrefetchLimit() -> Bool {
        guard acks.size > Self.maxBytes, acks.count > 1 else { return false }
        let safeLimit = UInt16(clamping: max(1, Self.maxBytes / acks.largestSize))
        guard safeLimit < prefetchLimit else { return false }
        prefetchLimit = safeLimit
        return true
    }

    // MARK: Priority

    /// Replaces the consumer if the ``grade`` has changed, or ends a term that is to be yielded, as soon as the consumer
    /// happens to hold no unhandled message. Work continues as usual meanwhile. A replica that has become slower waits
    /// only until ``isHandoverDue(at:)``.
    /// - Parameter finished: the handled deliveries that await their acknowledgement.
    mutating func adaptPriority(finished: [Delivery], at now: Instant) -> [Action] {
        let isOutdated = state == .consuming && options.avoidsSlowReplica && grade != subscribedGrade
        // Closing the channel would discard the queries that were read ahead. Queries expire, so the messages of a
        // cancelled consumer need no protection.
        if isOutdated, options.priority == nil { return [.cancel, subscribe()] }
        if term == nil {
            handoverAt = isOutdated && grade > subscribedGrade ? handoverAt ?? now + Self.handoverDelay : nil
        }
        guard isOutdated || handoverAt != nil else { return [] }
        return acks.remaining(after: positions(of: finished)) == 0 ? [.closeChannel] : []
    }

    func isHandoverDue(at now: Instant) -> Bool { handoverAt.map { now >= $0 } ?? false }

    /// Gives the unhandled messages to the other replicas. A lone consumer keeps them.
    ///
    /// Closing the channel is safer than cancelling the consumer: RabbitMQ before 4.3 never requeues the messages of a
    /// cancelled consumer whose node is lost. But it would repeat the messages in progress, so mails take that risk.
    /// - Parameter consumers: the broker's count. It says nothing about the replicas that wait for a lease.
    mutating func handOver(consumers: Int, at now: Instant) -> [Action] {
        if term != nil { return [.closeChannel] }
        handoverAt = consumers > 1 ? nil : now + Self.loneCheckInterval
        guard consumers > 1 else { return [] }
        if options.handlesSingly { return [.cancel, subscribe(), .republishWaiting] }
        return [.closeChannel]
    }

    // MARK: Periodic checks

    /// Whether the consumer is a phantom: the queue has ready messages, but the consumer holds no message and has
    /// received no message since the last check.
    mutating func checkForPhantom(readyMessages: Int, at now: Instant) -> Bool {
        defer { deliveriesAtPhantomCheck = deliveries }
        guard state != .stopped, readyMessages > 0, acks.isEmpty else { return false }
        // A consumer that has just started may have messages in flight.
        return deliveries == deliveriesAtPhantomCheck && now - lastDeliveryAt > .seconds(1)
    }

    /// Stops a consumer that has run for 30 s with a prefetch limit that was reduced for large messages, because those
    /// messages may be gone. The next consumer starts with the full limit.
    /// - Parameter distrustsSilence: also stops a consumer that has received nothing for five minutes. If a queue is
    ///   redeclared just after its deletion, RabbitMQ 3 delivers to a channel that drops everything.
    mutating func stopIfStale(distrustsSilence: Bool, at now: Instant) -> [Action] {
        let isSilent = distrustsSilence && acks.isEmpty && now - lastDeliveryAt > .seconds(300)
        let isLimited = prefetchLimit < options.maxPrefetch && now - subscribedAt > .seconds(30)
        // Under a lease, unacknowledged messages would be redelivered behind later messages.
        guard state != .stopped, isSilent || isLimited, term == nil || acks.isEmpty else { return [] }
        prefetchLimit = options.maxPrefetch
        return [.closeChannel]
    }

    // MARK: Queues with a lease

    /// This process has acquired the lease, and has verified that the queue has gained no other consumer.
    ///
    /// There is no slow start. The broker puts requeued messages behind messages that were requeued earlier, so a
    /// consumer that fetched only some of them and then died would change their order.
    mutating func leaseAcquired(_ term: LeaseTerm, isWithdrawn: Bool, at now: Instant) -> [Action] {
        guard state == .stopped, !isWithdrawn else { return [] }
        beginChannel(at: now)
        var term = term
        term.firstBatchSize = min(term.firstBatchSize, Int(prefetchLimit))
        state = .leased(term)
        // Later terms have lower priorities. If an earlier consumer is still alive, it keeps receiving the messages,
        // fails to store them, and requeues them in order.
        return [.openChannel, .subscribe(prefetch: prefetchLimit, priority: Self.maxPriority - Int64(term.number))]
    }

    /// The broker has reported the counts of the queue. The broker stops counting lost consumers when their node
    /// returns, so the term's number of lost consumers may decrease.
    mutating func counted(_ counts: QueueCounts) {
        guard var term, counts.consumers > 0 else { return }
        term.lostConsumers = min(term.lostConsumers, counts.consumers - 1)
        state = .leased(term)
    }

    /// Begins to end the term, because a faster replica can take the lease. A new term is kept for a while, since the
    /// faster replica has just failed to take it.
    mutating func yieldLease(at now: Instant) {
        if term != nil, now - subscribedAt > .seconds(5) { handoverAt = handoverAt ?? now + Self.handoverDelay }
    }

    /// Ends the term `number`, because a batch could not be stored or the lease was taken over. A later term is not
    /// affected.
    func end(term number: Int) -> [Action] { term?.number == number ? stop() : [] }
}

extension ConsumerStateMachine {
    /// Whether a frame on `channel` is for this consumer. Late frames on a closed channel are not.
    func accepts(channel: UInt16) -> Bool { state != .stopped && channel == self.channel }

    /// Whether the broker counts this consumer.
    var isSubscribed: Bool { state == .consuming || term != nil }

    /// Whether the replica is so slow that it subscribes only if the ``Reserve`` is needed. Queries and mails take no
    /// locks.
    var belongsInReserve: Bool {
        grade >= Reserve.minGrade && options.priority != nil && !options.needsLease && !options.handlesSingly
    }

    var term: LeaseTerm? { if case .leased(let term) = state { term } else { nil } }

    /// Whether no message awaits its acknowledgement, and no grown prefetch is waiting to be reset.
    var isIdle: Bool {
        let hasGrownPrefetch = state != .stopped && prefetch.isGrown
        return acks.isEmpty && !hasGrownPrefetch
    }

    /// Whether the first batch of a term is incomplete.
    func isCollectingFirstBatch(at now: Instant) -> Bool {
        guard let term else { return false }
        return acks.lastPosition < term.firstBatchSize && now - subscribedAt < LeaseTerm.firstBatchTimeout
    }
}
