import CarameloAMQP
import Logging

/// Keeps a queue's messages in order, by consuming the queue only while no other process does. It reports the state of
/// the queue to a ``LeaseStateMachine`` and performs the resulting actions.
actor SingleConsumer {
    private let index: Int
    private let queue: String
    private let lease: any ConsumerLease
    private let buffer: DeliveryBuffer
    private let connection: BrokerConnection<ConsumeRole>
    private let logger: Logger
    private var machine = LeaseStateMachine()
    private var fingerprints: [Int] = []

    init(
        index: Int, queue: String, lease: any ConsumerLease, buffer: DeliveryBuffer,
        connection: BrokerConnection<ConsumeRole>, logger: Logger
    ) {
        self.index = index
        self.queue = queue
        self.lease = lease
        self.buffer = buffer
        self.connection = connection
        self.logger = logger
    }

    /// The renewal is a separate job, because calls to the broker block while a queue elects a leader. Both jobs share
    /// one count of failures, which only calls to the lease's store affect.
    nonisolated var jobs: [BackgroundJob] {
        let name = "lease of \(queue)"
        let monitor = BackgroundWork(name, logger: logger)
        return [
            BackgroundJob(unmonitored: name, initialDelay: LeaseStateMachine.renewalInterval) {
                await self.renew(monitor)
            },
            BackgroundJob(unmonitored: name, initialDelay: .zero) { await self.inspectQueue(monitor) },
        ]
    }

    private func renew(_ monitor: BackgroundWork) async -> BackgroundJob.NextRun {
        if buffer.isClosed { return .never }
        if let term = buffer.term { await monitor.attempt { @Sendable in try await lease.renew(queue, term: term) } }
        return .after(LeaseStateMachine.renewalInterval)
    }

    private func inspectQueue(_ monitor: BackgroundWork) async -> BackgroundJob.NextRun {
        guard (try? await connection.ready()) != nil, !buffer.isClosed else { return .never }
        let finding = await connection.perform { [index] role, connection throws(AMQPError) in
            try role.inspect(role.consumers[index], on: &connection)
        }
        let action = machine.found(finding ?? .unknown, at: .now)
        if action != .wait {
            let hasSucceeded = await monitor.attempt { @Sendable in try await perform(action) }
            if !hasSucceeded { machine.failed() }
        }
        return .after(machine.inspectionInterval)
    }

    private func perform(_ action: LeaseStateMachine.Action) async throws {
        switch action {
        case .wait: break
        case .readFingerprints: fingerprints = try await lease.fingerprints(of: queue)
        case .forgetFingerprints(let term): try await lease.forget(fingerprints, of: queue, term: term)
        case .takeOver(let unusedFor, let released, let messages, let lost):
            guard let term = try await lease.acquire(queue, unusedFor: unusedFor, released: released) else { return }
            await connection.perform { [index] role, connection throws(AMQPError) in
                try role.takeOver(role.consumers[index], term: term, before: (messages, lost), on: &connection)
            }
            logger.log(
                level: lost > 0 ? .warning : .debug, "lease acquired",
                metadata: ["queue": "\(queue)", "term": "\(term)", "lost_consumers": "\(lost)"])
        }
    }
}

extension ConsumeRole {
    fileprivate mutating func inspect(
        _ consumer: Consumer, on connection: inout AMQPConnection
    ) throws(AMQPError) -> LeaseStateMachine.Finding {
        guard let current = try counts(for: consumer, on: &connection) else { return .unknown }
        let result = consumer.machine.inspected(current, isWithdrawn: consumer.workload.isWithdrawn, at: .now)
        try perform(result.actions, for: consumer, on: &connection)
        return result.finding
    }

    fileprivate mutating func takeOver(
        _ consumer: Consumer, term number: Int, before: QueueCounts, on connection: inout AMQPConnection
    ) throws(AMQPError) {
        guard let after = try counts(for: consumer, on: &connection),
            let term = LeaseTerm(number, before: before, after: after)
        else { return }
        let actions = consumer.machine.leaseAcquired(term, isWithdrawn: consumer.workload.isWithdrawn, at: .now)
        try perform(actions, for: consumer, on: &connection)
    }
}
