import CarameloLocking

/// Tells a silent mail server from a slow one. All connections to the server share it.
///
/// A slow mail proves nothing, because the server may scan it for minutes. The server is silent when it says nothing on
/// any connection, not even to a check, for longer than it has lately needed.
final class SMTPSilence: Sendable {
    private struct State {
        /// Since when an answer is awaited.
        var quietSince = ContinuousClock.now
        /// The longest recent wait that an answer has ended; `nil` before the first answer.
        var longest: (wait: Duration, at: ContinuousClock.Instant)?
        var silentAt: ContinuousClock.Instant?
        var recoveredAt: ContinuousClock.Instant?
        var isSilent = false
    }

    /// The patience with a server that has been quick.
    private let least: Duration
    private let state = Locked(State())

    /// How long a slow answer counts.
    private static let memory = Duration.seconds(600)

    init(least: Duration) { self.least = least }

    /// Whether the server was found silent, and has not spoken since.
    var isSilent: Bool { state.withLock { $0.isSilent } }

    /// For how long the server has said nothing.
    func length(now: ContinuousClock.Instant = .now) -> Duration { state.withLock { now - $0.quietSince } }

    /// For how long it may say nothing.
    func patience(now: ContinuousClock.Instant = .now) -> Duration { state.withLock { patience($0, now) } }

    private func patience(_ state: State, _ now: ContinuousClock.Instant) -> Duration {
        guard let longest = state.longest, now - longest.at < Self.memory else { return least }
        return max(least, longest.wait * 2)
    }

    /// Starts the count anew, because nothing was asked or nobody has listened until now.
    func restart(now: ContinuousClock.Instant = .now) { state.withLock { $0.quietSince = now } }

    /// Notes that the server has said something.
    func hear(now: ContinuousClock.Instant = .now) {
        state.withLock { state in
            // An outage looks like a very slow answer. So each one at most doubles the patience.
            let wait = min(now - state.quietSince, patience(state, now))
            if state.longest.map({ wait >= $0.wait || now - $0.at >= Self.memory }) ?? true {
                state.longest = (wait, now)
            }
            if state.isSilent { state.recoveredAt = now }
            state.isSilent = false
            state.quietSince = now
        }
    }

    /// Decides whether the server is silent. Call it only while mails wait for the server.
    /// - Returns: whether it has become silent just now.
    func judge(now: ContinuousClock.Instant = .now) -> Bool {
        state.withLock { state in
            guard !state.isSilent, now - state.quietSince > patience(state, now) else { return false }
            state.isSilent = true
            state.silentAt = now
            return true
        }
    }

    /// Whether a mail that the server can't have yet is to be given up. Another replica may send it, so this one must
    /// not.
    func hasFallen(since begin: ContinuousClock.Instant) -> Bool {
        state.withLock { $0.isSilent || $0.silentAt.map { $0 >= begin } ?? false }
    }

    /// Whether a connection is dead: the server speaks again after a silence, but not on this one.
    /// - Parameter latest: when the connection last sent or received something.
    func isDead(since latest: ContinuousClock.Instant, now: ContinuousClock.Instant = .now) -> Bool {
        state.withLock { state in state.recoveredAt.map { latest < $0 && now - $0 > least } ?? false }
    }
}
