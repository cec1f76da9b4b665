/// The prefetch of a consumer. It is normally small, so that a frozen replica holds few messages. It grows under a
/// backlog, where large batches are cheaper. When the backlog is gone, the consumer starts again with the minimum.
struct AdaptivePrefetch {
    /// The default prefetch without a backlog.
    static let defaultMinimum: UInt16 = 32
    /// The factor from one size to the next.
    private static let step = 4
    /// How long the prefetch must have been too large, and how long growth waits for a slow batch.
    private static let period = Duration.seconds(1)

    private let minimum: UInt16
    /// The prefetch of the broker's consumer.
    private(set) var size: UInt16
    /// Since when growth has been waiting for the held messages, and the low mark of the acknowledgements at that time.
    private var wait: (since: ContinuousClock.Instant, lowWaterMark: Int)?
    /// The most unacknowledged messages in the current period.
    private var peak = 0
    private var periodStart: ContinuousClock.Instant
    /// Whether a smaller size would have held twice the messages of the last period.
    private(set) var isOversized = false

    init(minimum: UInt16, now: ContinuousClock.Instant) {
        self.minimum = minimum
        size = minimum
        periodStart = now
    }

    var isGrown: Bool { size > minimum }

    /// Whether growth waits for the held messages; `false` if it has given up, and `nil` if no growth is due.
    func isWaiting(at now: ContinuousClock.Instant) -> Bool? { wait.map { now - $0.since < Self.period } }

    mutating func record(_ acks: AckTracker, now: ContinuousClock.Instant) {
        if isWaiting(at: now) == false, wait?.lowWaterMark != acks.lowWaterMark { wait = nil }
        peak = max(peak, acks.count)
        if now - periodStart >= Self.period { (isOversized, peak, periodStart) = (fitsSmallerSize, acks.count, now) }
        isOversized = isOversized && fitsSmallerSize
    }

    private var fitsSmallerSize: Bool { isGrown && 2 * peak <= max(Int(minimum), Int(size) / Self.step) }

    /// Grows by a step, or waits for the held messages. Call this only if the prefetch is used up.
    /// - Returns: whether the size has changed.
    mutating func grow(upTo limit: Int, lowWaterMark: Int, areAllHandled: Bool, now: ContinuousClock.Instant) -> Bool {
        let larger = min(Int(size) * Self.step, limit)
        guard larger > size else { return false }
        wait = areAllHandled ? nil : wait ?? (now, lowWaterMark)
        if areAllHandled { (size, periodStart) = (UInt16(larger), now) }
        return areAllHandled
    }
}
