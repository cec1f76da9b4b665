import CarameloAMQP
import CarameloConnections

/// Consumes and handles the messages of one subscription. It owns the subscription's connection, buffer and workers.
struct Consumer: Sendable {
    let subscription: Subscription
    let buffer: DeliveryBuffer
    let workload = Workload()
    let connection: BrokerConnection<ConsumeRole>
    let publisher: Publisher
    let takeovers: TakeoverLog

    /// - Parameters:
    ///   - isFirst: whether this is the service's first subscription, whose connection represents all consuming
    ///     connections in metrics and routine log lines.
    ///   - shared: the publisher for all subscriptions that do not have their own publisher.
    init(_ subscription: Subscription, isFirst: Bool, shared: Publisher, service: ServiceContext) {
        let queue = subscription.queue
        self.subscription = subscription
        buffer = DeliveryBuffer(usesFairQueuing: subscription.usesFairQueuing)
        takeovers = TakeoverLog(queue: queue, logger: service.logger)
        let hasOwnPublisher = if case .ownPublisher = subscription.thread { true } else { false }
        publisher = hasOwnPublisher ? Publisher("publish \(queue)", service: service, besides: shared) : shared
        let thread: ConnectionThread? =
            if case .publisher = subscription.thread { shared.connection.thread } else { nil }
        var role = ConsumeRole(subscription, buffer, workload, service)
        role.republishWaiting = { [buffer, publisher] in
            let waiting = buffer.takeRemaining()
            if waiting.isEmpty { return }
            Task {
                try await publisher.publish(waiting.map(\.forOwnQueue))
                _ = buffer.finish(waiting)
            }
        }
        connection = service.connection(
            "consume \(queue)", .consumer(queue: queue, isFirst: isFirst), role, thread: thread)
    }

    var queue: String { subscription.queue }

    /// Runs the workers until the shutdown, and then hands the queue over to the other replicas.
    func work(_ broker: BrokerAccess) async {
        let telemetry = QueueTelemetry(queue, buffer, workload, broker.service.registry)
        let worker = Worker(consumer: self, broker: broker, telemetry: telemetry, publish: publisher.publish)
        let lease = subscription.lease.map { SingleConsumer(self, lease: $0, service: broker.service) }
        let jobs = [ConsumerWatch(self, broker).job] + (lease?.jobs ?? [])
        async let _ = jobs.run(logger: broker.service.logger)
        await withDiscardingTaskGroup { group in
            for _ in 0..<subscription.workers {
                group.addTask(executorPreference: workerThread()) { await worker.run() }
            }
        }
        await cancelQueries()
        await requeueRemaining(broker.quarantine)
        await withdraw()
        try? await lease?.storeRelease()
        await connection.stop()
    }

    private func workerThread() -> any TaskExecutor {
        switch subscription.thread {
        case .own: ConnectionThread(name: "work")
        case .publisher, .ownPublisher: publisher.connection.thread
        case .executor(let thread): thread
        }
    }

    /// Cancels a consumer of queries at the start of a shutdown. Otherwise queries could be requeued from one stopping
    /// replica to the next, until they reach the limit of requeues and are dropped.
    func cancelQueries() async {
        guard subscription.isQuery else { return }
        await connection.perform { role, connection throws(AMQPError) in try role.cancel(on: &connection) }
    }

    /// Requeues the unhandled messages and stops consuming. A reconnection does not restart the consumer.
    func withdraw() async {
        workload.isWithdrawn = true
        await connection.perform { role, connection throws(AMQPError) in try role.withdraw(on: &connection) }
    }

    /// Republishes the unhandled messages that ``DeliveryBuffer/close()`` has kept, and then marks the originals as
    /// handled.
    private func requeueRemaining(_ quarantine: Quarantine) async {
        let remaining = buffer.takeRemaining()
        let copies = remaining.filter { !subscription.isQuery || $0.isFreshQuery }
            .map { quarantine.isNeeded(for: $0) ? $0.quarantined(starts: 1) : $0.forOwnQueue }
        if !copies.isEmpty, (try? await publisher.publish(copies)) != nil { _ = buffer.finish(remaining) }
    }
}
