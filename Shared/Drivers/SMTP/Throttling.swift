/// Recognizes the temporary refusals (4xx) by which a server asks its client to send less.
///
/// No status code has that meaning, so the reply's words decide. A reply that is not recognized defers only its mail.
enum Throttling {
    /// Exchange's reply to too many concurrent mails. The code's other use is at the login (RFC 4954, section 6).
    private static let exchangeCode = 432
    /// From the replies of Amazon SES, Exchange, Gmail, Postfix and Sendmail, and common variants.
    private static let clientLimitPhrases = [
        "throttl", "rate limit", "ratelimit", "rate exceeded", "submission rate", "too much mail", "concurren",
        "too many connections", "too fast", "slow down",
    ]
    /// Sending less does not help with these: they concern one recipient, or last for hours.
    private static let otherLimitPhrases = ["recipient", "mailbox", "greylist", "graylist", "daily", "quota"]

    /// - Parameter text: a reply with a code 4xx, to MAIL, RCPT, DATA or the mail's contents.
    static func isRequested(code: Int, text: String) -> Bool {
        let words = RefusalCause.words(text)
        if FailureScope(deferral: text) == .mailbox || otherLimitPhrases.contains(where: { words.contains($0) }) {
            return false
        }
        return code == exchangeCode || clientLimitPhrases.contains { words.contains($0) }
    }
}
