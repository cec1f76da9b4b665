import CarameloContract
import CarameloSMTP

/// A replica's attempts to send mails, and what they show about the mail server.
struct MailAttempts {
    typealias Instant = ContinuousClock.Instant

    struct Attempt: Equatable {
        /// The hash of the address, which differs between processes. No address is kept.
        let recipient: Int
        let start: Instant
        let firstAttempt: Instant
        /// The reply with which the server has refused or deferred this mail before.
        let earlierReply: String?

        /// - Parameter waited: the time that the mail has spent in retry queues.
        init(to address: String, waited: Duration = .zero, earlierReply: String? = nil, now: Instant) {
            (recipient, start, firstAttempt) = (address.lowercased().hashValue, now, now - waited)
            self.earlierReply = earlierReply
        }
    }

    private let creation: Instant
    private var inProgress: [Attempt] = []
    private var progress = MailProgress.sending
    private var results = RecentResults()
    private(set) var lastSuccess: Instant?
    /// When the server last accepted a mail that had been refused or deferred before.
    private(set) var lastRecovery: Instant?

    init(now: Instant) { creation = now }

    mutating func begin(_ attempt: Attempt) { inProgress.append(attempt) }

    mutating func end(_ attempt: Attempt, with result: Result<SMTPResult, SMTPUnavailable>, now: Instant) {
        if let index = inProgress.firstIndex(of: attempt) { inProgress.remove(at: index) }
        func refuse(_ kind: MailFailure.Kind, _ reply: String, suspectsAddress: Bool = false) {
            results.record(attempt, isAccepted: false, now: now)
            // A new process does not know whether the server has accepted other mails since the first attempt.
            let isInherited = kind == .unclear && attempt.firstAttempt < creation
            fail(
                isInherited ? .mailbox : kind, "every mail fails: \(reply)", since: attempt.firstAttempt,
                suspectsAddress: suspectsAddress)
        }
        func fail(_ kind: MailFailure.Kind, _ reason: String, since start: Instant, suspectsAddress: Bool = false) {
            // If another mail has succeeded in the meantime, the failure is specific to this mail.
            if let lastSuccess, start < lastSuccess { return }
            let failure = MailFailure(
                kind: kind, recipient: attempt.recipient, reason: reason.withMaskedAddresses, firstAttempt: start,
                suspectsAddress: suspectsAddress)
            progress = progress.after(failure, now: now)
        }
        switch result {
        case .success(.sent):
            results.record(attempt, isAccepted: true, now: now)
            if attempt.earlierReply != nil { lastRecovery = now }
            (lastSuccess, progress) = (now, .sending)
        case .success(.refused(.recipient(let reply))):
            let status = EnhancedStatus(of: reply)
            // Subject 7 names a policy of the server.
            refuse(status?.namesRecipient == true ? .mailbox : .unclear, reply, suspectsAddress: status?.subject != 7)
        case .success(.refused(.content(let reply))): refuse(.unclear, reply)
        case .success(.deferred(let reply)):
            let kind = MailFailure.Kind(deferral: reply)
            refuse(kind, reply, suspectsAddress: kind == .mailbox)
        case .success(.unanswered(let reason)): refuse(.server, reason)
        case .success(.throttled(_, let affectsAll)): fail(.throttled(affectsAll: affectsAll), Self.waiting, since: now)
        case .success(.interrupted), .success(.notSent), .success(.withheld): break
        // A server may pass every check and still close the connection during each mail.
        case .failure(let error): fail(.lostConnection, "every mail fails: \(error)", since: attempt.start)
        }
    }

    /// Whether the refusal with which an attempt has ended is final.
    func isFinal(_ refusal: SMTPRefusal, of attempt: Attempt, afterRetries retries: Int) -> Bool {
        results.isFinal(refusal, of: attempt, afterRetries: retries)
    }

    /// The current outage, if any. An attempt that hangs counts as a failure of the server, once.
    mutating func outage(now: Instant) -> MailProgress.Outage? {
        if let oldest = inProgress.first, case let start = max(oldest.start, lastSuccess ?? oldest.start),
            now - start >= MailProgress.timers.gracePeriod
        {
            inProgress.removeFirst()
            let hang = MailFailure(
                kind: .server, recipient: oldest.recipient, reason: Self.waiting, firstAttempt: start)
            progress = progress.after(hang, now: now)
        }
        progress = progress.advanced(to: now)
        return progress.outage
    }

    mutating func recordSendingReplica(now: Instant) { progress = progress.besideSendingReplica(now: now) }

    private static let waiting = "mails wait, and none is accepted"
}
