/// What a permanent refusal (5xx) is about.
///
/// That is not always the last command. Servers such as Postfix wait for the recipient's address before they refuse the
/// client, its name or the sender. Some send a permanent code for a temporary problem.
enum RefusedSubject {
    /// This recipient.
    case recipient
    /// This mail.
    case content
    /// The client, the sender, the server, or a limit: the same mail may be taken some days later.
    case passing

    /// Subject and detail of an enhanced status code (RFC 3463, and IANA's registry of them).
    typealias Status = (subject: Int, detail: Int)

    /// Texts that refuse the client, its name, the sender or our account. They come from Postfix (`reply_class` in its
    /// smtpd_check.c), Exim, Amazon SES, Exchange, Gmail, SendGrid, Mailgun and others.
    private static let refusalsOfUs = [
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
    /// The same for words that are so short that names contain them.
    private static let checksOfUs: Set<Substring> = ["spf", "dkim", "dmarc"]

    /// A precise status code decides. The reply's words count only where its code is vague or missing.
    /// - Parameters:
    ///   - code: the reply's code.
    ///   - text: the reply.
    ///   - atRecipient: whether it is the reply to RCPT, and not to the mail.
    init(code: Int, text: String, atRecipient: Bool) {
        let standard = atRecipient ? Self.recipient : .content
        let status = Self.status(text)
        let words = Self.words(text)
        if let status, let subject = Self.subject(precise: status, standard) {
            self = subject
        } else if let subject = Self.subject(words: words) {
            self = subject
        } else if let status {
            self = Self.subject(vague: status, standard)
        } else {
            self = Self.subject(code: code, words, standard)
        }
    }

    private static func subject(precise status: Status, _ standard: Self) -> Self? {
        switch status {
        // No such mailbox or domain; a mailbox that has moved, or is disabled or closed.
        case (1, 1...3), (1, 6), (1, 10), (2, 1), (6, 7), (7, 13): .recipient
        // The sender's address; Exchange's daily limit; a full mailbox.
        case (1, 7), (1, 8), (1, 90), (2, 2): .passing
        // Too large.
        case (2, 3), (3, 4): .content
        // The sender fails SPF, DKIM or the like (RFC 7372, RFC 7505). Exchange's higher numbers are about the
        // sender's rights and reputation.
        case (7, 20...): .passing
        // A policy that refuses before it has seen the mail, as when we may not relay.
        case (7, _) where standard == .recipient: .passing
        default: nil
        }
    }

    private static func subject(words: String) -> Self? {
        if words.contains("recipient address rejected") { return .recipient }
        if refusalsOfUs.contains(where: { words.contains($0) }) { return .passing }
        return words.split { !$0.isLetter }.contains(where: checksOfUs.contains) ? .passing : nil
    }

    private static func subject(vague status: Status, _ standard: Self) -> Self {
        switch status {
        // The server itself; networks and limits; the protocol, to which the client's name belongs.
        case (3, _), (4, 1...3), (4, 5), (4, 7), (5, _): .passing
        // An address, no route, or a loop.
        case (1, _), (4, _): .recipient
        case (6, _): .content
        default: standard
        }
    }

    /// By the code alone (RFC 5321, section 4.2.3; RFC 7504).
    private static func subject(code: Int, _ words: String, _ standard: Self) -> Self {
        switch code {
        // A full mailbox.
        case 552: .passing
        case _ where standard == .content: .content
        case 550 where words.contains("relay"): .passing
        case 550, 551, 553, 556: .recipient
        default: .passing
        }
    }

    /// A reply in lower case and without quoted addresses, which may contain any word.
    static func words(_ text: String) -> String {
        text.lowercased().split(separator: " ").filter { !$0.contains("@") }.joined(separator: " ")
    }

    /// That of `550 5.1.1 …`.
    static func status(_ text: String) -> Status? {
        let parts = text.dropFirst(4).prefix { $0 != " " }.split(separator: ".", omittingEmptySubsequences: false)
        guard parts.count == 3, parts[0] == text.prefix(1), let subject = Int(parts[1]), let detail = Int(parts[2])
        else {
            return nil
        }
        return (subject, detail)
    }
}
