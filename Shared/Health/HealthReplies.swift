import CarameloClient
import CarameloContract
import CarameloLanguages

/// The replicas' replies to `query.health.SERVICE`, and the errors of the queries that failed.
package struct HealthReplies: Sendable {
    /// The latest reply of each replica that replies.
    package var byService: [HealthReporter: [ServiceHealth]] = [:]
    package var failures: [HealthReporter: ClientError] = [:]
    /// booking-intake's first reply, if it was queried again. The comparison shows whether its backlogs make progress.
    package var earlier: ServiceHealth?
    /// The services that have only just been queried, so that a missing reply is no problem yet.
    var awaited: Set<HealthReporter> = []
    /// The last reply of each replica that still receives queries, but has stopped replying.
    var silent: [HealthReporter: [ServiceHealth]] = [:]
    /// The services in which an unknown replica receives queries without replying.
    var unanswered: Set<HealthReporter> = []
    /// The last reply of each replica that was lost and has not been replaced.
    var lost: [HealthReporter: [ServiceHealth]] = [:]
    /// The last replies of the latest replicas that were lost and have been replaced.
    var replaced: [HealthReporter: [ServiceHealth]] = [:]
    /// Whether the history has an incident that has not ended.
    var hasLastingFault = false
    /// The number of each service's replicas that were lost in the last minute.
    var losses: [HealthReporter: Int] = [:]
    /// The codes of the problems that may be transient and have not lasted long enough to be reported.
    var unconfirmedProblems: Set<String> = []
    /// Whether the broker has just accepted a connection. If not, a frozen broker can explain missing replies.
    var hasBrokerResponded = true

    /// The default timeout. A service waits up to 2 s for its server, so this leaves enough time for the reply.
    package static let timeout = Duration.seconds(5)

    package init() {}

    /// How many times a transient problem is checked again, at intervals of one second.
    static let maxRechecks = 5
    /// The codes of the findings that may be transient.
    static let transientProblems = [
        "no_consumer", "queue_unknown", "booking_waits", "command_waits", "offers_outdated", "databases_differ",
        "replica_differs",
    ]
    /// The maximum number of replicas that are queried for each service.
    static let maxReplicas = 32

    /// Queries all replicas of all services.
    ///
    /// If there is a problem, the services that replied are queried again. A queue briefly has no consumer while
    /// another replica takes it over, and a single reply cannot distinguish a moving backlog from a stuck backlog.
    package init(asking client: BookingClient, timeout: Duration = Self.timeout) async {
        do throws(ClientError) {
            try await client.connect(timeout: timeout)
        } catch {
            for reporter in HealthReporter.allCases { failures[reporter] = error }
            return
        }
        await ask(HealthReporter.allCases.filter(\.hasServer), by: client, timeout: timeout)
        // On a slow broker, the first replies can be late.
        if byService.isEmpty { await ask(timedOut, by: client, timeout: timeout * 2) }
        await ask(byService.keys.filter { replicas(of: $0) > 1 }, by: client, timeout: timeout)
        // The first replies show which of the other services are running.
        await ask(HealthReporter.allCases.filter { !$0.hasServer && isListening($0) }, by: client, timeout: timeout)
        await ask(
            timedOut.filter { queues[QueueName.health(of: $0)].map { $0.consumers != 0 } ?? false }, by: client,
            timeout: timeout * 2)
        let first = backlogs(of: .bookingIntake)
        for recheck in 0..<Self.maxRechecks where !byService.isEmpty {
            let problems = HealthReport(self, in: .english).findings.filter { $0.level == .problem }
            let mayBeTransient = recheck == 0 || problems.allSatisfy { Self.transientProblems.contains($0.code) }
            guard !problems.isEmpty, mayBeTransient else { return }
            try? await Task.sleep(for: .seconds(1))
            earlier = first
            await ask(Array(byService.keys), by: client, timeout: timeout)
        }
    }

    /// The services whose queries have timed out.
    private var timedOut: [HealthReporter] {
        failures.compactMap { reporter, error in
            guard case .noAnswer = error, byService[reporter] == nil else { return nil }
            return reporter
        }
    }

    /// The replies of a service's replicas that have started.
    func started(_ reporter: HealthReporter) -> [ServiceHealth] { byService[reporter]?.filter { !$0.isStarting } ?? [] }

    /// The newest reply that has the counts of the service's waiting work, which are the same for all replicas.
    func backlogs(of reporter: HealthReporter) -> ServiceHealth? {
        byService[reporter]?.filter(\.hasBacklogs).max { $0.at < $1.at }
    }

    /// Whether a replica consumes the service's health queue.
    func isListening(_ reporter: HealthReporter) -> Bool {
        (queues[QueueName.health(of: reporter)]?.consumers ?? 0) > 0
    }

    private func replicas(of reporter: HealthReporter) -> Int {
        min(max(queues[QueueName.health(of: reporter)]?.consumers ?? 1, 1), Self.maxReplicas)
    }

    /// Sends a query for each consumer of a service's health queue. The broker distributes the queries round-robin.
    private mutating func ask(_ reporters: [HealthReporter], by client: BookingClient, timeout: Duration) async {
        let tasks = reporters.flatMap { repeatElement($0, count: replicas(of: $0)) }.map { reporter in
            let resends = replicas(of: reporter) == 1
            return (reporter, Task { await Self.reply(of: reporter, by: client, timeout: timeout, resends: resends) })
        }
        var latest: [HealthReporter: [String: ServiceHealth]] = [:]
        unanswered.subtract(reporters)
        for (reporter, task) in tasks {
            switch await task.value {
            case .success(let health):
                latest[reporter, default: [:]].merge([health.replicaID: health]) { $1.uptime < $0.uptime ? $0 : $1 }
            case .failure(let error):
                if case .noAnswer = error { unanswered.insert(reporter) }
                if byService[reporter] == nil { failures[reporter] = error }
            }
        }
        byService.merge(latest.mapValues { Array($0.values) }) { $1 }
    }

    /// - Parameter resends: must be false for a query that is meant for one of several replicas. Another replica would
    ///   answer the copy, and so hide a frozen replica.
    static func reply(
        of reporter: HealthReporter, to query: HealthQuery = HealthQuery(), by client: BookingClient, timeout: Duration,
        resends: Bool
    ) async -> Result<ServiceHealth, ClientError> {
        do throws(ClientError) {
            let response = try await client.ask(
                reporter.routingKey, query, as: ServiceHealth.self, timeout: timeout, resends: resends)
            switch response {
            case .answered(let health): return .success(health)
            case .failed(let reply): return .failure(.unreadable(reply.detail ?? reply.code?.rawValue ?? "a refusal"))
            }
        } catch {
            return .failure(error)
        }
    }

    /// The queues by name. Each queue is taken from the first reply that has its counts.
    var queues: [String: ServiceHealth.Queue] {
        let all = HealthReporter.allCases.flatMap { byService[$0] ?? [] }.flatMap(\.queues)
        return Dictionary(all.map { ($0.queue, $0) }) { first, next in first.consumers == nil ? next : first }
    }
}

extension ServiceHealth {
    var replicaID: String { replica?.id ?? "" }
    var isStarting: Bool { replica?.isStarting == true }
    /// The replica's milliseconds since its start, which order its replies.
    var uptime: Int { replica?.uptime ?? 0 }
    var hasBacklogs: Bool { commands != nil || pending != nil || offers != nil || letters != nil }
    /// The error of the replica's server.
    var serverError: String? { dependencies.lazy.compactMap(\.error).first }
}

extension ServiceHealth.Dependency {
    /// The problem without a leading label such as `Redis: `, because every text already names the server.
    var error: String? { problem.map { String($0.trimmingPrefix(name + ": ")) } }
}
