import CarameloAMQP
import CarameloContract
import CarameloLocking
import Glibc
import Logging
import ServiceLifecycle

/// Starts, runs and stops all consumers of a service, with their connections and background jobs.
struct Consumers: Service, CustomStringConvertible {
    /// Without a description, `ServiceGroup` prints all properties at each start, which costs 40 % of the startup's CPU
    /// time.
    let description = "consumers"
    private let plan: ServicePlan
    private let service: ServiceContext
    private let opening: AsyncStream<Void>
    private let access: BrokerAccess

    /// How long messages in progress may take after SIGTERM.
    private static let drainTimeout = Duration.seconds(8)

    /// - Parameter opening: finishes when the operations port is open. Nothing is consumed before that.
    init(plan: ServicePlan, service: ServiceContext, after opening: AsyncStream<Void>) {
        self.plan = plan
        self.service = service
        self.opening = opening
        access = BrokerAccess(plan.subscriptions, service: service)
    }

    /// Prepares the service, consumes until shutdown, drains, and closes the connections.
    func run() async {
        // This task runs outside the task group, because the group has already ended if the operations port is in use.
        Task { try await limitDrain() }
        service.inspector.current.withLock { $0 = access.inspector }
        service.health.observe(plan.subscriptions, access.consumers.map(\.workload), in: service.registry)
        // This metric has no labels, because KEDA cannot sum a metric over queues.
        let queries = access.consumers.filter(\.subscription.usesFairQueuing).map(\.buffer)
        service.registry.observe("caramelo.read_ahead_queries") { Double(queries.reduce(0) { $0 + $1.count }) }
        for await _ in opening {}
        if Task.isCancelled { return }
        await withTaskGroup { group in
            group.addTask { await drainOnShutdown() }
            // Health queries are answered from the start, so that a replica that cannot start is visible.
            group.addTask { await connect(healthConsumers, after: healthConnections) }
            async let reporting: Void = forEach(healthConsumers) { await $0.work(access) }
            let isPrepared = await prepare()
            if isPrepared {
                service.health.report(Health.service, nil)
                group.addTask { await connect(workConsumers, after: supportingConnections, service.health.recordStart) }
                group.addTask { await access.quarantine.run() }
                group.addTask { await (runtimeJobs + plan.jobs(access)).run(logger: service.logger) }
            }
            await forEach(isPrepared ? workConsumers : []) { await $0.work(access) }
            await reporting
            if isPrepared { await plan.finish(access) }
            await access.replier.finish()
            for connection in supportingConnections { await connection.stop() }
            group.cancelAll()
        }
    }

    private var healthConsumers: [Consumer] { access.consumers.filter(\.subscription.isHealthQuery) }
    private var workConsumers: [Consumer] { access.consumers.filter { !$0.subscription.isHealthQuery } }

    /// The connections that a reply to a health query needs. The shared publisher is the first.
    private var healthConnections: [any ManagedConnection] {
        [access.publisher.connection] + access.replier.connections + [access.inspector.connection]
    }

    /// The connections that do not consume. The shared publisher is the first.
    private var supportingConnections: [any ManagedConnection] {
        let publishers = access.consumers.map(\.publisher.connection).filter { $0 !== access.publisher.connection }
        // Only a service that keeps commands in order uses the auxiliary connection, to check that queues are drained.
        let drainCheck = plan.subscriptions.contains { $0.lease != nil } ? [access.auxiliary] : []
        return healthConnections + publishers + drainCheck + service.clientConnections.all
    }

    /// Opens the connections. The first connection declares the topology, which the other connections need. Consuming
    /// begins last, so that a replica that cannot open all of its connections takes no message that it cannot finish.
    private func connect(
        _ consumers: [Consumer], after connections: [any ManagedConnection], _ whenOpen: () -> Void = {}
    ) async {
        for stage in [connections.prefix(1), connections.dropFirst()] {
            for connection in stage { await connection.start() }
            for connection in stage { guard (try? await connection.ready()) != nil else { return } }
        }
        whenOpen()
        await forEach(consumers) { await $0.connection.run() }
    }

    private func forEach(_ consumers: [Consumer], _ body: @escaping @Sendable (Consumer) async -> Void) async {
        await withDiscardingTaskGroup { group in
            for consumer in consumers { group.addTask { await body(consumer) } }
        }
    }

    /// The background jobs that the consumers of every service need.
    private var runtimeJobs: [BackgroundJob] {
        healthConsumers.map { access.inspector.majorityJob(fetchingFrom: $0.queue) } + [
            access.topologyJob, access.bindingsJob, access.missingPartsJob, access.quarantineJob, access.loginJob,
            DependencyWatch(plan: plan, broker: access).job, SlownessWatch(broker: access).job,
            access.watchdog.job(limit: plan.hangLimit, service),
        ]
    }

    /// Retries the plan's preparation until it succeeds.
    /// - Returns: `false` if shutdown comes first.
    private func prepare() async -> Bool {
        await cancelWhenGracefulShutdown {
            var attempt = 0
            while !Task.isCancelled {
                do {
                    try await plan.prepare()
                    return true
                } catch {
                    service.health.report(Health.service, "\(error)")
                    service.logger.warning("not started yet", metadata: ["error": "\(error)"])
                    try? await Task.sleep(for: min(Backoff.delay(attempt), .seconds(5)))
                    attempt += 1
                }
            }
            return false
        }
    }

    private func drainOnShutdown() async {
        // If another part of the service fails, this wait is cancelled, which also starts the drain.
        try? await gracefulShutdown()
        service.health.report(Health.service, "stopping")
        await forEach(access.consumers) { consumer in
            consumer.buffer.close()
            await consumer.cancelQueries()
        }
    }

    /// Ends the process if a shutdown takes longer than `drainTimeout`.
    private func limitDrain() async throws {
        try await gracefulShutdown()
        try await Task.sleep(for: Self.drainTimeout)
        // Nothing is lost: the broker requeues unacknowledged messages when the connection closes.
        service.logger.warning("stopped with unfinished messages, which return to their queues")
        _exit(0)
    }
}
