import CarameloSMTP

@testable import CarameloNotifier

/// A replica's attempts on a simulated clock, which counts seconds.
final class SimulatedReplica {
    private let start = ContinuousClock.now
    var attempts: MailAttempts

    init() { attempts = MailAttempts(now: start) }

    func time(_ second: Int) -> ContinuousClock.Instant { start + .seconds(second) }

    /// Records an attempt that ends at once.
    @discardableResult
    func attempt(_ address: String, _ result: SMTPResult, at second: Int, waited: Int = 0, earlierReply: String? = nil)
        -> MailAttempts.Attempt
    {
        let attempt = MailAttempts.Attempt(
            to: address, waited: .seconds(waited), earlierReply: earlierReply, now: time(second))
        attempts.begin(attempt)
        attempts.end(attempt, with: .success(result), now: time(second))
        return attempt
    }

    func isFailing(at second: Int) -> Bool { attempts.outage(now: time(second)) != nil }
}
