/// Classifies a permanent refusal (5xx) by its cause.
///
/// The cause is not always the last command. Servers such as Postfix wait for the recipient's address before they
/// refuse the client, the client's name or the sender. Some servers send a permanent code for a temporary problem.
enum RefusalCause {
    /// The server refuses this recipient.
    case recipient
    /// The server refuses the content of this mail.
    case content
    /// The cause is the client, the sender, the server or a limit, so the same mail may be accepted some days later.
    case transient

    /// Subject and detail of an enhanced status code (RFC 3463, and IANA's registry of them).
    typealias Status = (subject: Int, detail: Int)

    /// Phrases that refuse the client, the client's name, the sender or our account. They come from Postfix
    /// (`reply_class` in its smtpd_check.c), Exim, Amazon SES, Exchange, Gmail, SendGrid, Mailgun and others.
    private static let clientRefusalPhrases = [
        "client host rejected", "helo command rejected", "sender address rejected", "relay access denied",
        "sender verify failed", "not verified", "sender identity", "sandbox", "daily limit", "sending limit",
        "daily user sending", "sending quota", "submissionquota", "quota for message", "rate limit",
        "too many messages", "too many recipients", "message limit", "recipient rate", "sendasdenied",
        "send as denied", "not allowed to send", "not authorized to send", "not permitted to send",
        "not allowed as sender", "unauthenticated", "not authenticated", "authentication required",
        "authentication checks", "sender policy framework", "your account", "your domain", "your ip", "your host",
        "your server", "account is not active", "account suspended", "sending is disabled", "sending paused",
        "blacklist", "blocklist", "blocked using", "block list", "poor reputation", "maximum credits",
        "not activated", "outbound spam",
    ]
    /// The names of sender authentication checks. They must match whole words, because they also occur inside names.
    private static let senderCheckWords: Set<Substring> = ["spf", "dkim", "dmarc"]

    /// Classifies a reply by its enhanced status code. The reply's text is used only if that code is vague or missing.
    /// - Parameters:
    ///   - code: the reply's code.
    ///   - text: the reply.
    ///   - atRecipient: `true` for a reply to RCPT, and `false` for a reply to DATA or to the content.
    init(code: Int, text: String, atRecipient: Bool) {
        let fallback = atRecipient ? Self.recipient : .content
        let status = Self.status(text)
        let words = Self.words(text)
        if let status, let cause = Self.cause(precise: status, fallback) {
            self = cause
        } else if let cause = Self.cause(words: words) {
            self = cause
        } else if let status {
            self = Self.cause(vague: status, fallback)
        } else {
            self = Self.cause(code: code, words, fallback)
        }
    }

    private static func cause(precise status: Status, _ fallback: Self) -> Self? {
        switch status {
        // No such mailbox or domain; a mailbox that has moved, or is disabled or closed.
        case (1, 1...3), (1, 6), (1, 10), (2, 1), (6, 7), (7, 13): .recipient
        // The sender's address; Exchange's daily limit; a full mailbox.
        case (1, 7), (1, 8), (1, 90), (2, 2): .transient
        // The mail is too large.
        case (2, 3), (3, 4): .content
        // The sender fails SPF, DKIM or the like (RFC 7372, RFC 7505). Exchange's higher numbers are about the
        // sender's rights and reputation.
        case (7, 20...): .transient
        // A policy applies before the server has seen the content, for example a ban on relaying.
        case (7, _) where fallback == .recipient: .transient
        default: nil
        }
    }

    private static func cause(words: String) -> Self? {
        if words.contains("recipient address rejected") { return .recipient }
        if clientRefusalPhrases.contains(where: { words.contains($0) }) { return .transient }
        return words.split { !$0.isLetter }.contains(where: senderCheckWords.contains) ? .transient : nil
    }

    private static func cause(vague status: Status, _ fallback: Self) -> Self {
        switch status {
        // Problems of the mail system, the network, a limit or the protocol. A refused client name is a protocol error.
        case (3, _), (4, 1...3), (4, 5), (4, 7), (5, _): .transient
        // A bad address, a missing route, or a routing loop.
        case (1, _), (4, _): .recipient
        case (6, _): .content
        default: fallback
        }
    }

    /// Classifies a reply that has no enhanced status code (RFC 5321, section 4.2.3; RFC 7504).
    private static func cause(code: Int, _ words: String, _ fallback: Self) -> Self {
        switch code {
        // A full mailbox.
        case 552: .transient
        case _ where fallback == .content: .content
        case 550 where words.contains("relay"): .transient
        case 550, 551, 553, 556: .recipient
        default: .transient
        }
    }

    /// Returns a reply in lower case and without e-mail addresses, which could match any phrase by accident.
    static func words(_ text: String) -> String {
        text.lowercased().split(separator: " ").filter { !$0.contains("@") }.joined(separator: " ")
    }

    /// Parses the enhanced status code of a reply such as `550 5.1.1 …`; `nil` if the reply has none.
    static func status(_ text: String) -> Status? {
        let parts = text.dropFirst(4).prefix { $0 != " " }.split(separator: ".", omittingEmptySubsequences: false)
        guard parts.count == 3, parts[0] == text.prefix(1), let subject = Int(parts[1]), let detail = Int(parts[2])
        else {
            return nil
        }
        return (subject, detail)
    }
}
