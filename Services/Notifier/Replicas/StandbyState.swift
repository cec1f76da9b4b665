import CarameloContract
import CarameloRuntime

/// Whether a replica without a mail server may take mails, which it would only log.
enum StandbyState: Equatable {
    typealias Instant = ContinuousClock.Instant

    /// The replica has started, and does not know all other replicas yet.
    case undecided(since: Instant)
    /// No replica is known to have a mail server.
    case logging
    case besideSender
    /// The last replica with a mail server has ended, and may be restarting.
    case awaitingSender(since: Instant)

    private static let maxWait = Duration.seconds(ServiceHealth.Usage.standbySeconds)

    /// Why the replica takes no mails; nil if it takes mails.
    var reason: String? {
        switch self {
        case .logging: nil
        case .undecided: "SMTP_URL is not set, and another replica may have a mail server"
        case .besideSender, .awaitingSender: "SMTP_URL is not set, but another replica has a mail server"
        }
    }

    /// Whether the replica has seen a replica with a mail server, and leaves the mails to that replica.
    var knowsSender: Bool {
        switch self {
        case .besideSender, .awaitingSender: true
        case .undecided, .logging: false
        }
    }

    /// The state after a query of the other replicas.
    /// - Parameter peers: nil if the broker could not be asked.
    func next(after peers: PeerReplies?, now: Instant) -> StandbyState {
        let replies = peers?.replies ?? []
        if replies.contains(where: { $0.hasMailServer == true }) { return .besideSender }
        let isSenderAbsent = peers?.isConclusive == true
        switch self {
        case .logging: return self
        case .undecided(let since):
            let isSenderAwaited = replies.contains { $0.dependencies.first?.usage?.isOnStandby == true }
            return isSenderAbsent && !isSenderAwaited || now - since >= Self.maxWait ? .logging : self
        case .besideSender: return isSenderAbsent ? .awaitingSender(since: now) : self
        case .awaitingSender(let since):
            // The sender cannot return while the broker is unavailable.
            if peers == nil { return .awaitingSender(since: now) }
            return isSenderAbsent && now - since >= Self.maxWait ? .logging : self
        }
    }
}

extension PeerReplies {
    /// Whether every other replica has told whether it has a mail server.
    var isConclusive: Bool { isComplete && replies.allSatisfy { $0.hasMailServer != nil } }
}
