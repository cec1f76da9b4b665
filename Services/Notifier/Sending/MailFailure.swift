import CarameloSMTP

/// An attempt that has not delivered its mail.
struct MailFailure {
    /// What the failure suggests about other mails.
    enum Kind: Hashable {
        /// An unknown address or a full mailbox.
        case mailbox
        /// The reply does not tell whether other mails are affected.
        case unclear
        case server
        case lostConnection
        case throttled(affectsAll: Bool)

        /// Classifies the reply with which the server has deferred a mail.
        init(deferral reply: String) {
            let status = EnhancedStatus(of: reply)
            switch status?.subject {
            // A permanent code may be about this mail or the sender, unless it names a full mailbox.
            case _ where reply.hasPrefix("5"): self = status?.subject == 2 && status?.detail == 2 ? .mailbox : .unclear
            case 1, 2: self = .mailbox
            case 3, 7: self = .server
            // A local error of the server (RFC 5321).
            case nil where reply.hasPrefix("451"): self = .server
            default: self = .unclear
            }
        }

        /// The number of recipients that must fail in this way before the server counts as failing.
        var threshold: Int {
            switch self {
            case .server, .lostConnection, .throttled(affectsAll: true): 1
            case .unclear: 3
            case .mailbox, .throttled(affectsAll: false): 10
            }
        }
    }

    let kind: Kind
    /// The hash of the address.
    let recipient: Int
    let reason: String
    /// When the mail was first tried.
    let firstAttempt: ContinuousClock.Instant
    /// Whether a wrong address would explain the failure.
    var suspectsAddress = false
}
