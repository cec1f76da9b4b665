import CarameloAMQP
import CarameloContract

/// Rejects messages that reached a queue by bypassing its bindings.
///
/// Up to RabbitMQ 3.13, topic permissions check only the routing key, not the headers CC and BCC, which route further
/// copies. A publisher that may send one command could use them to put any other command into its queue.
extension ServiceContext {
    /// Passes messages to the handler if the queue is bound for their routing keys. Unknown commands are deferred for a
    /// newer replica, and all other messages become dead letters.
    /// - Throws: any error of the handler.
    func handle(_ batch: [Delivery], by subscription: Subscription) async throws -> [Disposition] {
        let refusals = batch.map { delivery -> Disposition? in
            guard let refusal = topology.refusal(of: delivery) else { return nil }
            guard delivery.isUnknownCommand, !delivery.isDeadLetteredReply else { return refusal }
            // A command of an ordered queue waits in the service's store, where it keeps its position.
            return subscription.lease == nil ? delivery.deferredAsUnknown(on: retrySchedule, logger: logger) : nil
        }
        let accepted = zip(batch, refusals).compactMap { $1 == nil ? $0 : nil }
        guard accepted.count < batch.count else { return try await subscription.handle(batch) }
        var remaining = accepted.isEmpty ? [] : try await subscription.handle(accepted)[...]
        // Merge the handler's dispositions with the refusals, in the order of the batch.
        return refusals.map { $0 ?? remaining.popFirst() ?? .unhandled }
    }
}

extension TopologyDeclaration {
    /// The dead-letter disposition for a message that bypassed its queue's bindings; `nil` for a legitimate message.
    fileprivate func refusal(of delivery: Delivery) -> Disposition? {
        guard delivery.exchange == Exchange.main else { return nil }
        // A dead letter that a service has sent directly to the queue carries the exchange and routing key of the
        // failed message, so the bindings do not apply.
        if delivery.queue == QueueName.deadLetters, delivery.isFromDefaultExchange { return nil }
        let bindings = keys[delivery.queue] ?? []
        let isBound =
            bindings.contains(delivery.routingKey)
            || bindings.contains { RoutingKey.binding($0, matches: delivery.routingKey) }
            || delivery.hasMovedKey
        if isBound, !delivery.isDeadLetteredReply { return nil }
        if isBound {
            return .deadLetter(
                reason: DeadLetterReason.wrongRoutingKey,
                detail:
                    "not a command: the broker has dead-lettered a reply or an event here from another application's queue"
            )
        }
        let detail = """
            the queue is not bound for the routing key '\(delivery.routingKey)': the message was routed by a \
            CC or BCC header, or by a binding that Caramelo does not declare
            """
        return .deadLetter(reason: DeadLetterReason.wrongRoutingKey, detail: detail)
    }
}

extension Delivery {
    /// Whether the message's routing key has moved between queues, and this is one of them. Either may be bound.
    fileprivate var hasMovedKey: Bool {
        guard let (route, publisher) = RouteTable.find(routingKey), publisher == nil else { return false }
        return route.formerQueue != nil && route.leads(to: queue)
    }

    /// Whether the message is a reply or an event that the broker has dead-lettered. The owner of any queue can make
    /// our main exchange its dead-letter exchange, with any routing key, and so bypass the topic permissions. An event
    /// may have all the fields of a command, and would then be accepted as that command.
    fileprivate var isDeadLetteredReply: Bool {
        guard message.headers["x-death"] != nil, let type = message.type else { return false }
        return type.hasSuffix(".answer") || RouteTable.find(type)?.route.kind == .event
    }
}
