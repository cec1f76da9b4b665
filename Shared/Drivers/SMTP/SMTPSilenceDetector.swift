import CarameloLocking

/// Distinguishes an unresponsive mail server from a slow server. All connections to the server share one detector.
///
/// One slow mail does not indicate an outage, because the server may scan a mail for minutes. The server counts as
/// *silent* when no connection, including the connection of a check, receives a reply within the timeout. The timeout
/// adapts to the server's recent response times.
final class SMTPSilenceDetector: Sendable {
    private struct State {
        /// The time of the last reply on any connection, or of the last restart of the timer.
        var quietSince = ContinuousClock.now
        /// The longest recent wait for a reply, and when that reply arrived; `nil` before the first reply.
        var slowestReply: (wait: Duration, at: ContinuousClock.Instant)?
        /// When the server was last declared silent.
        var silentAt: ContinuousClock.Instant?
        /// When the server last replied after it had been declared silent.
        var recoveredAt: ContinuousClock.Instant?
        var isSilent = false
    }

    /// The timeout for a server whose recent replies were fast.
    private let minTimeout: Duration
    private let state = Locked(State())

    /// How long a slow reply keeps the timeout raised.
    private static let slowReplyLifetime = Duration.seconds(600)

    init(minTimeout: Duration) { self.minTimeout = minTimeout }

    /// Whether the server has been declared silent and has not replied since.
    var isSilent: Bool { state.withLock { $0.isSilent } }

    /// The time since the last reply or restart.
    func quietTime(now: ContinuousClock.Instant = .now) -> Duration { state.withLock { now - $0.quietSince } }

    /// The quiet time after which the server counts as silent. It is twice the slowest recent response time, but never
    /// less than `minTimeout`.
    func timeout(now: ContinuousClock.Instant = .now) -> Duration { state.withLock { timeout($0, now) } }

    private func timeout(_ state: State, _ now: ContinuousClock.Instant) -> Duration {
        guard let slowestReply = state.slowestReply, now - slowestReply.at < Self.slowReplyLifetime else {
            return minTimeout
        }
        return max(minTimeout, slowestReply.wait * 2)
    }

    /// Restarts the timer after a period in which no reply was expected, or in which this process was frozen.
    func restart(now: ContinuousClock.Instant = .now) { state.withLock { $0.quietSince = now } }

    /// Records a reply on any connection, which ends a silence.
    func recordReply(now: ContinuousClock.Instant = .now) {
        state.withLock { state in
            // An outage looks like a very slow reply. Cap the wait, so that each outage at most doubles the timeout.
            let wait = min(now - state.quietSince, timeout(state, now))
            let isSlowest = state.slowestReply.map { wait >= $0.wait || now - $0.at >= Self.slowReplyLifetime } ?? true
            if isSlowest { state.slowestReply = (wait, now) }
            if state.isSilent { state.recoveredAt = now }
            state.isSilent = false
            state.quietSince = now
        }
    }

    /// Declares the server silent if the timeout has expired. Call it only while mails wait for the server.
    /// - Returns: `true` only for the call that declares the silence.
    func detectSilence(now: ContinuousClock.Instant = .now) -> Bool {
        state.withLock { state in
            guard !state.isSilent, now - state.quietSince > timeout(state, now) else { return false }
            state.isSilent = true
            state.silentAt = now
            return true
        }
    }

    /// Whether the server has been silent at any time since `start`. If so, a mail that is not yet fully transmitted
    /// must be abandoned, because another replica may send it.
    func wasSilent(since start: ContinuousClock.Instant) -> Bool {
        state.withLock { state in
            if state.isSilent { return true }
            guard let silentAt = state.silentAt else { return false }
            return silentAt >= start
        }
    }

    /// Whether a connection is dead. That is the case if the server has recovered from a silence, and this connection
    /// has stayed quiet for longer than the minimum timeout since then.
    /// - Parameter lastActivity: when the connection last sent or received data.
    func isDead(since lastActivity: ContinuousClock.Instant, now: ContinuousClock.Instant = .now) -> Bool {
        state.withLock { state in
            guard let recoveredAt = state.recoveredAt else { return false }
            return lastActivity < recoveredAt && now - recoveredAt > minTimeout
        }
    }
}
