/// An adaptive rate limit for mails, which applies while the server throttles.
///
/// The server does not announce its limit, and other replicas share that limit. The rate therefore adapts like TCP's
/// congestion window: each throttled mail lowers it by a fraction, and each accepted mail raises it by a constant. This
/// works for limits on concurrent mails as well as on mails per second, and gives each replica about the same share.
///
/// A reply does not show whether the limit applies to an address, a domain or the account. Only the mails to the
/// refused address are therefore slowed, unless the sender or recipients in several domains are refused.
struct SMTPPace {
    typealias Instant = ContinuousClock.Instant

    /// The current rate, in mails per second.
    private var rate = initialRate
    private var lastStart: Instant?
    private var lastRefusal: Instant?
    /// The first refusal since the server last accepted a mail.
    private var refusedSince: Instant?

    /// The initial rate is high, because the rate falls much faster than it rises.
    private static let initialRate = 100.0
    /// At this rate, the interval between mails is still shorter than the timeout of ``SMTPSilenceDetector``.
    static let minimumRate = 0.5
    private static let decreaseFactor = 0.9
    private static let increase = 0.5
    /// How long mails are paced after a throttling reply.
    static let activeDuration = Duration.seconds(60)
    /// If refusals continue for longer than this without an accepted mail, their cause is not a per-second limit.
    private static let blockedAfter = Duration.milliseconds(1_500)

    /// Whether mails are paced.
    func isActive(now: Instant = .now) -> Bool { lastRefusal.map { now - $0 < Self.activeDuration } ?? false }

    /// Whether the server refuses every mail, as it does after a per-minute limit is reached. Each refusal then halves
    /// the rate.
    var isBlocked: Bool {
        guard let refusedSince, let lastRefusal else { return false }
        return lastRefusal - refusedSince > Self.blockedAfter
    }

    /// The time before which no mail may begin; `nil` if a mail may begin now.
    /// - Parameter intervals: the length of the pause, as a multiple of the usual length.
    func pauseEnd(intervals: Double = 1, now: Instant = .now) -> Instant? {
        guard isActive(now: now), let lastStart else { return nil }
        let end = lastStart + .seconds(intervals / rate)
        return end > now ? end : nil
    }

    mutating func recordStart(now: Instant = .now) { lastStart = now }

    mutating func recordAccepted() {
        rate += Self.increase
        refusedSince = nil
    }

    /// - Parameter floor: the rate, in mails per second, below which this refusal must not push the current rate.
    mutating func recordRefusal(floor: Double = minimumRate, now: Instant = .now) {
        if !isActive(now: now) { self = Self() }
        lastStart = lastStart ?? now
        lastRefusal = now
        refusedSince = refusedSince ?? now
        rate = max(min(floor, rate), rate * (isBlocked ? 0.5 : Self.decreaseFactor))
    }
}
