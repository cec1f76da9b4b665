import CarameloLocking

/// Tells a silent mail server from a slow one. All connections to the server share it.
///
/// A slow mail proves nothing, because the server may scan it for minutes. The server is silent when it says nothing on
/// any connection, not even to a check, for longer than it has lately needed.
final class SMTPSilenceDetector: Sendable {
    private struct State {
        /// Since when an answer is awaited.
        var quietSince = ContinuousClock.now
        /// The longest recent wait that an answer has ended; `nil` before the first answer.
        var slowestReply: (wait: Duration, at: ContinuousClock.Instant)?
        var silentAt: ContinuousClock.Instant?
        var recoveredAt: ContinuousClock.Instant?
        var isSilent = false
    }

    /// The patience with a server that has been quick.
    private let minTimeout: Duration
    private let state = Locked(State())

    /// How long a slow answer counts.
    private static let slowReplyLifetime = Duration.seconds(600)

    init(minTimeout: Duration) { self.minTimeout = minTimeout }

    /// Whether the server was found silent, and has not spoken since.
    var isSilent: Bool { state.withLock { $0.isSilent } }

    /// For how long the server has said nothing.
    func quietTime(now: ContinuousClock.Instant = .now) -> Duration { state.withLock { now - $0.quietSince } }

    /// For how long it may say nothing.
    func timeout(now: ContinuousClock.Instant = .now) -> Duration { state.withLock { timeout($0, now) } }

    private func timeout(_ state: State, _ now: ContinuousClock.Instant) -> Duration {
        guard let slowestReply = state.slowestReply, now - slowestReply.at < Self.slowReplyLifetime else {
            return minTimeout
        }
        return max(minTimeout, slowestReply.wait * 2)
    }

    /// Starts the count anew, because nothing was asked or nobody has listened until now.
    func restart(now: ContinuousClock.Instant = .now) { state.withLock { $0.quietSince = now } }

    /// Notes that the server has said something.
    func recordReply(now: ContinuousClock.Instant = .now) {
        state.withLock { state in
            // An outage looks like a very slow answer. So each one at most doubles the patience.
            let wait = min(now - state.quietSince, timeout(state, now))
            let isSlowest = state.slowestReply.map { wait >= $0.wait || now - $0.at >= Self.slowReplyLifetime } ?? true
            if isSlowest { state.slowestReply = (wait, now) }
            if state.isSilent { state.recoveredAt = now }
            state.isSilent = false
            state.quietSince = now
        }
    }

    /// Decides whether the server is silent. Call it only while mails wait for the server.
    /// - Returns: whether it has become silent just now.
    func detectSilence(now: ContinuousClock.Instant = .now) -> Bool {
        state.withLock { state in
            guard !state.isSilent, now - state.quietSince > timeout(state, now) else { return false }
            state.isSilent = true
            state.silentAt = now
            return true
        }
    }

    /// Whether a mail that the server can't have yet is to be given up. Another replica may send it, so this one must
    /// not.
    func wasSilent(since start: ContinuousClock.Instant) -> Bool {
        state.withLock { state in
            if state.isSilent { return true }
            guard let silentAt = state.silentAt else { return false }
            return silentAt >= start
        }
    }

    /// Whether a connection is dead: the server speaks again after a silence, but not on this one.
    /// - Parameter latest: when the connection last sent or received something.
    func isDead(since lastActivity: ContinuousClock.Instant, now: ContinuousClock.Instant = .now) -> Bool {
        state.withLock { state in
            guard let recoveredAt = state.recoveredAt else { return false }
            return lastActivity < recoveredAt && now - recoveredAt > minTimeout
        }
    }
}
