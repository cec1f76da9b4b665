/// Spaces the logins after the server has refused a login, because relays ban clients that fail often.
struct LoginBackoff {
    private struct Refusal {
        let error: SMTPUnavailable
        /// The access token that was refused, if any.
        let token: String?
        var delay: Duration
        var nextAttempt: ContinuousClock.Instant
    }

    private static let delays = Duration.seconds(4)...Duration.seconds(300)

    private var refusal: Refusal?
    /// The number of sessions that are logged in. While there are any, a refusal only means that the server limits them.
    var sessions = 0

    /// Call this before a login. It admits one attempt after each delay, and any attempt with a new token.
    /// - Returns: the last refusal if the login must not be tried yet.
    mutating func admit(token: String?, at now: ContinuousClock.Instant = .now) -> SMTPUnavailable? {
        if refusal?.token != token { refusal = nil }
        guard var last = refusal else { return nil }
        if now < last.nextAttempt { return last.error }
        last.delay = min(last.delay * 2, Self.delays.upperBound)
        last.nextAttempt = now + last.delay
        refusal = last
        return nil
    }

    mutating func recordRefusal(_ error: SMTPUnavailable, token: String?, at now: ContinuousClock.Instant = .now) {
        if sessions > 0 { return }
        let delay = refusal?.delay ?? Self.delays.lowerBound
        refusal = Refusal(error: error, token: token, delay: delay, nextAttempt: now + delay)
    }

    mutating func recordSuccess() { refusal = nil }
}
