/// One subscription and the state of its consumer. This type makes the decisions; ``ConsumeRole`` talks to the broker.
struct Consumer {
    let subscription: Subscription
    let buffer: DeliveryBuffer
    let workload: Workload
    /// The current channel. Each subscription alternates between two, so that late deliveries of the closed channel are
    /// recognised.
    var channel: UInt16
    /// The limit of the window; smaller than the subscription's while messages are large.
    var prefetch: UInt16
    private(set) var window: ConsumerWindow
    var tag = ""
    /// How the first messages are fetched; `nil` once the queue is consumed normally.
    var start: SlowStart?
    var acks = AckTracker(epoch: 0)
    var arrived: [Delivery] = []
    var isPaused = false
    /// The term of its lease, if the subscription has one.
    var term: Int?
    /// How many other consumers of a queue with a lease are lost, although the broker still counts them.
    var lost = 0
    /// How many messages the first batch of a term waits for.
    var firstBatchSize = 0
    /// Messages received so far, and the number at the previous check for phantoms.
    var delivered = 0
    var deliveredBefore = 0
    /// When this consumer started, and when it received its latest message.
    var consumedSince = ContinuousClock.now
    var lastDeliveryAt = ContinuousClock.now

    /// The memory limit for one queue's unacknowledged messages. Prefetch counts messages, not bytes, so hundreds of
    /// large ones would exhaust the memory, and again after each restart.
    private static let maxBytes = 32 << 20
    /// How long a consumer may receive nothing, or have a reduced prefetch, before it is replaced.
    private static let staleAfter = Duration.seconds(30)

    /// How long the first batch of a term waits for messages that were ready, but may have expired since.
    private static let firstBatchTimeout = Duration.seconds(2)

    init(subscription: Subscription, buffer: DeliveryBuffer, workload: Workload = Workload(), channel: UInt16) {
        self.subscription = subscription
        self.buffer = buffer
        self.workload = workload
        self.channel = channel
        prefetch = subscription.prefetch
        window = ConsumerWindow(least: subscription.minPrefetch)
    }

    /// How far a consumer has got, in the places of its ``AckTracker``.
    struct Progress {
        /// Since when it has been a consumer, with no message of its own in a retry queue. That may be in the future.
        let since: ContinuousClock.Instant
        let received: Int
        let handled: Int
    }

    /// `nil` unless the broker counts it as a consumer.
    var progress: Progress? {
        if isPaused || start != nil { return nil }
        let since = max(consumedSince, buffer.retriesReturn ?? consumedSince)
        return Progress(since: since, received: acks.high, handled: acks.low)
    }

    /// Whether messages that have arrived are held back, because the first batch of a term is not complete.
    var isGathering: Bool { acks.high < firstBatchSize && .now - consumedSince < Self.firstBatchTimeout }

    /// What to ask of the broker.
    enum Step: Equatable {
        case fetch
        case consume
    }

    /// Whether a delivery on `channel` is for this consumer. Late deliveries of a closed channel are not.
    func accepts(channel: UInt16) -> Bool { !isPaused && channel == self.channel }

    /// The next step of the slow start: fetch a message once the last is handled, or consume normally when it is over.
    mutating func nextStep() -> Step? {
        if start?.isOver == true {
            start = nil
            return .consume
        }
        guard start?.isDue == true, acks.isEmpty else { return nil }
        start?.begin()
        return .fetch
    }

    /// Begins with the smallest window.
    mutating func resetWindow() { window = ConsumerWindow(least: min(subscription.minPrefetch, prefetch)) }

    /// Grows the window if it is full although messages get handled, and shrinks it if it is hardly used.
    /// - Returns: whether its size has changed.
    mutating func resizeWindow(now: ContinuousClock.Instant = .now) -> Bool {
        guard !isPaused, start == nil, buffer.isOpen, !buffer.isClosed else { return false }
        guard acks.count >= window.size, buffer.hasFinished else { return window.shrink(held: acks.count, now: now) }
        return window.grow(upTo: min(Int(prefetch), Self.maxBytes / max(1, acks.largest)), now: now)
    }

    /// A smaller prefetch, if the unacknowledged messages are too large together.
    var reducedPrefetch: UInt16? {
        guard acks.size > Self.maxBytes, acks.count > 1 else { return nil }
        let fewer = UInt16(clamping: max(1, Self.maxBytes / acks.largest))
        // Reconnect only if the prefetch shrinks. Otherwise the next consumer would take as many again.
        return fewer < prefetch ? fewer : nil
    }

    /// Whether the queue has messages, although this consumer holds none and has received none since the last check.
    mutating func isPhantom(waiting: Int, now: ContinuousClock.Instant = .now) -> Bool {
        defer { deliveredBefore = delivered }
        // A consumer that has just started may have messages in flight.
        return waiting > 0 && delivered == deliveredBefore && acks.isEmpty && !isPaused
            && now - lastDeliveryAt > .seconds(1)
    }

    /// Whether to replace the consumer: it has been silent for long, or its prefetch was reduced for large messages
    /// that may be gone by now.
    ///
    /// A silent consumer may never get its messages. If a queue is declared again before the channel has noticed its
    /// deletion, the broker delivers to a channel that drops everything.
    func isStale(now: ContinuousClock.Instant = .now) -> Bool {
        let isSilent = acks.isEmpty && now - lastDeliveryAt > Self.staleAfter
        let isLimited = prefetch < subscription.prefetch && now - consumedSince > Self.staleAfter
        return !isPaused && (isSilent || isLimited)
    }
}
