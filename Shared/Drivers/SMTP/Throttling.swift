/// Recognizes the temporary refusals (4xx) by which a server asks its client to slow down.
///
/// No status code has that meaning, so the reply's text decides. An unrecognized reply defers only its own mail.
enum Throttling {
    /// Exchange's code for too many concurrent mails. Other servers use this code only at login (RFC 4954, section 6).
    private static let exchangeCode = 432
    /// Phrases from the throttling replies of Amazon SES, Exchange, Gmail, Postfix and Sendmail, and common variants.
    private static let clientLimitPhrases = [
        "throttl", "rate limit", "ratelimit", "rate exceeded", "submission rate", "too much mail", "concurren",
        "too many connections", "too fast", "slow down",
    ]
    /// Phrases for limits that concern one recipient or last for hours. Slowing down does not help with such limits.
    private static let otherLimitPhrases = ["recipient", "mailbox", "greylist", "graylist", "daily", "quota"]

    /// Whether a reply asks the client to slow down.
    /// - Parameter text: a 4xx reply to MAIL, RCPT, DATA or the mail's content.
    static func isRequested(code: Int, text: String) -> Bool {
        // An e-mail address could match any phrase by accident.
        let words = text.lowercased().split(separator: " ").filter { !$0.contains("@") }.joined(separator: " ")
        if EnhancedStatus(of: text)?.namesRecipient == true { return false }
        if otherLimitPhrases.contains(where: { words.contains($0) }) { return false }
        return code == exchangeCode || clientLimitPhrases.contains { words.contains($0) }
    }
}
