/// The prefetch of a consumer. It is normally small, so that a frozen replica holds few messages. It grows under a
/// backlog, where large batches are cheaper, and shrinks when the backlog is gone.
struct AdaptivePrefetch {
    /// The default prefetch without a backlog.
    static let defaultMinimum: UInt16 = 32
    /// The factor from one size to the next.
    private static let step = 4
    /// How long the prefetch must have been too large before it shrinks.
    private static let period = Duration.seconds(1)

    private let minimum: UInt16
    /// The prefetch of the broker's consumer.
    private(set) var size: UInt16
    /// How often the size has changed.
    private(set) var resizes = 0
    /// The most unacknowledged messages in the current period.
    private var peak = 0
    private var periodStart: ContinuousClock.Instant

    init(minimum: UInt16, now: ContinuousClock.Instant) {
        self.minimum = minimum
        size = minimum
        periodStart = now
    }

    var isGrown: Bool { size > minimum }

    /// Grows by a step. Call this only if the prefetch is used up and the consumer makes progress.
    /// - Returns: whether the size has changed.
    mutating func grow(upTo limit: Int, now: ContinuousClock.Instant) -> Bool {
        let larger = min(Int(size) * Self.step, limit)
        return larger > size && resize(to: larger, now: now)
    }

    /// Shrinks to twice what the consumer has held at most in the last period, rounded up to a step.
    /// - Parameter held: how many messages are unacknowledged now.
    /// - Returns: whether the size has changed.
    mutating func shrink(held: Int, now: ContinuousClock.Instant) -> Bool {
        peak = max(peak, held)
        guard now - periodStart >= Self.period else { return false }
        var fitting = Int(minimum)
        while fitting < 2 * peak { fitting *= Self.step }
        peak = held
        periodStart = now
        return fitting < size && resize(to: fitting, now: now)
    }

    private mutating func resize(to size: Int, now: ContinuousClock.Instant) -> Bool {
        self.size = UInt16(size)
        resizes += 1
        periodStart = now
        return true
    }
}
