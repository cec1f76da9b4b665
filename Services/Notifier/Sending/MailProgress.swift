import CarameloSMTP

/// Detects that the mail server accepts no mails at all, as opposed to refusing single mails. It considers the attempts
/// since the server last accepted a mail.
struct MailProgress {
    typealias Instant = ContinuousClock.Instant

    private struct Failure {
        let scope: FailureScope
        let reason: String
        let firstAttempt: Instant
        var expiry: Instant
    }

    /// An uninterrupted series of throttling replies.
    private struct Throttling {
        let start: Instant
        var latest: Instant
        var expiry: Instant
        var affectsAll = false
        var addresses: Set<Int> = []
    }

    /// When each attempt in progress began.
    private var attempts: [Instant] = []
    private(set) var lastSuccess: Instant?
    /// The period from the first to the latest failure since the last success.
    private var failingPeriod: ClosedRange<Instant>?
    /// The latest failure for each address, by the hash of the address.
    private var failures: [Int: Failure] = [:]
    private var nextProbe: Instant?
    private var hasPassedProbe = false
    private(set) var refusesAllRecipients = false
    private var throttling: Throttling?
    /// Set while earlier failures and attempts are disregarded, until the next attempt has ended.
    private var trialStart: Instant?
    private var failedTrials = 0

    /// How long mails may fail or hang before a problem is reported.
    private static let gracePeriod = Duration.seconds(20)
    /// The grace period for throttling. It is longer, because a server with a limit per minute refuses all mails for
    /// most of each minute.
    private static let throttlingGracePeriod = Duration.seconds(120)
    /// How long a failure is remembered. This exceeds the longest retry delay. Failures must expire, because the retry
    /// may go to another replica.
    private static let failureLifetime = Duration.seconds(660)
    /// How long a lost connection is remembered. This covers the delay before the retry, and that retry's grace period.
    static let outageLifetime = Duration.seconds(30)
    /// How long a throttling reply is remembered. This covers the longest pause for an address.
    private static let throttlingLifetime = Duration.seconds(70)
    private static let probeInterval = Duration.seconds(10)
    /// The time from the latest failure to the first trial. It doubles with each failed trial.
    private static let trialDelay = Duration.seconds(45)
    private static let capacity = 100

    /// The number of different addresses that must fail before the failures count as a problem of the server.
    private static func threshold(_ scope: FailureScope) -> Int {
        switch scope {
        case .server: 1
        case .unknown: 3
        case .mailbox: 10
        }
    }

    mutating func beginAttempt(at start: Instant) { attempts.append(start) }

    mutating func endAttempt(begunAt start: Instant) {
        if let index = attempts.firstIndex(of: start) { attempts.remove(at: index) }
    }

    mutating func recordSuccess(now: Instant = .now) {
        lastSuccess = now
        failedTrials = 0
        recordRecovery()
    }

    mutating func recordThrottling(of address: String, affectsAll: Bool, now: Instant = .now) {
        extendFailingPeriod(to: now)
        var series = ongoingThrottling(now: now) ?? Throttling(start: now, latest: now, expiry: now)
        (series.latest, series.expiry) = (now, now + Self.throttlingLifetime)
        if !series.affectsAll { series.addresses.insert(address.lowercased().hashValue) }
        if affectsAll || series.addresses.count >= Self.threshold(.mailbox) { series.affectsAll = true }
        throttling = series
    }

    /// - Parameter firstAttempt: when the mail was first tried. If another mail has succeeded since then, the failure
    ///   is specific to this mail and is ignored.
    mutating func recordFailure(
        of address: String, _ scope: FailureScope, _ reason: String, firstAttempt: Instant,
        lifetime: Duration = failureLifetime, now: Instant = .now
    ) {
        if let lastSuccess, firstAttempt < lastSuccess { return }
        extendFailingPeriod(to: now)
        failures = failures.filter { $0.value.expiry > now }
        if failures.isEmpty { forgetFailures() }
        let key = address.lowercased().hashValue
        // The failures of an outage expire one by one, so each failure stores the start of the whole outage.
        let start = failures.values.filter { $0.scope == scope }.map(\.firstAttempt).reduce(firstAttempt, min)
        if failures.count >= Self.capacity { failures.remove(at: failures.startIndex) }
        failures[key] = Failure(scope: scope, reason: reason, firstAttempt: start, expiry: now + lifetime)
        if nextProbe == nil || hasPassedProbe && problem(now: now) == nil { nextProbe = now + Self.probeInterval }
        hasPassedProbe = false
    }

