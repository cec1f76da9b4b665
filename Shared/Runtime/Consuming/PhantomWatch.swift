import CarameloAMQP
import Logging

/// Replaces stale consumers and detects phantom consumers, which receive nothing although their queue has messages.
/// A phantom causes a reconnect. If two reconnects do not help, the process ends.
actor PhantomWatch {
    private let queues: [String]
    private let broker: BrokerAccess
    /// How many consecutive checks have found a phantom.
    private var alarms = 0

    /// - Parameter queues: the consumed queues, in the order of the subscriptions.
    init(queues: [String], broker: BrokerAccess) {
        self.queues = queues
        self.broker = broker
    }

    nonisolated var job: BackgroundJob { BackgroundJob("consumer check", every: .seconds(5)) { await self.check() } }

    private func check() async {
        let service = broker.service
        guard let phantoms = await findPhantoms() else { return }
        guard !phantoms.isEmpty else {
            alarms = 0
            service.health.report("phantom", nil)
            return
        }
        alarms += 1
        service.health.report("phantom", "gets nothing from \(phantoms), although messages wait there")
        service.logger.error("connected, but nothing arrives", metadata: ["queues": "\(phantoms)"])
        if alarms > 2 { service.giveUp("a new connection did not help") }
        await broker.consuming.end(because: AMQPError(.connectionLost, "nothing arrives on it although messages wait"))
    }

    /// The queues whose consumers are phantoms; `nil` without a connection.
    private func findPhantoms() async -> [String]? {
        var found: [String] = []
        for (index, queue) in queues.enumerated() {
            let counts = await broker.look(at: queue)
            let isPhantom = await broker.consuming.perform { role, connection throws(AMQPError) in
                try role.check(role.consumers[index], known: counts, on: &connection)
            }
            guard let isPhantom else { return nil }
            if isPhantom { found.append(queue) }
        }
        return found
    }
}

extension ConsumeRole {
    /// Replaces the consumer if it is stale, and returns whether it is a phantom.
    /// - Parameter known: the queue's counts. If they are `nil`, as while an alarm blocks all other connections, this
    ///   connection queries the queue itself.
    fileprivate mutating func check(
        _ consumer: Consumer, known: QueueCounts?, on connection: inout AMQPConnection
    ) throws(AMQPError) -> Bool {
        try perform(consumer.machine.replaceIfStale(at: .now), for: consumer, on: &connection)
        guard deletions.isEmpty else { return false }
        var ready = known?.messages
        if ready == nil { ready = try counts(for: consumer, on: &connection)?.messages }
        if consumer.machine.state != .stopped, let ready { consumer.buffer.recordWaiting(ready) }
        return consumer.machine.checkForPhantom(readyMessages: ready ?? 0, at: .now)
    }
}
