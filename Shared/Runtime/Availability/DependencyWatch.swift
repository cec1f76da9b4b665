import CarameloAMQP
import CarameloContract
import Logging

/// Gives this replica's messages to the others while it can't reach its server, or has no connection on which to
/// publish their results. It consumes again when the cause is gone.
///
/// A probe decides that, not the handlers. A handler also waits for a lock or a slow mail, and would wait as long in
/// any other replica.
struct DependencyWatch: Sendable {
    let plan: ServicePlan
    let broker: BrokerAccess

    /// How long a subscription may make no progress before the server is probed.
    private static let stallLimit = Duration.seconds(1)
    /// The seconds between two probes by ``ServicePlan/prepare``, which may be expensive.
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

    /// Why a subscription's events or replies cannot be published, such as the broker's connection limit.
    private func brokerOutage(of consumer: Consumer) -> String? {
        // A lease is given up even by the only replica, so missing replies must not stop the ordered commands.
        let forReplies = consumer.subscription.lease == nil ? broker.replier.monitors : []
        return ([consumer.publisher.monitor] + forReplies).lazy.compactMap(\.outage).first
    }

    /// Whether the probe's result matters to a subscription.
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

    /// Consumes again, unless a worker still waits on a dead connection: new messages would wait behind it.
    private func resume(_ consumer: Consumer) {
        guard consumer.workload.isWithdrawn, consumer.workload.batches.isEmpty else { return }
        consumer.workload.isWithdrawn = false
        service.health.report(consumer.queue, nil)
        service.logger.info("consuming resumed", metadata: ["queue": "\(consumer.queue)"])
        consumer.connection.performLater { role, connection throws(AMQPError) in try role.start(on: &connection) }
    }
}

extension ConsumeRole {
    /// Withdraws from the queue if another replica can take over. The last consumer keeps its messages, because the
    /// broker counts each return.
    /// - Returns: the queries that were read ahead, which the broker does not requeue; `nil` if it goes on consuming.
    fileprivate mutating func withdrawIfReplaceable(on connection: inout AMQPConnection) throws(AMQPError)
        -> [Delivery]?
    {
        // Nobody else consumes a queue with a lease while this replica does.
        if subscription.lease == nil {
            guard try counts(on: &connection)?.consumers ?? 0 > 1 else { return nil }
        }
        let held = subscription.usesFairQueuing ? workload.batches.joined() + buffer.all : []
        let readAhead = held.filter { $0.generation == machine.generation && $0.position <= machine.acks.lowWaterMark }
        try withdraw(on: &connection)
        return readAhead
    }
}