    /// Whether it is time to ask the server about recipients. The probe distinguishes invalid addresses from a server
    /// that refuses all recipients with the same reply, and detects a repair without a mail.
    func needsProbe(now: Instant = .now) -> Bool {
        guard let nextProbe, nextProbe <= now, failures.values.contains(where: { $0.expiry > now }) else {
            return false
        }
        return !hasPassedProbe || problem(now: now) != nil
    }

    /// Records whether the server accepts the test recipients.
    /// - Parameter isAccepted: `nil` if the server did not reply.
    mutating func recordProbe(isAccepted: Bool?, now: Instant = .now) {
        if refusesAllRecipients, isAccepted == true { return forgetFailures() }
        if isAccepted == false { refusesAllRecipients = true }
        hasPassedProbe = isAccepted == true
        nextProbe = now + Self.probeInterval
    }

    /// Records that the server accepts what it has refused before.
    mutating func recordRecovery() {
        (throttling, failingPeriod, trialStart) = (nil, nil, nil)
        forgetFailures()
    }

    /// Keeps the failures from expiring, because a replica that has left the mails to others has no new failures.
    /// - Parameter isProbed: whether the probe would detect a repair. Otherwise only a mail can detect the repair, so
    ///   the failures must expire eventually.
    mutating func prolong(isProbed: Bool, now: Instant = .now) {
        if let series = ongoingThrottling(now: now) {
            throttling?.expiry = min(now + Self.throttlingLifetime, series.latest + Self.failureLifetime)
        }
        for (key, failure) in failures where isProbed && failure.scope != .mailbox && failure.expiry > now {
            failures[key]?.expiry = max(failure.expiry, now + Self.outageLifetime)
        }
    }

    /// Disregards the failures if the latest is old enough, so that the replica gets mails again. A single failure
    /// ends the trial.
    mutating func beginTrialIfDue(now: Instant = .now) {
        guard let latest = (attempts + [failingPeriod?.upperBound].compactMap(\.self)).max(),
            now - latest >= Self.trialDelay * (1 << min(failedTrials, 4))
        else { return }
        trialStart = now
    }

    /// When the current failures began, or else the oldest attempt in progress.
    var problemStart: Instant? { failingPeriod?.lowerBound ?? attempts.min() }

    /// The reason why no mails are accepted; `nil` if there is no evidence of such a problem.
    func problem(now: Instant = .now) -> String? { (trialStart == nil ? refusal(now: now) : nil) ?? hang(now: now) }

    private func refusal(now: Instant) -> String? {
        let current = failures.values.filter { $0.expiry > now }
        for scope in FailureScope.allCases {
            let similar = current.filter { $0.scope == scope }
            guard refusesAllRecipients || similar.count >= Self.threshold(scope),
                let last = similar.max(by: { $0.expiry < $1.expiry }), now - last.firstAttempt >= Self.gracePeriod
            else { continue }
            return "every mail fails: \(last.reason)"
        }
        if let series = ongoingThrottling(now: now), series.affectsAll,
            series.latest - series.start >= Self.throttlingGracePeriod
        {
            return "mails wait, and none was accepted for \((now - series.start).components.seconds) s"
        }
        return nil
    }

    private func hang(now: Instant) -> String? {
        guard let oldest = attempts.filter({ $0 >= trialStart ?? $0 }).min() else { return nil }
        let wait = now - max(oldest, lastSuccess ?? oldest)
        return wait < Self.gracePeriod ? nil : "mails wait, and none was accepted for \(wait.components.seconds) s"
    }

    /// The current series of throttling replies. A series expires even if no mail has succeeded here, because another
    /// replica may have sent the mails.
    private func ongoingThrottling(now: Instant) -> Throttling? {
        throttling.flatMap { now < $0.expiry ? $0 : nil }
    }

    private mutating func extendFailingPeriod(to now: Instant) {
        let isOngoing = ongoingThrottling(now: now) != nil || failures.values.contains { $0.expiry > now }
        let start = isOngoing ? failingPeriod?.lowerBound ?? now : now
        failingPeriod = min(start, now)...now
        if trialStart.take() != nil { failedTrials += 1 }
    }

    private mutating func forgetFailures() {
        failures = [:]
        nextProbe = nil
        hasPassedProbe = false
        refusesAllRecipients = false
    }
}
