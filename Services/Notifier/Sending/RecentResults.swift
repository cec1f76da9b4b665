import CarameloSMTP

/// Decides when a refused mail is given up: only while the server accepts most other recipients at once, and nothing
/// suggests a limit.
///
/// A mistyped address, a blocked sender and a rate limit can all get the same reply, so its wording is no evidence.
struct RecentResults {
    private struct Result {
        /// The hash of the address, so that many mails to one recipient count once.
        let recipient: Int
        let isAcceptedAtOnce: Bool
        let start: ContinuousClock.Instant
    }

    /// The number of retries before the decision. They give a block the time to show itself in other mails.
    static let minRetries = 3
    private static let capacity = 100

    /// The latest result for each of the latest recipients, oldest first.
    private var results: [Result] = []
    private var acceptedRecipients = Recent<Int, Bool>()
    /// For the codes of a reply, when the server last accepted a mail that had received those codes before.
    private var recoveries = Recent<String, ContinuousClock.Instant>(capacity: capacity)

    mutating func record(_ attempt: MailAttempts.Attempt, isAccepted: Bool, now: ContinuousClock.Instant) {
        results.removeAll { $0.recipient == attempt.recipient }
        if results.count == Self.capacity { results.removeFirst() }
        let isAcceptedAtOnce = isAccepted && attempt.earlierReply == nil
        results.append(Result(recipient: attempt.recipient, isAcceptedAtOnce: isAcceptedAtOnce, start: attempt.start))
        guard isAccepted else { return }
        acceptedRecipients[attempt.recipient] = true
        if let reply = attempt.earlierReply { recoveries[Self.codes(of: reply)] = now }
    }

    /// Whether the refusal of an attempt, which has been recorded, is final.
    func isFinal(_ refusal: SMTPRefusal, of attempt: MailAttempts.Attempt, afterRetries retries: Int) -> Bool {
        guard retries >= Self.minRetries else { return false }
        if case .recipient(let reply) = refusal, suggestsLimit(reply, attempt) { return false }
        // Earlier results do not count, because a block may have begun just before the mail's first attempt.
        let relevant = results.filter { $0.start >= attempt.firstAttempt }
        return 2 * relevant.count(where: \.isAcceptedAtOnce) > relevant.count
    }

    /// Whether the same refusal has proved temporary for another mail while this mail was waiting, or the server has
    /// accepted this recipient before and does not claim that the address is wrong.
    private func suggestsLimit(_ reply: String, _ attempt: MailAttempts.Attempt) -> Bool {
        if let recovery = recoveries[Self.codes(of: reply)], recovery >= attempt.firstAttempt { return true }
        return acceptedRecipients[attempt.recipient] == true && EnhancedStatus(of: reply)?.subject != 1
    }

    private static func codes(of reply: String) -> String {
        String(reply.prefix(3)) + (EnhancedStatus(of: reply).map { " \($0.subject).\($0.detail)" } ?? "")
    }
}
