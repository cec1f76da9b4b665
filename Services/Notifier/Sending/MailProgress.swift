/// Whether the mail server accepts this replica's mails at all, as opposed to refusing single mails.
///
/// An accepted mail leads from every state to ``sending``, and so does the expiry of all failures.
enum MailProgress {
    typealias Instant = ContinuousClock.Instant

    /// Nothing has failed since the last accepted mail. A failure leads to ``doubtful(_:)``.
    case sending
    /// Mails have failed, but their addresses may be the cause. Enough failures of one kind lead to ``failing(_:)``
    /// after a grace period.
    case doubtful([MailFailure.Kind: Series])
    /// The server accepts no mail, so the replica leaves the mails to others. If another replica sends them, a delay
    /// leads to ``onTrial(_:)``.
    case failing(Outage)
    /// The replica takes mails again, because only a mail can show a repair. One failure leads to ``failing(_:)``.
    case onTrial(Outage)

    /// Failures of one kind.
    struct Series {
        let start: Instant
        var recipients: Set<Int> = []
        var reason = ""
        var latest: Instant
        /// Whether wrong addresses would explain all of the failures.
        var suspectsAddresses = true
    }

    struct Outage {
        let start: Instant
        let reason: String
        let latest: Instant
        let expiry: Instant
        let trialDelay: Duration
        let suspectsAddresses: Bool
    }

    static let timers = MailTimers()

    /// The current outage; `nil` unless the server counts as failing.
    var outage: Outage? { if case .failing(let outage) = self { outage } else { nil } }

    /// The state that the passing of time leads to.
    func advanced(to now: Instant) -> Self {
        switch self {
        case .sending: return self
        case .failing(let outage), .onTrial(let outage): return now < outage.expiry ? self : .sending
        case .doubtful(let all):
            let current = all.filter { now < $0.value.latest + Self.lifetime(ofDoubt: $0.key) }
            let proofs = current.filter { Self.isProof($0.value, of: $0.key, now: now) }
            guard let (kind, series) = proofs.max(by: { $0.value.latest < $1.value.latest }) else {
                return current.isEmpty ? .sending : .doubtful(current)
            }
            return .failing(
                Outage(
                    start: series.start, reason: series.reason, latest: series.latest,
                    expiry: series.latest + Self.lifetime(ofOutage: kind),
                    trialDelay: Self.timers.trialDelays.lowerBound, suspectsAddresses: series.suspectsAddresses))
        }
    }

    func after(_ failure: MailFailure, now: Instant) -> Self {
        func extending(_ all: [MailFailure.Kind: Series]) -> Self {
            var series = all[failure.kind] ?? Series(start: failure.firstAttempt, latest: now)
            if series.recipients.count < failure.kind.threshold { series.recipients.insert(failure.recipient) }
            (series.reason, series.latest) = (failure.reason, now)
            if !failure.suspectsAddress { series.suspectsAddresses = false }
            return .doubtful(all.merging([failure.kind: series]) { $1 }).advanced(to: now)
        }
        func extending(_ outage: Outage, trialDelay: Duration) -> Self {
            let expiry = max(outage.expiry, now + Self.lifetime(ofOutage: failure.kind))
            return .failing(
                Outage(
                    start: outage.start, reason: failure.reason, latest: now, expiry: expiry, trialDelay: trialDelay,
                    suspectsAddresses: outage.suspectsAddresses && failure.suspectsAddress))
        }
        return switch advanced(to: now) {
        case .sending: extending([:])
        case .doubtful(let all): extending(all)
        case .failing(let outage): extending(outage, trialDelay: outage.trialDelay)
        case .onTrial(let outage):
            extending(outage, trialDelay: min(outage.trialDelay * 2, Self.timers.trialDelays.upperBound))
        }
    }

    /// The state after learning that another replica sends mails. While none does, a trial would only hand the mails
    /// back and forth.
    func besideSendingReplica(now: Instant) -> Self {
        guard let outage, now >= outage.latest + outage.trialDelay else { return self }
        return .onTrial(outage)
    }

    private static func isProof(_ series: Series, of kind: MailFailure.Kind, now: Instant) -> Bool {
        guard series.recipients.count >= kind.threshold else { return false }
        if case .throttled = kind { return series.latest - series.start >= timers.throttlingGracePeriod }
        return now - series.start >= timers.gracePeriod
    }

    private static func lifetime(ofDoubt kind: MailFailure.Kind) -> Duration {
        if case .throttled = kind { timers.throttlingLifetime } else { lifetime(ofOutage: kind) }
    }

    private static func lifetime(ofOutage kind: MailFailure.Kind) -> Duration {
        kind == .lostConnection ? timers.lostConnectionLifetime : timers.failureLifetime
    }
}
