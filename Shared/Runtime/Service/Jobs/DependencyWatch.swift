import CarameloAMQP
import CarameloContract
import Logging

/// Withdraws this replica from its queues while it cannot reach its server, or has no connection on which to publish
/// results. Other replicas then receive the messages. Consuming resumes when the outage has ended.
///
/// A probe decides whether the server is unavailable. A slow handler does not prove that: it may be waiting for a lock
/// or a slow mail, and would wait just as long in any other replica.
struct DependencyWatch: Sendable {
    let plan: ServicePlan
    let broker: BrokerAccess

    /// How long a subscription may make no progress before the plan's `recheck` is called.
    private static let stallLimit = Duration.seconds(1)
    /// The seconds between two calls of `recheck`, which may be expensive.
    private static let recheckInterval = 5

    private var service: ServiceContext { broker.service }

    var job: BackgroundJob {
        let server = plan.probe.map { Prober($0) }
        service.health.observe(server)
        let recheck = Prober(
            ServerProbe(service.name, responses: { plan.probe?.responses() ?? 0 }, check: plan.recheck),
            interval: Self.recheckInterval)
        return BackgroundJob("dependency probe", every: .seconds(1), startsAtOnce: true) {
            server?.round()
            if server?.failedRounds ?? 0 > 0 { service.health.recordOutage() }
            // From its first result on, the probe replaces a problem that the service has reported at startup.
            if let server, server.state != nil { service.health.report(server.probe.name, nil) }
            var stuck: [Consumer] = []
            for consumer in broker.consumers where !consumer.buffer.isClosed {
                if let outage = brokerOutage(of: consumer) {
                    await withdraw(consumer, because: outage)
                } else if !consumer.subscription.needsDependency {
                    resume(consumer)
                } else if let problem = server?.lastingProblem {
                    await withdraw(consumer, because: problem)
                } else if server?.state?.problem == nil, isStuck(consumer) {
                    stuck.append(consumer)
                }
            }
            await examine(stuck, with: recheck)
        }
    }

    private func isStuck(_ consumer: Consumer) -> Bool {
        consumer.workload.isWithdrawn || consumer.workload.timeWithoutProgress() >= Self.stallLimit
    }

    /// Withdraws or resumes the consumers that do not work although the server is available.
    private func examine(_ stuck: [Consumer], with recheck: Prober) async {
        if stuck.isEmpty { return recheck.reset() }
        recheck.round()
        if let problem = recheck.lastingProblem {
            service.health.recordOutage()
            for consumer in stuck { await withdraw(consumer, because: problem) }
        } else if let state = recheck.state, state.problem == nil {
            for consumer in stuck { resume(consumer) }
        }
    }

    /// The reason why a subscription's events or replies cannot be published, such as the broker's connection limit;
    /// `nil` if they can be published.
    private func brokerOutage(of consumer: Consumer) -> String? {
        // Even the only replica gives up its lease when it withdraws. A queue with a lease therefore ignores the reply
        // connections, so that their failure does not stop the ordered commands.
        let forReplies = consumer.subscription.lease == nil ? broker.replier.monitors : []
        return ([consumer.publisher.monitor] + forReplies).lazy.compactMap(\.outage).first
    }

    private func withdraw(_ consumer: Consumer, because problem: String) async {
        guard !consumer.workload.isWithdrawn else { return service.health.report(consumer.queue, problem) }
        let readAhead = await consumer.connection.perform { role, connection throws(AMQPError) in
            try role.withdrawIfReplaceable(on: &connection)
        }
        guard let readAhead = readAhead ?? nil else { return }
        service.health.report(consumer.queue, problem)
        service.logger.warning("messages given back", metadata: ["queue": "\(consumer.queue)", "error": "\(problem)"])
        let copies = readAhead.filter(\.isFreshQuery).map(\.forOwnQueue)
        if !copies.isEmpty { Task { try await broker.publisher.publish(copies) } }
    }

    /// Resumes consuming, unless a worker is still waiting on a dead connection. New messages would have to wait for
    /// that worker.
    private func resume(_ consumer: Consumer) {
        guard consumer.workload.isWithdrawn, consumer.workload.batches.isEmpty else { return }
        consumer.workload.isWithdrawn = false
        service.health.report(consumer.queue, nil)
        service.logger.info("consuming resumed", metadata: ["queue": "\(consumer.queue)"])
        consumer.connection.performLater { role, connection throws(AMQPError) in try role.start(on: &connection) }
    }
}

extension ConsumeRole {
    /// Withdraws from the queue if another replica can take over. The last consumer keeps its messages, because each
    /// requeue raises a message's delivery count at the broker.
    /// - Returns: the queries that were read ahead, which are already acknowledged and so are not requeued by the
    ///   broker; `nil` if the replica keeps consuming.
    fileprivate mutating func withdrawIfReplaceable(on connection: inout AMQPConnection) throws(AMQPError)
        -> [Delivery]?
    {
        // A queue with a lease has only one consumer, so its consumer count says nothing about other replicas.
        if subscription.lease == nil {
            guard try counts(on: &connection)?.consumers ?? 0 > 1 else { return nil }
        }
        let held = subscription.usesFairQueuing ? workload.batches.joined() + buffer.all : []
        let readAhead = held.filter { $0.generation == machine.generation && $0.position <= machine.acks.lowWaterMark }
        try withdraw(on: &connection)
        return readAhead
    }
}
