import CarameloAMQP
import CarameloContract
import Logging

/// Keeps a queue's messages in order, by consuming the queue only while this process has its lease.
actor SingleConsumer {
    private let consumer: Consumer
    private let lease: any ConsumerLease
    private let service: ServiceContext
    private var rule: TakeoverRule
    /// The term whose consumer is starting, which takes seconds on a slow broker.
    private var startingTerm: Int?
    private var releasedTerm: LeaseTerm?
    /// The number of deliveries when the fingerprints were last deleted.
    private var deliveriesAtLastCleanup: Int?

    /// AMQP does not confirm acknowledgements. An acknowledgement counts as stored if the queue's leader still replies
    /// after this delay.
    private static let ackStorageDelay = Duration.milliseconds(400)

    init(_ consumer: Consumer, lease: any ConsumerLease, service: ServiceContext) {
        self.consumer = consumer
        self.lease = lease
        self.service = service
        rule = TakeoverRule(failoverTime: lease.failoverTime)
    }

    private nonisolated var queue: String { consumer.queue }

    nonisolated var jobs: [BackgroundJob] {
        [
            BackgroundJob("lease renewal of \(queue)", every: TakeoverRule.renewalInterval) { try await self.renew() },
            BackgroundJob("lease of \(queue)", retryDelay: .milliseconds(500)) { [consumer] in
                guard (try? await consumer.connection.ready()) != nil, !consumer.buffer.isClosed else { return .never }
                return .after(try await consumer.buffer.isOpen ? self.deleteFingerprintsIfIdle() : self.standBy())
            },
        ]
    }

    /// Renews the lease. Each renewal first requires a reply from the consumer's broker node, so that the lease begins
    /// to age as soon as that node is lost.
    private func renew() async throws {
        var term = startingTerm
        if term == nil, consumer.buffer.isOpen { term = await consumer.connection.confirmedTerm() }
        if let term, try await !lease.renew(queue, term: term) { await consumer.connection.end(term: term) }
    }

    /// Deletes the fingerprints while the queue is idle, so that a new but identical command is not mistaken for a
    /// redelivery.
    /// - Returns: the delay until the next run.
    private func deleteFingerprintsIfIdle() async throws -> Duration {
        service.health.reportStall(of: queue, .lease, nil)
        guard deliveriesAtLastCleanup == nil || consumer.workload.isActive,
            let idle = await consumer.connection.idleState(unless: deliveriesAtLastCleanup)
        else {
            return .milliseconds(500)
        }
        let fingerprints = try await lease.fingerprints(of: queue)
        try await Task.sleep(for: Self.ackStorageDelay)
        guard let later = await consumer.connection.idleState(unless: nil), later == idle else { return .zero }
        try await lease.forget(fingerprints, of: queue, term: idle.term)
        deliveriesAtLastCleanup = idle.deliveries
        return .zero
    }

    /// Takes over the lease if ``TakeoverRule`` allows that, and reports a stall if the lease stays unused.
    /// - Returns: the delay until the next run.
    private func standBy() async throws -> Duration {
        try await storeRelease()
        let status = try await lease.status(of: queue)
        var counts: QueueCounts?
        if status.age >= TakeoverRule.minAge(isOutpaced: lease.isOutpaced), !consumer.workload.isWithdrawn {
            counts =
                await consumer.connection.perform { role, connection throws(AMQPError) in
                    try role.counts(on: &connection)
                } ?? nil
        }
        if rule.allowsTakeover(of: status, counts, at: .now), let counts, try await takeOver(status, counts) {
            return .zero
        }
        let cause =
            "no replica has the lease. A frozen replica, a lost broker node or another program may hold messages"
        let isStalled = status.age >= .seconds(ServiceHealth.stallSeconds)
        service.health.reportStall(of: queue, .lease, isStalled ? cause : nil, age: status.age)
        return TakeoverRule.delay(atAge: status.age)
    }

    /// Tries to acquire the lease and to start consuming.
    /// - Returns: whether the lease is in use again, by this or another replica.
    private func takeOver(_ status: LeaseStatus, _ before: QueueCounts) async throws -> Bool {
        guard let number = try await lease.acquire(queue, after: status) else { return true }
        startingTerm = number
        defer { startingTerm = nil }
        let term = await consumer.connection.perform { role, connection throws(AMQPError) -> LeaseTerm? in
            guard let after = try role.counts(on: &connection) else { return nil }
            if AMQPConnection.isFromLeader(after) { return LeaseTerm(number, before: before, after: after) }
            // A queue without a leader also reports (0, 0). Only a fetch, which fails without a leader, proves that
            // these counts are real.
            if before == (0, 0) { try connection.expectEmpty(role.queue, channel: TopologyDeclaration.channel) }
            return try role.counts(on: &connection).flatMap { LeaseTerm(number, before: before, after: $0) }
        }
        guard let term = term ?? nil else {
            // The lease keeps its age, because an attempt that has consumed nothing must not restart the wait.
            try await lease.release(
                queue, as: LeaseStatus(term: number, age: status.age, lostConsumers: status.lostConsumers))
            return false
        }
        await consumer.connection.perform { role, connection throws(AMQPError) in
            try role.perform(
                role.machine.leaseAcquired(term, isWithdrawn: role.workload.isWithdrawn, at: .now), on: &connection)
        }
        rule = TakeoverRule(failoverTime: lease.failoverTime)
        deliveriesAtLastCleanup = nil
        if status.term > 0, status.term != releasedTerm?.number { consumer.takeovers.record() }
        service.logger.log(
            level: term.lostConsumers > 0 ? .warning : .debug, "lease acquired",
            metadata: ["queue": "\(queue)", "term": "\(number)", "lost_consumers": "\(term.lostConsumers)"])
        return true
    }

    /// If this process has closed the channel of a term, stores the release, so that another replica can take over.
    func storeRelease() async throws {
        guard let term = await consumer.connection.perform({ role, _ in role.releasedTerm }) ?? nil,
            term != releasedTerm
        else { return }
        try await lease.release(
            queue, as: LeaseStatus(term: term.number, age: .zero, lostConsumers: term.lostConsumers))
        releasedTerm = term
    }
}

extension BrokerConnection<ConsumeRole> {
    func end(term: Int) {
        perform { role, connection throws(AMQPError) in try role.perform(role.machine.end(term: term), on: &connection)
        }
    }

    /// The current term, after a round trip on its channel.
    fileprivate func confirmedTerm() -> Int? {
        perform { role, connection throws(AMQPError) in
            guard let term = role.machine.term else { return nil }
            try connection.sync(channel: role.machine.channel, while: "consuming '\(role.queue)'")
            return term.number
        } ?? nil
    }

    /// The term and the number of deliveries, if all deliveries are acknowledged and the queue's leader has no further
    /// messages; otherwise `nil`.
    /// - Parameter known: if the number of deliveries equals this value, the result is `nil` without a call to the
    ///   broker.
    fileprivate func idleState(unless known: Int?) -> (term: Int, deliveries: Int)? {
        perform { role, connection throws(AMQPError) in
            guard let term = role.machine.term, role.machine.acks.isEmpty, role.machine.deliveries != known,
                let counts = try role.counts(on: &connection), counts.consumers > 0, counts.messages == 0
            else { return nil }
            return (term.number, role.machine.deliveries)
        } ?? nil
    }
}
