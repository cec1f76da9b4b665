/// The subject and the detail of a reply's enhanced status code (RFC 3463, and IANA's registry of them).
package struct EnhancedStatus: Sendable {
    /// Among others, 1 is addressing, 2 the mailbox, 3 the mail system, 6 the content and 7 a policy.
    package let subject: Int
    package let detail: Int

    /// Parses a reply such as `550 5.1.1 …`; `nil` if the reply has no such code.
    package init?(of reply: String) {
        let parts = reply.dropFirst(4).prefix { $0 != " " }.split(separator: ".", omittingEmptySubsequences: false)
        guard parts.count == 3, parts[0] == reply.prefix(1), let subject = Int(parts[1]), let detail = Int(parts[2])
        else { return nil }
        (self.subject, self.detail) = (subject, detail)
    }

    /// Whether the status is about the recipient's address or mailbox.
    package var namesRecipient: Bool { subject == 1 || subject == 2 }
}
