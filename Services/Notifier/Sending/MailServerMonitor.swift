import CarameloContract
import CarameloLocking
import CarameloRuntime
import CarameloSMTP
import Metrics

/// Tracks whether the mail server is reachable and accepts mails. Only reachability affects readiness. A replica whose
/// mails all fail keeps consuming with the lowest priority, because the other replicas may fail too.
final class MailServerMonitor: Sendable {
    /// The last observed state of the mail server.
    struct State: Sendable {
        var problem: String?
        var note: String?
        let observedAt = ContinuousClock.now
    }

    private let client: SMTPClient
    private let sender: MailAddress
    private let start = ContinuousClock.now
    private let lastState = Locked(State())
    private let progress = Locked(MailProgress())
    private let throttled = Counter(label: "caramelo.throttled.mails")

    /// How long an observed state is reported without contacting the server again.
    private static let stateLifetime = Duration.seconds(10)

    /// The number of failed attempts after which a mail is given up if the server refuses only its recipient.
    private static let maxRefusals = 3

    init(_ settings: MailSettings) {
        client = settings.server
        sender = settings.sender.address
    }

    /// Connects and logs in, unless a connection is already open.
    /// - Throws: ``DependencyUnavailable``.
    func connect() async throws {
        do { try await client.check() } catch { throw unavailable(error) }
        lastState.withLock { $0 = State(note: $0.note) }
    }

    /// Checks that mails can be sent. The server is contacted only at first, after a failure, and while it is slow.
    /// - Throws: ``DependencyUnavailable``.
    func probe() async throws {
        do { try await client.probe() } catch { throw unavailable(error) }
        lastState.withLock { if $0.problem != nil { $0 = State(note: $0.note) } }
    }

    var delay: Duration { client.unusualDelay }

    /// Asks the server whether it accepts recipients, if all mails have failed for a while. Cancel this task only at
    /// shutdown, because cancellation also interrupts the mails in flight.
    func probeRecipients(now: ContinuousClock.Instant = .now) async {
        guard progress.withLock({ $0.needsProbe(now: now) }) else { return }
        if stall(now: now) != nil, let refusal = await client.lastRefusal,
            await acceptsAny(of: [refusal.recipient]) == true
        {
            return progress.withLock { $0.recordRecovery() }
        }
        // Every domain must have a postmaster (RFC 5321, section 4.5.1).
        let isAccepted = await acceptsAny(of: [sender, MailAddress("postmaster@" + sender.domain)].compactMap(\.self))
        progress.withLock { $0.recordProbe(isAccepted: isAccepted, now: now) }
    }

    private func acceptsAny(of recipients: [MailAddress]) async -> Bool? {
        await withTaskCancellationHandler {
            await client.acceptsAny(of: recipients, from: sender)
        } onCancel: {
            client.endWithin(Mailer.shutdownTimeout)
        }
    }

    /// Decides how long a replica whose mails all fail keeps its problem, although it gets no further mails.
    ///
    /// While no other replica sends mails either, the problem stays, so that the mails are not handed back and forth.
    /// Otherwise the replica gets a trial, unless the probe shows that the server still refuses this client.
    /// - Parameter others: the mail servers of the other replicas.
    func compare(with others: [ServiceHealth.Dependency], now: ContinuousClock.Instant = .now) async {
        guard let failing = usage(now: now).failingMilliseconds,
            others.contains(where: { $0.usage?.isConfigured == true })
        else {
            return
        }
        let refusal = await client.lastRefusal
        progress.withLock { progress in
            if !others.contains(where: { $0.hasSucceeded(withinMilliseconds: failing) }) {
                progress.prolong(isProbed: refusal != nil, now: now)
            } else if refusal == nil || refusal?.isPolicy == false && !progress.refusesAllRecipients {
                progress.beginTrialIfDue(now: now)
            }
        }
    }

