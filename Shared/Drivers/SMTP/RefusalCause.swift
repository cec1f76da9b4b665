/// Classifies a refusal with a permanent code (5xx) by its stage and its status code.
///
/// Providers also use permanent codes for temporary blocks and limits, and report faults of the sender only at later
/// stages. A refusal is therefore final only if it clearly names the recipient, or the mail's size or format.
enum RefusalCause {
    case recipient
    case content
    /// The same mail may be accepted later.
    case transient

    /// Subject and detail of an enhanced status code (RFC 3463, and IANA's registry of them).
    typealias Status = (subject: Int, detail: Int)

    /// How Exim, Postfix, Exchange and others refuse a recipient without a precise status code.
    private static let recipientPhrases = [
        "recipient address rejected", "unrouteable address", "unknown user", "user unknown", "no such user",
    ]

    init(_ reply: String, at stage: SMTPDialogue.Stage) {
        self =
            switch (stage, Self.status(reply) ?? (0, 0)) {
            // No such mailbox or domain, or an address that the server cannot transmit.
            case (_, (1, 1...3)), (_, (1, 6)), (_, (1, 10)), (_, (6, 7)): .recipient
            // A disabled mailbox. After the content, providers use this code for the sender's own mailbox.
            case (.recipient, (2, 1)): .recipient
            // The size or the format.
            case (_, (2, 3)), (_, (3, 4)), (.content, (6, _)): .content
            // A full mailbox, or a policy.
            case (_, (2, _)), (_, (7, _)): .transient
            case (.recipient, _) where Self.namesRecipient(reply): .recipient
            default: .transient
            }
    }

    /// Servers use the same phrases when they cannot verify the sender, and when they apply a policy or a limit.
    private static func namesRecipient(_ reply: String) -> Bool {
        let words = words(reply)
        if isPolicy(reply) || words.contains("sender") || words.contains("limit") { return false }
        return recipientPhrases.contains { words.contains($0) }
    }

    /// Whether a refusal names a policy of the server. Exim denies relaying without a status code.
    static func isPolicy(_ reply: String) -> Bool {
        status(reply).map { $0.subject == 7 } ?? words(reply).contains("relay")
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
