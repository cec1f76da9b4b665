import CarameloAMQP
import CarameloContract
import Logging

/// Gives this replica's messages to the others while it can't reach its server, and consumes again when it can.
///
/// A probe decides that, not the handlers. A handler also waits for a lock or a slow mail, and would wait as long in
/// any other replica.
struct DependencyWatch: Sendable {
    let plan: ServicePlan
    let workloads: [Workload]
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
            let affected = workloads.indices.filter(isAffected)
            guard !affected.isEmpty else {
                prober.reset()
                return
            }
            switch prober.round() {
            case .unknown: break
            case .available:
                if let probe = plan.probe { service.health.report(probe.name, nil) }
                for index in affected { await resume(index) }
            case .unavailable(let problem):
                if let probe = plan.probe { service.health.report(probe.name, problem) }
                for index in affected { await withdraw(index, because: problem) }
            }
        }
    }

    /// Whether the probe's result matters to a subscription.
    private func isAffected(_ index: Int) -> Bool {
        guard plan.subscriptions[index].needsDependency else { return false }
        return plan.probe != nil || workloads[index].isWithdrawn || workloads[index].stall() >= Self.stallLimit
    }

    private func withdraw(_ index: Int, because problem: String) async {
        let workload = workloads[index]
        let queue = plan.subscriptions[index].queue
        guard !workload.isWithdrawn else { return service.health.report(queue, problem) }
        let held = await broker.consuming.perform { role, connection throws(AMQPError) in
            try role.withdrawIfReplaceable(role.consumers[index], on: &connection)
        }
        guard let held = held ?? nil else { return }
        service.health.report(queue, problem)
        service.logger.warning("messages given back", metadata: ["queue": "\(queue)", "error": "\(problem)"])
        // The next consumer drops a redelivered query, so it gets a copy.
        let copies = held.filter(\.isWaitingQuery).map(\.forOwnQueue)
        if !copies.isEmpty { Task { try await broker.publisher.publish(copies) } }
    }

    /// Consumes again, unless a worker still waits on a dead connection: new messages would wait behind it.
    private func resume(_ index: Int) async {
        let workload = workloads[index]
        guard workload.isWithdrawn, workload.batches.isEmpty else { return }
        let queue = plan.subscriptions[index].queue
        workload.isWithdrawn = false
        service.health.report(queue, nil)
        service.logger.info("consuming again", metadata: ["queue": "\(queue)"])
        await broker.consuming.perform { role, connection throws(AMQPError) in
            try role.start(role.consumers[index], on: &connection)
        }
    }
}

extension ConsumeRole {
    /// Withdraws from a queue if another replica can take over. The last consumer keeps its messages, because the
    /// broker counts each return.
    /// - Returns: the messages that it held; `nil` if it goes on consuming.
    fileprivate mutating func withdrawIfReplaceable(
        _ consumer: Consumer, on connection: inout AMQPConnection
    ) throws(AMQPError) -> [Delivery]? {
        // Nobody else consumes a queue with a lease while this replica does.
        if consumer.subscription.lease == nil {
            guard try counts(for: consumer, on: &connection)?.consumers ?? 0 > 1 else { return nil }
        }
        let held = consumer.workload.batches.joined() + consumer.buffer.all + consumer.arrived
        try withdraw(consumer, on: &connection)
        return held
    }

    /// Returns a subscription's messages to their queue, and stops consuming it until ``DependencyWatch`` resumes.
    mutating func withdraw(_ consumer: Consumer, on connection: inout AMQPConnection) throws(AMQPError) {
        consumer.workload.isWithdrawn = true
        try perform(consumer.machine.stop(), for: consumer, on: &connection)
    }
}

extension Delivery {
    /// Whether it is a query that was delivered once, and whose sender may still wait.
    fileprivate var isWaitingQuery: Bool {
        Topology.isForQueries(queue) && !isCommand && isFreshQuery
    }
}
