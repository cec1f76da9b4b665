/// Which recipients a mail's failure probably affects, according to the codes in the server's reply.
package enum FailureScope: Sendable, CaseIterable {
    /// Only this recipient, such as an unknown address or a full mailbox.
    case mailbox
    /// The codes do not identify a scope.
    case unknown
    /// All recipients.
    case server

    /// Infers the scope from the reply with which the server has deferred a mail.
    package init(deferral reply: String) {
        // The subjects of RFC 3463 are 1 (addressing), 2 (mailbox), 3 (mail system) and 7 (policy). The reply code 451
        // is a local error of the server (RFC 5321).
        switch RefusalCause.status(reply)?.subject {
        // A permanent code may be about this mail, its recipient or the sender, unless it names a full mailbox.
        case _ where reply.hasPrefix("5"): self = RefusalCause.status(reply) ?? (0, 0) == (2, 2) ? .mailbox : .unknown
        case 1, 2: self = .mailbox
        case 3, 7: self = .server
        case nil where reply.hasPrefix("451"): self = .server
        default: self = .unknown
        }
    }
}
