/// Whom the failure of a mail probably affects, according to the codes of the server's reply.
package enum FailureScope: Sendable, CaseIterable {
    /// Only this recipient, such as an unknown address or a full mailbox.
    case mailbox
    /// The codes don't tell.
    case unknown
    /// All recipients.
    case server

    /// The scope of ``SMTPResult/putOff(_:)``.
    package init(deferral reply: String) {
        // RFC 3463: addressing and mailbox; mail system and policy. Without such a code, RFC 5321's local error.
        switch RefusalCause.status(reply)?.subject {
        case 1, 2: self = .mailbox
        case 3, 7: self = .server
        case nil where reply.hasPrefix("451"): self = .server
        default: self = .unknown
        }
    }
}
