/// How many mails a second may begin while the server throttles.
///
/// The server does not state its limit, and other replicas share it. So the rate adapts as TCP's window does: each
/// throttled mail lowers it by a fraction, and each accepted mail raises it by a constant. That follows a limit on
/// concurrent mails as well as a limit on mails a second, and gives each replica about the same share.
struct SMTPPace {
    typealias Instant = ContinuousClock.Instant

    /// Mails a second.
    private var rate = initialRate
    private var lastStart: Instant?
    private var lastRefusal: Instant?
    /// The first refusal since the server last accepted a mail.
    private var refusedSince: Instant?

    /// High, because the rate falls much faster than it rises.
    private static let initialRate = 100.0
    /// Its interval is shorter than a silence that counts as an outage: see ``SMTPSilenceDetector``.
    static let minimumRate = 0.5
    private static let decreaseFactor = 0.9
    private static let increase = 0.5
    /// How long mails are paced after a throttling reply.
    static let activeDuration = Duration.seconds(60)
    /// Refusals that last longer are not caused by a limit per second.
    private static let blockedAfter = Duration.milliseconds(1_500)

    /// Whether mails are paced.
    func isActive(now: Instant = .now) -> Bool { lastRefusal.map { now - $0 < Self.activeDuration } ?? false }

    /// Whether the server keeps refusing, as at a limit per minute. Each refusal then halves the rate.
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

    /// - Parameter floor: this refusal does not lower the rate below so many mails a second.
    mutating func recordRefusal(floor: Double = minimumRate, now: Instant = .now) {
        if !isActive(now: now) { self = Self() }
        lastStart = lastStart ?? now
        lastRefusal = now
        refusedSince = refusedSince ?? now
        rate = max(min(floor, rate), rate * (isBlocked ? 0.5 : Self.decreaseFactor))
    }
}
