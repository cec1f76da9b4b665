import CarameloAMQP
import CarameloContract

extension BrokerAccess: StoreBroker {
    /// How long ``flush(_:)`` waits. Its caller tries again.
    private static let flushTimeout = Duration.milliseconds(300)

    package func conclude(_ verdicts: [(Delivery, Verdict)], from source: String) async throws(CancellationError) {
        var trace = service.tracer.map { BatchTrace(verdicts.map(\.0), from: source, $0) }
        var messages: [OutgoingMessage] = []
        for (index, (delivery, verdict)) in verdicts.enumerated() {
            let next = service.consequences(of: verdict, for: delivery, replier)
            messages += trace?.conclude(index, verdict, next) ?? next
        }
        try await publish(messages)
        trace?.confirm()
        trace?.end()
    }

    package func watching<T>(_ handler: () async throws -> T) async rethrows -> T { try await watchdog.time(handler) }

    package func noteRetry(of delivery: Delivery, after error: String, isRefusal: Bool) {
        service.noteRetry(of: delivery, after: error, isRefusal: isRefusal)
    }

    package func consumers(ofEmpty queue: String) async -> Int? {
        guard let seen = await look(at: queue), seen.messages == 0, seen.consumers > 0,
            await isProvenEmpty(QueueName.quarantine(of: queue))
        else { return nil }
        return seen.consumers
    }

    /// Whether the leader of a queue that usually has no consumer reports no ready message.
    private func isProvenEmpty(_ queue: String) async -> Bool {
        guard await look(at: queue)?.messages == 0, (try? await auxiliary.connect()) != nil else { return false }
        let proof: Void? = await auxiliary.perform { _, connection throws(AMQPError) in
            try connection.expectEmpty(queue, channel: PublishingRole.channel)
        }
        return proof != nil
    }

    package func flush(_ queue: String) async -> Duration? {
        // The reply comes behind all deliveries that are on their way in the consumer's channel.
        await consuming.perform { role, connection throws(AMQPError) in try role.ping(queue, on: &connection) }
        let deadline = ContinuousClock.now + Self.flushTimeout
        guard let start = await progress(in: queue) else { return nil }
        while let now = await progress(in: queue), now.since == start.since, .now < deadline {
            // A message that was moved to the quarantine is handled when the child process has ended.
            if now.handled >= start.received { return quarantine.isActive ? nil : .now - now.since }
            guard (try? await Task.sleep(for: .milliseconds(20))) != nil else { return nil }
        }
        return nil
    }

    private func progress(in queue: String) async -> Consumer.Progress? {
        await consuming.perform { role, _ in role.consumer(of: queue)?.progress } ?? nil
    }
}

extension ConsumeRole {
    fileprivate func consumer(of queue: String) -> Consumer? { consumers.first { $0.subscription.queue == queue } }

    /// Makes a round trip in the channel of a queue's consumer.
    fileprivate func ping(_ queue: String, on connection: inout AMQPConnection) throws(AMQPError) {
        guard let consumer = consumer(of: queue), consumer.progress != nil else { return }
        _ = try connection.look(at: queue, channel: consumer.machine.channel)
    }
}
