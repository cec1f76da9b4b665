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
    private let lastState = Locked(State())
    private let attempts = Locked(MailAttempts(now: .now))
    /// The start of the outage that the latest comparison with other replicas has attributed to wrong addresses.
    private let excusedOutage = Locked<ContinuousClock.Instant?>(nil)
    private let throttled = Counter(label: "caramelo.throttled.mails")

    /// How long an observed state is reported without contacting the server again.
    private static let stateLifetime = Duration.seconds(10)

    init(_ client: SMTPClient) { self.client = client }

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

    /// Gives a replica whose mails all fail a trial, if another replica has sent a mail since the failures began.
    /// - Parameter others: the mail servers of the other replicas.
    func compare(with others: [ServiceHealth.Dependency], now: ContinuousClock.Instant = .now) {
        var own = ServiceHealth.Dependency(Mailer.serverName, problem: nil)
        own.usage = usage(now: now)
        let excused = own.failsForAddresses(beside: others) ? attempts.withLock { $0.outage(now: now)?.start } : nil
        excusedOutage.withLock { $0 = excused }
        guard let failing = own.usage?.failingMilliseconds,
            others.contains(where: { $0.hasSucceeded(withinMilliseconds: failing) })
        else { return }
        attempts.withLock { $0.recordSendingReplica(now: now) }
    }

    /// The results of this replica's mails, for a health query.
    func usage(now: ContinuousClock.Instant = .now) -> ServiceHealth.Usage {
        func age(_ time: ContinuousClock.Instant?) -> Int? { time.map { max(0, Int((now - $0) / .milliseconds(1))) } }
        return attempts.withLock { attempts in
            var usage = ServiceHealth.Usage(isConfigured: true)
            usage.lastSuccessMilliseconds = age(attempts.lastSuccess)
            usage.lastRecoveryMilliseconds = age(attempts.lastRecovery)
            let outage = attempts.outage(now: now)
            usage.failingMilliseconds = age(outage?.start)
            usage.suspectsAddresses = outage?.suspectsAddresses
            return usage
        }
    }

    /// The reason why the server accepts no mails; `nil` unless all recent mails have failed.
    func stall(now: ContinuousClock.Instant = .now) -> String? { attempts.withLock { $0.outage(now: now)?.reason } }

    /// Whether the other replicas have shown that the current ``stall(now:)`` is due to wrong addresses.
    func isStallExcused(now: ContinuousClock.Instant = .now) -> Bool {
        guard let start = attempts.withLock({ $0.outage(now: now)?.start }) else { return false }
        return excusedOutage.withLock { $0 == start }
    }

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

    /// Sends a mail and records the result. A refusal that is not final is returned as a deferral.
    func send(_ mail: Mail, of delivery: Delivery, as attempt: MailAttempts.Attempt) async throws(SMTPUnavailable)
        -> SMTPResult
    {
        attempts.withLock { $0.begin(attempt) }
        let result: SMTPResult
        do {
            result = try await client.send(
                mail, priority: delivery.priority, wasThrottled: delivery.wasThrottled,
                allowedWait: delivery.allowedWait)
        } catch {
            attempts.withLock { $0.end(attempt, with: .failure(error), now: .now) }
            throw error
        }
        attempts.withLock { $0.end(attempt, with: .success(result), now: .now) }
        // A mail can also have used its retries without reaching the server.
        let retries = Deferral.server.detail(in: delivery) == nil ? 0 : delivery.attempts
        switch result {
        case .sent: lastState.withLock { $0 = State() }
        case .throttled:
            throttled.increment()
            lastState.withLock { $0 = State() }
        case .refused(let refusal)
        where attempts.withLock({ $0.isFinal(refusal, of: attempt, afterRetries: retries) }):
            break
        case .deferred(let reply), .refused(.recipient(let reply)), .refused(.content(let reply)):
            lastState.withLock { $0 = State(note: "it deferred the last mail: \(reply.withMaskedAddresses)") }
            return .deferred(reply)
        case .unanswered, .interrupted, .notSent, .withheld: break
        }
        return result
    }

    /// Records that the server is unavailable, and returns the error to throw.
    func unavailable(_ error: any Error) -> DependencyUnavailable {
        lastState.withLock { $0 = State(problem: "\(error)".withMaskedAddresses) }
        return DependencyUnavailable(Mailer.serverName, error)
    }
}
