import CarameloConnections
import CarameloContract
import CarameloLocking

/// Replies to `query.health.SERVICE` with the state of this replica's dependencies and the counts of all services'
/// queues.
private struct HealthResponder: Sendable {
    let reporter: HealthReporter
    let service: ServiceContext
    let dependency: String
    let check: @Sendable (inout ServiceHealth) async throws -> Void

    /// The time limit for the checks, so that a frozen server or a slow broker cannot hold up the reply.
    private static let timeout = Duration.seconds(2)
    /// Newer problems are not reported. Brief problems are normal, for example while a new replica opens its
    /// connections.
    private static let minProblemAge = Duration.seconds(2)

    /// One check serves all waiting queries. Otherwise they would pile up while a frozen server delays each check.
    func handle(_ queries: [Received<HealthQuery>]) async -> [Disposition] {
        async let queues = queries.allSatisfy { $0.message.omitsQueues == true } ? [] : queueCounts()
        var health = await checked()
        health.queues = await queues
        health.replica = service.health.replica
        health.currency = service.settings.currency.code
        let problems = service.health.problems(olderThan: Self.minProblemAge)
        health.problems = problems.isEmpty ? nil : problems
        let warnings = service.health.warnings
        health.warnings = warnings.isEmpty ? nil : warnings
        let missing = service.topology.missing.all.map(\.name)
        health.missing = missing.isEmpty ? nil : missing
        let stalls = service.health.stalls
        health.stalls = stalls.isEmpty ? nil : stalls
        return queries.map { $0.reply(health) }
    }

    private func checked() async -> ServiceHealth {
        do {
            return try await withTimeout(Self.timeout) {
                var health = ServiceHealth(of: reporter)
                try await check(&health)
                return health
            }
        } catch is TimedOut {
            return failed("it does not answer")
        } catch {
            if Task.isCancelled { return failed("the service is stopping") }
            return failed((error as? DependencyUnavailable)?.reason ?? "\(error)")
        }
    }

    private func failed(_ problem: String) -> ServiceHealth {
        var health = ServiceHealth(of: reporter)
        health.dependencies = [ServiceHealth.Dependency(dependency, problem: String(problem.prefix(500)))]
        return health
    }

    private func queueCounts() async -> [ServiceHealth.Queue] {
        guard reporter.hasServer, let broker = service.broker.access.withLock({ $0 }) else { return [] }
        return await broker.inspector.allQueueCounts(within: Self.timeout)
    }
}

/// Holds the service's ``BrokerAccess``, which is created after the ``ServiceContext``, together with the consumers.
final class BrokerSlot: Sendable {
    let access = Locked<BrokerAccess?>(nil)
}

extension TopologyDeclaration {
    /// The queues whose counts a health reply contains.
    var reportedQueues: [String] { topology.queues.map(\.name).filter { $0 != QueueName.deadLetterStore } }
}

extension Subscription {
    /// Replies to the health queries of a service that has no server.
    package init(healthOf reporter: HealthReporter, _ service: ServiceContext) {
        self.init(healthOf: reporter, service, dependency: reporter.rawValue) { _ in }
    }

    /// Replies to the service's `query.health.SERVICE`.
    /// - Parameters:
    ///   - dependency: the name that is reported as failed if `check` throws or takes more than 2 s.
    ///   - check: adds the state of the service's dependencies and its pending work to the reply.
    package init(
        healthOf reporter: HealthReporter, _ service: ServiceContext, dependency: String,
        check: @escaping @Sendable (inout ServiceHealth) async throws -> Void
    ) {
        let responder = HealthResponder(reporter: reporter, service: service, dependency: dependency, check: check)
        let handler = Handler(RouteTable.route(of: reporter), isForBatches: true, isDefault: false, responder.handle)
        self.init(QueueName.health(of: reporter), handlers: [handler], batchLimit: 16)
        needsDependency = false
    }
}
