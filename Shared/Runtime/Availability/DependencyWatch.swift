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

    /// How long a subscription may make no progress before the server is probed.
    private static let stallLimit = Duration.seconds(1)
    /// The seconds between two checks if the plan has no probe. The check then calls ``ServicePlan/prepare``, which may
    /// be expensive.
    private static let preparingInterval = 5

    private var service: ServiceContext { broker.service }

    var job: BackgroundJob {
        let prober =
            plan.probe.map { Prober(interval: 1, check: $0.check) }
            ?? Prober(interval: Self.preparingInterval, check: plan.prepare)
        return BackgroundJob("dependency probe", every: .seconds(1)) {
            var affected: [Consumer] = []
            for consumer in broker.consumers where !consumer.buffer.isClosed {
                if let outage = brokerOutage(of: consumer) {
                    await withdraw(consumer, because: outage)
                } else if !consumer.subscription.needsDependency {
                    resume(consumer)
                } else if needsProbe(consumer) {
                    affected.append(consumer)
                }
            }
            guard !affected.isEmpty else {
                prober.reset()
                return
            }
            switch prober.round() {
            case .unknown: break
            case .available:
                if let probe = plan.probe { service.health.report(probe.name, nil) }
                for consumer in affected { resume(consumer) }
            case .unavailable(let problem):
                if let probe = plan.probe { service.health.report(probe.name, problem) }
                for consumer in affected { await withdraw(consumer, because: problem) }
            }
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

    /// Whether the server must be probed for this consumer. Without a cheap probe, that is done only while the consumer
    /// is withdrawn or stalled.
    private func needsProbe(_ consumer: Consumer) -> Bool {
        plan.probe != nil || consumer.workload.isWithdrawn || consumer.workload.timeWithoutProgress() >= Self.stallLimit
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
