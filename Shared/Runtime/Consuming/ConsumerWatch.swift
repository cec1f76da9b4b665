import CarameloAMQP

/// Detects a faulty consumer by comparing its state with the counts of its queue. The check runs every 5 s while the
/// queue is in use, and otherwise every 30 s. The counts come from another connection, because the consumer's node may
/// be cut off from its cluster.
actor ConsumerWatch {
    private enum Fault: String {
        case noLeader = "the queue has no leader"
        case phantom = "the consumer receives nothing, although messages are ready"
        case shared = "another program consumes the queue, and can lose or reorder its commands"
    }

    private let consumer: Consumer
    private let broker: BrokerAccess
    private var lastCheck: ContinuousClock.Instant?
    /// The number of consecutive checks that have found a fault. From the third, the fault is reported as a stall.
    private var consecutiveFaults = 0
    /// The previous counts, and whether this replica had handled no message since the counts before them.
    private var previous: (time: ContinuousClock.Instant, consumers: Int, handled: Int, wasIdle: Bool)?

    init(_ consumer: Consumer, _ broker: BrokerAccess) {
        self.consumer = consumer
        self.broker = broker
    }

    nonisolated var job: BackgroundJob { BackgroundJob("consumer check", every: .seconds(5)) { await self.check() } }

    private func check() async {
        let isDue = lastCheck.map { .now - $0 >= .seconds(30) } ?? true
        guard consumer.workload.isActive || isDue || consecutiveFaults > 1 || (consumer.buffer.readyInQueue ?? 0) > 0
        else { return }
        let fault = consumer.buffer.isOpen ? await findFault() : nil
        lastCheck = fault == .phantom ? nil : .now
        consecutiveFaults = fault == nil ? 0 : consecutiveFaults + 1
        broker.health.reportStall(
            of: consumer.queue, .consumer, consecutiveFaults > 2 ? fault?.rawValue : nil, age: .seconds(10))
        if fault == .phantom {
            await consumer.connection.end(because: AMQPError(.connectionLost, Fault.phantom.rawValue))
        }
    }

    /// The broker prefers one replica, so under a light load the others are idle. If that replica is lost while it
    /// holds no message, the only signs of the takeover are a lower consumer count and work for an idle replica.
    private func detectTakeover(consumers: Int) {
        let handled = consumer.workload.handledCount
        let isIdle = handled == previous?.handled ?? 0
        if let previous, previous.wasIdle, !isIdle, consumers < previous.consumers, !consumer.subscription.isQuery {
            consumer.takeovers.record(after: previous.time)
        }
        previous = (.now, consumers, handled, isIdle)
    }

    private func findFault() async -> Fault? {
        guard let counts = await broker.inspector.queueCounts(of: consumer.queue), AMQPConnection.isFromLeader(counts)
        else {
            return .noLeader
        }
        consumer.buffer.recordReadyInQueue(counts.messages)
        detectTakeover(consumers: counts.consumers)
        return await consumer.connection.perform { role, connection throws(AMQPError) -> Fault? in
            if role.machine.checkForPhantom(readyMessages: counts.messages, at: .now) { return .phantom }
            if let term = role.machine.term, counts.consumers > term.lostConsumers + 1 { return .shared }
            let actions = role.machine.stopIfStale(distrustsSilence: connection.majorVersion < 4, at: .now)
            try role.perform(actions, on: &connection)
            try role.start(on: &connection)
            return nil
        } ?? nil
    }
}
