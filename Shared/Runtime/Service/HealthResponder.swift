import CarameloContract
import CarameloLocking

/// Replies to `query.health.SERVICE` with the state of this replica's dependencies and the counts of all services'
/// queues.
private struct HealthResponder: Sendable {
    let reporter: HealthReporter
    let service: ServiceContext
    let dependency: String
    let check: SharedHealthCheck

    /// The time limit for counting the queues, so that a slow broker cannot hold up the reply.
    private static let timeout = Duration.seconds(2)
    /// Newer problems are not reported. Brief problems are normal, for example while a new replica opens its
    /// connections.
    private static let minProblemAge = Duration.seconds(2)

    func handle(_ queries: [Received<HealthQuery>]) async -> [Disposition] {
        // Only samplers and other replicas set this field, and replicas use the default exchange.
        let isSampled = queries.contains { $0.message.omitsQueues != nil && !$0.delivery.isFromDefaultExchange }
        if isSampled { service.shutdownNotice.recordSample() }
        async let queues = queries.allSatisfy { $0.message.omitsQueues == true } ? [] : queueCounts()
        var replica = service.health.replica
        var health = replica.isStarting == true ? starting(&replica) : await running(uptime: replica.uptime)
        health.queues = await queues
        replica.isStopping = service.shutdownNotice.isStopping
        replica.confirmations = service.registry.total(ofTimer: ServiceHealth.Confirmations.metric)
            .map { ServiceHealth.Confirmations(count: $0.count, milliseconds: Int($0.seconds * 1_000)) }
        health.replica = replica
        health.currency = service.settings.currency.code
        health.settings = service.settings.compared.values.merging(health.settings ?? [:]) { $1 }
        let warnings = service.health.warnings
        health.warnings = warnings.isEmpty ? nil : warnings
        let missing = service.topology.missing.all.map(\.name)
        health.missing = missing.isEmpty ? nil : missing
        let stalls = service.health.stalls
        health.stalls = stalls.isEmpty ? nil : stalls
        return queries.map { $0.reply(health) }
    }

    /// The reply has no `problems`, because a start is no fault.
    private func starting(_ replica: inout ServiceHealth.Replica) -> ServiceHealth {
        guard let problem = service.health.startupProblem else { return ServiceHealth(of: reporter) }
        if problem.part == Health.service { return failed(problem.error) }
        replica.startupError = "\(problem.part): \(problem.error)"
        return ServiceHealth(of: reporter)
    }

    private func running(uptime: Int) async -> ServiceHealth {
        var health = await checked()
        let isNew = uptime < ServiceHealth.stallSeconds * 1_000
        let problems = service.health.problems(olderThan: Self.minProblemAge)
            .filter { !isNew || $0.error != Health.notConnectedYet }
        health.problems = problems.isEmpty ? nil : problems
        return health
    }

    private func checked() async -> ServiceHealth {
        if let problem = service.health.server?.state.problem { return failed(problem) }
        do {
            var health = try await check.result() ?? unchecked
            if service.health.server?.state == .slow, !health.dependencies.isEmpty {
                health.dependencies[0].isSlow = true
            }
            return health
        } catch {
            return failed((error as? DependencyUnavailable)?.reason ?? "\(error)")
        }
    }

    private var unchecked: ServiceHealth {
        var health = ServiceHealth(of: reporter)
        guard reporter.hasServer else { return health }
        health.dependencies = [ServiceHealth.Dependency(dependency, problem: nil, note: "the check has timed out")]
        health.dependencies[0].isSlow = true
        return health
    }

    private func failed(_ problem: String) -> ServiceHealth {
        var health = ServiceHealth(of: reporter)
        health.dependencies = [ServiceHealth.Dependency(dependency, problem: String(problem.prefix(500)))]
        return health
    }

    private func queueCounts() async -> [ServiceHealth.Queue] {
        guard reporter.hasServer, let inspector = service.inspector.current.withLock({ $0 }) else { return [] }
        return await inspector.allQueueCounts(within: Self.timeout)
    }
}

extension Subscription {
    /// Replies to the health queries of a service that has no server.
    package init(healthOf reporter: HealthReporter, _ service: ServiceContext) {
        self.init(healthOf: reporter, service, dependency: reporter.rawValue) { _ in }
    }

    /// Replies to the service's `query.health.SERVICE`.
    /// - Parameters:
    ///   - dependency: the server's name in the reply.
    ///   - check: adds the state of the service's dependencies and its pending work to the reply.
    package init(
        healthOf reporter: HealthReporter, _ service: ServiceContext, dependency: String,
        check: @escaping @Sendable (inout ServiceHealth) async throws -> Void
    ) {
        let shared = SharedHealthCheck {
            var health = ServiceHealth(of: reporter)
            try await check(&health)
            return health
        }
        let responder = HealthResponder(reporter: reporter, service: service, dependency: dependency, check: shared)
        let handler = Handler(RouteTable.route(of: reporter), isForBatches: true, isDefault: false, responder.handle)
        self.init(QueueName.health(of: reporter), handlers: [handler], batchLimit: 16)
        needsDependency = false
    }
}
