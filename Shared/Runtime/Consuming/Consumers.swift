import CarameloAMQP
import CarameloConnections
import CarameloContract
import CarameloLocking
import Glibc
import Logging
import ServiceLifecycle

/// The consumers of a service: their connections and workers, and how they start and stop.
struct Consumers: Service, CustomStringConvertible {
    /// Without a description, `ServiceGroup` prints all properties at each start. That took 40 % of the start's CPU
    /// time.
    let description = "consumers"
    private let plan: ServicePlan
    private let service: ServiceContext
    private let opening: AsyncStream<Void>
    private let buffers: [DeliveryBuffer]
    private let workloads: [Workload]
    private let connection: BrokerConnection<ConsumeRole>
    private let publisher: Publisher
    /// The publishers of subscriptions that have their own.
    private let ownPublishers: [Publisher?]
    private let replier: Replier
    private let watchdog = Watchdog()
    private let quarantine: Quarantine
    private let access: BrokerAccess

    /// How long messages in progress may take after SIGTERM.
    private static let drainTimeout = Duration.seconds(8)

    /// - Parameter opening: finishes when the operations port is open. Nothing is consumed before that.
    init(plan: ServicePlan, service: ServiceContext, after opening: AsyncStream<Void>) {
        self.plan = plan
        self.service = service
        self.opening = opening
        buffers = plan.subscriptions.map { DeliveryBuffer(takesTurns: $0.takesTurns) }
        workloads = plan.subscriptions.map { _ in Workload() }
        publisher = Publisher("publish", service: service)
        ownPublishers = plan.subscriptions.map { subscription in
            guard case .ownPublisher = subscription.thread else { return nil }
            return Publisher("publish \(subscription.queue)", service: service)
        }
        connection = service.connection(
            "consume",
            ConsumeRole(
                topology: service.topology, subscriptions: plan.subscriptions, buffers: buffers, workloads: workloads),
            thread: plan.onlyComputes ? publisher.connection.thread : nil)
        replier = Replier(service: service)
        quarantine = Quarantine(service: service)
        access = BrokerAccess(
            service: service, publisher: publisher, replier: replier, consuming: connection, quarantine: quarantine,
            watchdog: watchdog,
            auxiliary: BrokerConnection("auxiliary", to: service.settings.broker, role: PublishingRole()))
    }

    /// Prepares the service, consumes until shutdown, drains, and closes the connections.
    func run() async {
        // Runs outside the task group, which has already ended if the operations port is in use.
        Task { try await limitDrain() }
        service.broker.access.withLock { $0 = access }
        service.health.observe(plan.subscriptions, workloads, in: service.registry)
        for await _ in opening {}
        guard !Task.isCancelled, await prepare() else { return }
        service.health.report("service", nil)
        await withTaskGroup { group in
            let publishers = [publisher] + ownPublishers.compactMap(\.self)
            for publisher in publishers { group.addTask { await publisher.connection.run() } }
            group.addTask { await replier.connection.run() }
            group.addTask { await connection.run() }
            group.addTask { await runtimeJobs.run(logger: service.logger) }
            group.addTask { await quarantine.run() }
            group.addTask { await plan.jobs(access).run(logger: service.logger) }
            group.addTask { await drainOnShutdown() }
            async let replies: Void = withTaskExecutorPreference(replier.connection.thread) { await replier.run() }
            await work()
            await plan.finish(access)
            await requeueWaitingQueries()
            await requeueBundleRemainders()
            replier.finish()
            await replies
            await connection.perform { role, connection throws(AMQPError) in try role.acknowledge(on: &connection) }
            await connection.stop()
            for publisher in publishers { await publisher.connection.stop() }
            await replier.connection.stop()
            await access.auxiliary.stop()
            group.cancelAll()
        }
    }

    /// The background jobs that the consumers of every service need.
    private var runtimeJobs: [BackgroundJob] {
        let queues = plan.subscriptions.map(\.queue)
        let leaseJobs = singleConsumers.flatMap { $0.jobs }
        return leaseJobs + [
            access.topologyJob,
            access.missingPartsJob,
            access.quarantineJob(for: queues),
            PhantomWatch(queues: queues, broker: access).job,
            DependencyWatch(plan: plan, workloads: workloads, broker: access).job,
            watchdog.job(limit: plan.hangLimit, service),
        ]
    }

