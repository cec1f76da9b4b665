import CarameloAMQP
import CarameloConnections
import CarameloContract

/// Publishes the events that a listener's queue has refused before.
extension BrokerAccess {
    /// Publishes events without retrying.
    /// - Returns: for each event, whether all of its queues have accepted it.
    package func offer(_ events: [Publication]) async throws -> [Bool] {
        let unconfirmed = Set(try await publishOnce(events).map(\.index))
        for index in unconfirmed { publisher.listeners.refusals.record(events[index], logger: service.logger) }
        return events.indices.map { !unconfirmed.contains($0) }
    }

    /// Publishes an event of `booking_outcomes` to its publisher's queue, and to no other listener.
    ///
    /// Without the header `BCC`, the event matches only the binding of the publisher's own exchange, which refuses
    /// what it cannot pass to the queue. The broker returns the event if the name has no such exchange.
    /// - Returns: nil if the queue has accepted the event, or if the name has no queue that the broker should have.
    package func offer(toPublisher event: Publication) async throws -> PublisherQueue.Fault? {
        var message = event.message
        message.headers["BCC"] = nil
        let copy = Publication(message, to: event.exchange, routingKey: event.routingKey)
        guard let reason = try await publishOnce([copy]).first?.reason, !reason.isReturn else { return nil }
        publisher.listeners.refusals.record(event, logger: service.logger)
        let queue = PublisherQueue.name(of: PublisherQueue.publisher(inKey: event.routingKey))
        return await inspector.isMissing(queue) ? .missing : .refusing
    }

    /// Uses a new connection, so that a listener's queue cannot delay other messages.
    private func publishOnce(_ events: [Publication]) async throws -> [Unconfirmed] {
        let connection = service.connection("refused events", .auxiliary, PublishingRole())
        defer { Task { await connection.stop() } }
        await connection.start()
        return try await withTaskCancellationHandler {
            try await connection.publish(events)
        } onCancel: {
            Task { await connection.stop() }
        }
    }
}