    /// The results of this replica's mails, for a health query.
    func usage(now: ContinuousClock.Instant = .now) -> ServiceHealth.Usage {
        func age(_ time: ContinuousClock.Instant?) -> Int? { time.map { max(0, Int((now - $0) / .milliseconds(1))) } }
        return progress.withLock { progress in
            var usage = ServiceHealth.Usage(isConfigured: true)
            usage.lastSuccessMilliseconds = age(progress.lastSuccess)
            if progress.problem(now: now) != nil { usage.failingMilliseconds = age(progress.problemStart) }
            return usage
        }
    }

    /// The reason why the server accepts no mails; `nil` unless all recent mails have failed.
    func stall(now: ContinuousClock.Instant = .now) -> String? { progress.withLock { $0.problem(now: now) } }

    /// The server's state, for a health query. The server is contacted if the last observation has expired.
    func state(now: ContinuousClock.Instant = .now) async -> State {
        let throttling = await client.throttling.map { "it throttles mails: \($0.withMaskedAddresses)" }
        if let problem = stall(now: now) {
            return State(problem: problem + (throttling.map { "; " + $0 } ?? ""))
        }
        if lastState.withLock({ .now - $0.observedAt > Self.stateLifetime }) {
            // The task shields the check from the query's timeout, which is no failure of the server.
            _ = await Task { try await connect() }.result
        }
        return lastState.withLock { State(problem: $0.problem, note: throttling ?? $0.note) }
    }

    /// Sends a mail and records the result.
    /// - Parameter retryAge: the time since the first attempt.
    func send(_ mail: Mail, of delivery: Delivery, retryAge: Duration) async throws(SMTPUnavailable) -> SMTPResult {
        let start = ContinuousClock.now
        let address = mail.to.address.description
        progress.withLock { $0.beginAttempt(at: start) }
        defer { progress.withLock { $0.endAttempt(begunAt: start) } }
        do {
            let result = try await client.send(
                mail, priority: delivery.priority, wasThrottled: delivery.wasThrottled,
                allowedWait: delivery.allowedWait, hasFailedOften: delivery.attempts >= Self.maxRefusals)
            record(result, address: address, firstAttempt: start - retryAge)
            return result
        } catch {
            // A server may pass every check and still close the connection during each mail.
            let reason = error.description.withMaskedAddresses
            progress.withLock {
                $0.recordFailure(
                    of: address, .server, reason, firstAttempt: start, lifetime: MailProgress.outageLifetime)
            }
            throw error
        }
    }

    /// Records that the server is unavailable, and returns the error to throw.
    func unavailable(_ error: any Error) -> DependencyUnavailable {
        lastState.withLock { $0 = State(problem: "\(error)".withMaskedAddresses) }
        return DependencyUnavailable(Mailer.serverName, error)
    }

    private func record(_ result: SMTPResult, address: String, firstAttempt: ContinuousClock.Instant) {
        func fail(_ scope: FailureScope, _ reply: String) {
            let reason = reply.withMaskedAddresses
            progress.withLock { $0.recordFailure(of: address, scope, reason, firstAttempt: firstAttempt) }
        }
        switch result {
        case .sent:
            lastState.withLock { $0 = State() }
            progress.withLock { $0.recordSuccess() }
        case .throttled(_, let affectsAll):
            throttled.increment()
            lastState.withLock { $0 = State() }
            progress.withLock { $0.recordThrottling(of: address, affectsAll: affectsAll) }
        case .deferred(let reply):
            lastState.withLock { $0 = State(note: "it deferred the last mail: \(reply.withMaskedAddresses)") }
            // A new process does not know whether the server has accepted other mails since this mail's first attempt.
            let scope = FailureScope(deferral: reply)
            fail(scope == .unknown && firstAttempt < start ? .mailbox : scope, reply)
        case .refused(.recipient(let reply)): fail(.mailbox, reply)
        case .refused(.content(let reply)): fail(.unknown, reply)
        case .unanswered(let reason): fail(.server, reason)
        case .interrupted, .notSent, .withheld: break
        }
    }
}