    private var singleConsumers: [SingleConsumer] {
        plan.subscriptions.enumerated().compactMap { index, subscription in
            subscription.lease.map {
                SingleConsumer(
                    index: index, queue: subscription.queue, lease: $0, buffer: buffers[index], connection: connection,
                    logger: service.logger)
            }
        }
    }

    /// Retries the plan's preparation until it succeeds.
    /// - Returns: `false` if shutdown comes first.
    private func prepare() async -> Bool {
        await cancelWhenGracefulShutdown {
            var attempt = 0
            var responder: Task<Void, Never>?
            defer { responder?.cancel() }
            while !Task.isCancelled {
                do {
                    try await plan.prepare()
                    return true
                } catch {
                    service.health.report("service", "\(error)")
                    service.logger.warning("not started yet", metadata: ["error": "\(error)"])
                    if responder == nil { responder = Task { await StartupResponder(service, plan: plan)?.run() } }
                    try? await Task.sleep(for: min(Backoff.delay(attempt), .seconds(5)))
                    attempt += 1
                }
            }
            return false
        }
    }

    /// Runs all workers until their buffers are closed and the messages in progress are handled.
    private func work() async {
        await withTaskGroup { group in
            for (index, subscription) in plan.subscriptions.enumerated() {
                let publisher = ownPublishers[index] ?? publisher
                let worker = Worker(
                    index: index, subscription: subscription, buffer: buffers[index], workload: workloads[index],
                    connection: connection, publisher: publisher, replier: replier, watchdog: watchdog,
                    quarantine: quarantine, service: service,
                    telemetry: QueueTelemetry(subscription.queue, buffers[index], workloads[index], service.registry))
                for _ in 0..<subscription.workers {
                    let thread: any TaskExecutor =
                        switch subscription.thread {
                        case .own: ConnectionThread(name: "work")
                        case .publisher, .ownPublisher: publisher.connection.thread
                        case .executor(let thread): thread
                        }
                    group.addTask(executorPreference: thread) { await worker.run() }
                }
            }
        }
    }

    /// Gives copies of the waiting queries to the other replicas. The consumers stop first, or they would get copies too.
    private func requeueWaitingQueries() async {
        let waiting = await connection.perform { role, connection throws(AMQPError) in
            var waiting: [Delivery] = []
            for consumer in role.consumers where consumer.subscription.takesTurns && consumer.buffer.first != nil {
                waiting += consumer.buffer.all + consumer.arrived
                try role.withdraw(consumer, on: &connection)
            }
            return waiting
        }
        let copies = (waiting ?? []).filter(\.isFreshQuery).map(\.forOwnQueue)
        if !copies.isEmpty { try? await publisher.publish(copies) }
    }

    /// Requeues the unhandled events of partly handled bundles, one message each. Redelivering the whole bundle would
    /// repeat the handled events.
    private func requeueBundleRemainders() async {
        for (buffer, subscription) in zip(buffers, plan.subscriptions) where !subscription.takesTurns {
            let rest = buffer.takeRest()
            let messages = rest.map { Quarantine.isDue($0) ? $0.quarantined(starts: 1) : $0.forOwnQueue }
            if !rest.isEmpty, (try? await publisher.publish(messages)) != nil { _ = buffer.finish(rest) }
        }
    }

    private func drainOnShutdown() async {
        // If another part of the service fails, this wait is cancelled, which also starts the drain.
        try? await gracefulShutdown()
        service.health.report("service", "stopping")
        for buffer in buffers { buffer.close() }
    }

    private func limitDrain() async throws {
        try await gracefulShutdown()
        try await Task.sleep(for: Self.drainTimeout)
        // Nothing is lost: the broker requeues unacknowledged messages when the connection closes.
        service.logger.warning("stopped with work in hand, which goes back to its queues")
        _exit(0)
    }
}
