import CarameloContract
import CarameloLocking
import Glibc
import Logging
import Metrics

/// The health of a replica: its server's state, and its problems, warnings and stalled queues. `/readyz`, the metrics
/// and the replies to health queries all show this state.
package final class Health: Sendable {
    private struct Entry {
        let error: String
        var since = ContinuousClock.now
        var expiry: ContinuousClock.Instant?
    }

    /// The component that reports a stall. If several components report a stall of one queue, the first in this order
    /// is shown.
    package enum Observer: CaseIterable, Sendable { case connection, consumer, lease, service }

    /// Identifies this process among the replicas.
    let id = MessageID.random()
    private let isUnableToWork = Locked(false)
    private let fasterReplica = Locked(false)
    private let measuredSlowness = Locked(Slowness())
    private let hasStarted = Locked(false)
    private let reportedStalls = Locked<[String: [Observer: Entry]]>([:])
    private let entries = Locked([Health.service: Entry(error: Health.starting)])
    private let workloads = Locked<[(subscription: Subscription, workload: Workload)]>([])
    private let warningsByPart = Locked<[String: String]>([:])
    private let prober = Locked<Prober?>(nil)
    private let lastOutage = Locked<ContinuousClock.Instant?>(nil)
    private let lostConnections = Locked(0)
    private let start = ContinuousClock.now
    private let missing: MissingParts
    private let logger: Logger

    /// The component under which the service's start and shutdown are reported.
    static let service = "service"
    static let notConnectedYet = "not connected yet"
    private static let starting = "starting"

    init(missing: MissingParts, logger: Logger) {
        self.missing = missing
        self.logger = logger
    }

    /// The service's server; `nil` if the service has no probe, or before the probe's first result.
    var server: (name: String, state: ServerState)? {
        guard let prober = prober.withLock({ $0 }), let state = prober.state else { return nil }
        return (prober.probe.name, state)
    }

    /// Zero for a service without a server; `nil` until the server's delay has been measured.
    var serverDelay: Duration? { prober.withLock { $0 }.map(\.delay) ?? .zero }

    var slowness: Slowness { measuredSlowness.withLock { $0 } }

    /// Determines the consumer priority: zero is the best grade.
    var grade: Int { isUnableToWork.withLock { $0 } ? Slowness.maxGrade + 1 : slowness.grade }

    /// While the value is true, the replica has the worst grade, so that other replicas get the work first.
    package func setUnableToWork(_ isUnable: Bool) { isUnableToWork.withLock { $0 = isUnable } }

    /// Whether a much faster replica may be working. Only a service that sets this value uses the ``Reserve``.
    package var mayHaveFasterReplica: Bool {
        get { fasterReplica.withLock { $0 } }
        set { fasterReplica.withLock { $0 = newValue } }
    }

    func recordDelay(_ delay: Duration) { measuredSlowness.withLock { $0.record(delay) } }

    func observe(_ server: Prober?) { prober.withLock { $0 = server } }

    /// Records that the service is prepared and has the connections that its consumers need.
    func recordStart() { hasStarted.withLock { $0 = true } }

    /// Whether the broker or the service's server has failed, or the consumer priority has changed, within the last
    /// minute.
    var hadRecentOutage: Bool { lastOutage.withLock { $0.map { .now - $0 < .seconds(60) } ?? false } }

    func recordOutage() { lastOutage.withLock { $0 = .now } }

    func recordLostConnection() { lostConnections.withLock { $0 += 1 } }

    /// Records and logs a condition that an operator should correct, but that leaves the replica working and ready.
    /// `nil` clears the warning.
    package func warn(_ part: String, _ warning: String?) {
        let before = warningsByPart.withLock { warnings in
            defer { warnings[part] = warning }
            return warnings[part]
        }
        Gauge(label: "caramelo.warning", dimensions: [("part", part)]).record(warning == nil ? 0 : 1)
        if warning == before { return }
        guard let warning else { return logger.info("restriction lifted", metadata: ["part": "\(part)"]) }
        logger.warning("working with a restriction", metadata: ["part": "\(part)", "error": "\(warning)"])
    }

    var warnings: [ServiceHealth.Problem] {
        warningsByPart.withLock { $0 }.map { ServiceHealth.Problem($0.key, error: $0.value) }.sorted {
            $0.part < $1.part
        }
    }

    /// Records a problem of a component, which makes the replica unready; `nil` clears the problem.
    package func report(_ part: String, _ problem: String?) { report(part, problem, until: nil) }

    /// Records a problem that may expire.
    /// - Parameter expiry: when the problem clears by itself. Use it for an operation that is not retried, because no
    ///   later success may come to clear the problem.
    func report(_ part: String, _ problem: String?, until expiry: ContinuousClock.Instant?) {
        entries.withLock { entries in
            let since = entries[part]?.since
            entries[part] = problem.map { Entry(error: $0, since: since ?? .now, expiry: expiry) }
        }
    }

    /// Records a stall of a consumed queue that its workers cannot detect; a `cause` of `nil` clears the stall.
    /// - Parameter age: how long the queue had been stalled before the first report.
    package func reportStall(of queue: String, _ observer: Observer, _ cause: String?, age: Duration = .zero) {
        reportedStalls.withLock { stalls in
            let since = stalls[queue]?[observer]?.since ?? .now - age
            stalls[queue, default: [:]][observer] = cause.map { Entry(error: $0, since: since) }
        }
    }

    /// A line for each problem; empty if the service is ready.
    package var report: [String] {
        var problems = problems()
        // Connections that have not been tried yet would only hide the cause.
        let causes = problems.filter { $0.error != Self.notConnectedYet }
        if !causes.isEmpty { problems = causes }
        var lines = problems.map { "\($0.part): \($0.error)" }
        if let server, let problem = server.state.problem {
            lines.insert("\(server.name): \(problem.trimmingPrefix(server.name + ": "))", at: 0)
        }
        return lines + missing.required.map { "topology: \($0.absence)" }
    }

    /// The reported problems that have lasted for at least `age`, sorted by component.
    func problems(olderThan age: Duration = .zero) -> [ServiceHealth.Problem] {
        let all = entries.withLock { $0 }
        let now = ContinuousClock.now
        return all.filter { now - $0.value.since >= age && now <= ($0.value.expiry ?? now) }
            .map { ServiceHealth.Problem($0.key, error: $0.value.error) }
            .sorted { $0.part < $1.part }
    }

    /// The queues that make no progress. Stalls do not affect readiness, because a single message can cause a stall,
    /// and that message must not block the rollout of a fix.
    var stalls: [ServiceHealth.Stall] {
        workloads.withLock { $0 }.compactMap(stall)
    }

    private func stall(of subscription: Subscription, _ workload: Workload) -> ServiceHealth.Stall? {
        if !subscription.isQuery, let stall = workload.stall(of: subscription) { return stall }
        let reports = reportedStalls.withLock { $0[subscription.queue] }
        guard let entry = Observer.allCases.compactMap({ reports?[$0] }).first else { return nil }
        let seconds = Int((.now - entry.since) / .seconds(1))
        return ServiceHealth.Stall(subscription.queue, seconds: seconds, error: entry.error)
    }

    /// The error that keeps the replica from starting; `nil` if it has met no error.
    var startupProblem: ServiceHealth.Problem? {
        problems().first { ![Self.starting, Self.notConnectedYet].contains($0.error) }
    }

    /// This replica's identity and state, and the counters from which a reader of two replies computes its rates.
    package var replica: ServiceHealth.Replica {
        let handled = workloads.withLock { $0 }.map { ($0.subscription.queue, $0.workload.handledCount) }
        var replica = ServiceHealth.Replica(
            id: id, uptime: Int((.now - start) / .milliseconds(1)), handled: Dictionary(handled, uniquingKeysWith: +))
        replica.lostConnections = lostConnections.withLock { $0 }
        replica.host = Self.hostName
        replica.isStarting = !hasStarted.withLock { $0 }
        replica.delay = slowness.reportedDelay.map { Int($0 / .milliseconds(1)) }
        replica.database = prober.withLock { $0 }?.probe.database()
        return replica
    }

    private static let hostName: String? = {
        var name = [CChar](repeating: 0, count: 256)
        guard gethostname(&name, name.count - 1) == 0 else { return nil }
        return String(decoding: name.prefix { $0 != 0 }.map(UInt8.init(truncatingIfNeeded:)), as: UTF8.self)
    }()

    func workload(of queue: String) -> Workload? {
        workloads.withLock { $0.first { $0.subscription.queue == queue }?.workload }
    }

    /// Adds the progress of the subscriptions to the state, and exports the state as metrics.
    func observe(_ subscriptions: [Subscription], _ workloads: [Workload], in registry: PrometheusRegistry) {
        registry.observe("caramelo.slowness.grade") { Double(self.grade) }
        registry.observe("caramelo.ready") { self.report.isEmpty ? 1 : 0 }
        for (subscription, workload) in zip(subscriptions, workloads) {
            self.workloads.withLock { $0.append((subscription, workload)) }
            registry.observe("caramelo.stalled", dimensions: [("queue", subscription.queue)]) {
                self.stall(of: subscription, workload) == nil ? 0 : 1
            }
        }
    }
}
