import CarameloAMQP
import Logging

/// Keeps a queue's messages in order, by consuming it only while no other process does. ``LeaseStateMachine`` makes the
/// decisions.
struct SingleConsumer: Sendable {
    let index: Int
    let queue: String
    let lease: any ConsumerLease
    let buffer: DeliveryBuffer
    let connection: BrokerConnection<ConsumeRole>
    let logger: Logger

    /// The time between two looks at the queue. It starts short, because the broker takes a moment to drop a consumer.
    private static let intervals = Duration.milliseconds(50)...Duration.milliseconds(500)

    /// Runs until the task is cancelled.
    func run() async {
        let work = BackgroundWork("lease of \(queue)", logger: logger)
        async let renewing: Void = renew(work)
        await watchQueue(work)
        await renewing
    }

    /// Renews the lease in a task of its own, because calls to the broker block while a queue elects a leader.
    private func renew(_ work: BackgroundWork) async {
        while (try? await Task.sleep(for: LeaseStateMachine.renewalInterval)) != nil, !buffer.isClosed {
            guard let term = buffer.term else { continue }
            await work.attempt { try await lease.renew(queue, term: term) }
        }
    }

    private func watchQueue(_ work: BackgroundWork) async {
        var machine = LeaseStateMachine()
        var fingerprints: [Int] = []
        var interval = Self.intervals.lowerBound
        repeat {
            guard (try? await connection.ready()) != nil, !buffer.isClosed else { return }
            let finding = await connection.perform { role, connection throws(AMQPError) in
                try role.review(index, on: &connection)
            }
            interval = min(interval * 2, Self.intervals.upperBound)
            if case .released = finding { interval = Self.intervals.lowerBound }
            let action = machine.found(finding ?? .unknown, at: .now)
            if action == .wait { continue }
            if await !work.attempt({ try await perform(action, &fingerprints) }) { machine.failed() }
        } while (try? await Task.sleep(for: interval)) != nil
    }

    private func perform(_ action: LeaseStateMachine.Action, _ fingerprints: inout [Int]) async throws {
        switch action {
        case .wait: break
        case .readFingerprints: fingerprints = try await lease.fingerprints(of: queue)
        case .forgetFingerprints(let term): try await lease.forget(fingerprints, of: queue, term: term)
        case .takeOver(let unusedFor, let released, let messages, let lost):
            guard let term = try await lease.acquire(queue, unusedFor: unusedFor, released: released) else { return }
            await connection.perform { role, connection throws(AMQPError) in
                try role.takeOver(index, term: term, messages: messages, lost: lost, on: &connection)
            }
            logger.log(
                level: lost > 0 ? .warning : .debug, "lease acquired",
                metadata: ["queue": "\(queue)", "term": "\(term)", "lost_consumers": "\(lost)"])
        }
    }
}

extension ConsumeRole {
    /// Looks at a queue with a lease. Stops consuming it if the consumer is stale, or not alone: a replica of 0.3 or
    /// earlier knows no lease, and then gets all messages.
    fileprivate mutating func review(
        _ index: Int, on connection: inout AMQPConnection
    ) throws(AMQPError) -> LeaseStateMachine.Finding {
        guard let seen = try look(index, on: &connection) else { return .unknown }
        guard !consumers[index].isPaused, let term = consumers[index].term else {
            if consumers[index].workload.isWithdrawn { return .unknown }
            return .counts(messages: seen.messages, consumers: seen.consumers)
        }
        // A queue without a leader reports no consumers.
        if seen.consumers > 0 { consumers[index].lost = min(consumers[index].lost, seen.consumers - 1) }
        let consumer = consumers[index]
        // Messages that it still holds would come back behind later ones.
        guard consumer.acks.isEmpty else { return .busy }
        let isShared = seen.consumers > consumer.lost + 1
        // Keep an idle lease while the broker counts lost consumers: acquiring it again would take minutes.
        let isStale = consumer.lost == 0 && consumer.isStale()
        guard isShared || isStale else {
            return seen.consumers > 0 && seen.messages == 0 ? .idle(term: term, delivered: consumer.delivered) : .busy
        }
        consumers[index].prefetch = consumers[index].subscription.prefetch
        try requeueAndPause(index, on: &connection)
        return isShared ? .unknown : .released(term: term)
    }

    /// Consumes a queue that still has no consumers but the lost ones.
    ///
    /// There is no slow start. The broker puts returned messages behind those that were returned before, so a consumer
    /// that took only some of them and died would swap them.
    /// - Parameter messages: how many were ready before the lease was acquired.
    fileprivate mutating func takeOver(
        _ index: Int, term: Int, messages: Int, lost: Int, on connection: inout AMQPConnection
    ) throws(AMQPError) {
        guard consumers[index].isPaused, !consumers[index].workload.isWithdrawn else { return }
        guard let seen = try look(index, on: &connection), seen.consumers <= lost else { return }
        let isCounted = AMQPConnection.isFromLeader(seen)
        // The messages have not vanished: the queue has lost its leader.
        guard isCounted || messages == 0 else { return }
        try openChannel(index, on: &connection)
        let consumer = consumers[index]
        consumers[index].term = term
        consumers[index].lost = lost
        consumers[index].firstBatchSize = min(isCounted ? seen.messages : .max, Int(consumer.prefetch))
        // Later terms have lower priorities. If an earlier consumer is alive after all, it keeps receiving the messages,
        // fails to store them, and returns them in their order.
        consumers[index].tag = try connection.consume(
            consumer.subscription.queue, prefetch: consumer.prefetch, channel: consumer.channel,
            arguments: ["x-priority": .int(Self.maxPriority - Int64(term))])
        consumers[index].consumedSince = .now
        consumer.buffer.open(prefetch: Int(consumer.prefetch), term: term)
    }

    /// Ends a term, and so returns its unacknowledged messages to the queue.
    mutating func release(_ index: Int, term: Int?, on connection: inout AMQPConnection) throws(AMQPError) {
        if consumers[index].term == term { try requeueAndPause(index, on: &connection) }
    }
}
