/// Decides when a refused mail is given up: only while the server is not refusing most other recipients too.
///
/// A mistyped address, a blocked sender and a rate limit can all get the same reply, so its wording is no evidence.
struct RecentResults {
    private struct Result {
        /// The hash of the address, so that many mails to one recipient count once.
        let recipient: Int
        let isAccepted: Bool
        let start: ContinuousClock.Instant
    }

    /// The number of retries before the decision. They give a block the time to show itself in other mails.
    static let minRetries = 3
    private static let capacity = 100

    /// The latest result for each of the latest recipients, oldest first.
    private var results: [Result] = []

    /// - Parameter start: when the attempt began.
    mutating func record(_ recipient: Int, isAccepted: Bool, start: ContinuousClock.Instant) {
        results.removeAll { $0.recipient == recipient }
        if results.count == Self.capacity { results.removeFirst() }
        results.append(Result(recipient: recipient, isAccepted: isAccepted, start: start))
    }

    /// Whether a refusal, which has been recorded, is final.
    /// - Parameter firstAttempt: when the mail was first tried. Earlier results do not count, because a block may have
    ///   begun just before that attempt.
    func isRefusalFinal(afterRetries retries: Int, firstAttempt: ContinuousClock.Instant) -> Bool {
        let relevant = results.filter { $0.start >= firstAttempt }
        return retries >= Self.minRetries && 2 * relevant.count(where: \.isAccepted) > relevant.count
    }
}
