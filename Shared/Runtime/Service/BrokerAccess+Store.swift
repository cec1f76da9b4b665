import CarameloAMQP
import CarameloContract

extension BrokerAccess: StoreBroker {
    /// How long ``flush(_:)`` waits before it returns `nil`. The caller then tries again.
    private static let flushTimeout = Duration.milliseconds(300)

    package var canConclude: Bool {
        // The holder of a lease continues without the connections for replies, because it may be the only replica.
        let holdsLease = consumers.contains { $0.subscription.lease != nil && $0.buffer.isOpen }
        return publisher.monitor.isOpen && (holdsLease || replier.monitors.allSatisfy(\.isOpen))
    }

    package var slownessGrade: Int? {
        let slowness = health.slowness
        return slowness.isMeasured ? slowness.grade : nil
    }

    package func conclude(_ dispositions: [(Delivery, Disposition)], from source: String)
        async throws(CancellationError)
    {
        var trace = service.tracer.map { BatchTrace(dispositions.map(\.0), from: source, $0) }
        var messages: [OutgoingMessage] = []
        for (index, (delivery, disposition)) in dispositions.enumerated() {
            let outgoing = service.apply(disposition, to: delivery, replier)
            messages += trace?.conclude(index, disposition, outgoing) ?? outgoing
        }
        try await publish(messages)
        trace?.confirm()
        trace?.end()
    }

    package func withWatchdog<T>(_ handler: () async throws -> T) async rethrows -> T {
        try await watchdog.time(handler)
    }

    package func recordRetry(of delivery: Delivery, after error: String, isRefusal: Bool) {
        service.recordRetry(of: delivery, after: error, isRefusal: isRefusal)
    }

    package func consumerID(of queue: String) -> String? { consumer(of: queue)?.buffer.consumerID }

    package func consumers(of queue: String) async -> Int? {
        await inspector.queueCounts(of: queue).flatMap { $0.consumers > 0 ? $0.consumers : nil }
    }

    package func consumers(ofEmpty queue: String) async -> Int? {
        await auxiliary.perform { role, connection throws(AMQPError) in
            let quarantine = QueueName.quarantine(of: queue)
            guard let counts = try role.topology.queueCounts(of: queue, on: &connection), counts.messages == 0,
                counts.consumers > 0,
                try role.topology.queueCounts(of: quarantine, on: &connection)?.messages == 0
            else { return nil }
            // The fetch also proves that the counts are from a node of the cluster's majority.
            try connection.expectEmpty(quarantine, channel: TopologyDeclaration.channel)
            return counts.consumers
        } ?? nil
    }

    package func flush(_ queue: String) async -> Duration? {
        guard let connection = consumer(of: queue)?.connection, await connection.reachesLeader(),
            let start = await connection.progress
        else { return nil }
        let deadline = ContinuousClock.now + Self.flushTimeout
        while let now = await connection.progress, now.since == start.since, .now < deadline {
            // Messages that were moved to the quarantine count as handled only when the child process has ended.
            if now.acks.lowWaterMark >= start.acks.lastPosition { return quarantine.isActive ? nil : .now - now.since }
            guard (try? await Task.sleep(for: .milliseconds(20))) != nil else { return nil }
        }
        return nil
    }

    private func consumer(of queue: String) -> Consumer? { consumers.first { $0.queue == queue && $0.buffer.isOpen } }
}

extension BrokerConnection<ConsumeRole> {
    /// The start of the consumer's subscription, and its acknowledgements; `nil` if the consumer is not subscribed.
    fileprivate var progress: (since: ContinuousClock.Instant, acks: AckTracker)? {
        perform { role, _ in role.machine.isSubscribed ? (role.machine.subscribedAt, role.machine.acks) : nil } ?? nil
    }

    /// Makes a round trip to the queue's leader, whose reply arrives after all deliveries that are in flight.
    ///
    /// Another connection has just reached the leader. If this connection's node reports no consumers, the node is
    /// therefore cut off from its cluster. For a queue without a lease, the connection is then closed, so that it moves
    /// to another node.
    fileprivate func reachesLeader() -> Bool {
        perform { role, connection throws(AMQPError) in
            guard role.machine.isSubscribed else { return false }
            let counts = try connection.counts(of: role.queue, channel: role.machine.channel)
            if counts?.consumers == 0, role.machine.term == nil {
                throw AMQPError(.connectionLost, "the broker node can't reach '\(role.queue)'")
            }
            return counts?.consumers ?? 0 > 0
        } ?? false
    }
}
