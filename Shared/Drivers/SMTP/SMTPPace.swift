/// How many mails a second may begin while the server throttles.
///
/// The server does not state its limit, and other replicas share it. So the rate adapts as TCP's window does: each
/// throttled mail lowers it by a fraction, and each accepted mail raises it by a constant. That follows a limit on
/// concurrent mails as well as a limit on mails a second, and gives each replica about the same share.
struct SMTPPace {
    typealias Instant = ContinuousClock.Instant

    /// Mails a second.
    private var rate = initialRate
    private var nextStart: Instant?
    /// The server's latest throttling reply.
    private var throttle: (reply: String, at: Instant)?

    /// High, because the rate falls much faster than it rises.
    private static let initialRate = 100.0
    /// Its interval is shorter than a silence that counts as an outage: see ``SMTPSilence``.
    private static let minimumRate = 0.5
    private static let decreaseFactor = 0.9
    private static let increase = 0.5
    /// How long mails are paced after a throttling reply.
    private static let memory = Duration.seconds(60)

    /// The reply because of which mails are paced; `nil` if they are not.
    func cause(now: Instant = .now) -> String? { throttle.flatMap { now - $0.at < Self.memory ? $0.reply : nil } }

    /// The time before which no mail may begin; `nil` if a mail may begin now.
    func pauseEnd(now: Instant = .now) -> Instant? { nextStart.flatMap { $0 > now ? $0 : nil } }

    mutating func noteStart(now: Instant = .now) {
        if cause(now: now) != nil { nextStart = now + .seconds(1 / rate) }
    }

    mutating func note(_ result: SMTPResult, now: Instant = .now) {
        if cause(now: now) == nil { rate = Self.initialRate }
        if result == .sent { rate += Self.increase }
        guard case .throttled(let reply) = result else { return }
        throttle = (reply, now)
        rate = max(Self.minimumRate, rate * Self.decreaseFactor)
        noteStart(now: now)
    }
}
