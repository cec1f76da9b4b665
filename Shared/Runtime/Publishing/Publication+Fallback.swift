import CarameloAMQP
import CarameloContract

// The broker refuses a message if any of its queues refuses it, and does not say which queue. Publishing the same
// message again would block the publisher, and would give the other queues another copy each time. A refused message is
// therefore replaced by a fallback, which goes through the default exchange, to which no listener can bind.

extension Publication {
    /// Whether only listeners receive this message. Our own services receive events in bundles, under other keys.
    var isForListeners: Bool {
        if listenersExchange == PublisherQueue.exchange { return true }
        return RouteTable.find(routingKey)?.route.kind == .event && exchange != Exchange.deadLetters
    }

    /// The exchange to which listeners bind for this message.
    var listenersExchange: String {
        exchange == Exchange.eventBundles && message.headers["BCC"] != nil ? PublisherQueue.exchange : exchange
    }

    /// Identifies the messages that reach the same listeners.
    var kind: SubscriberTracker.Kind { SubscriberTracker.Kind(exchange: listenersExchange, routingKey: routingKey) }

    /// The messages to publish instead of this message after a refusal; `nil` if the message must be repeated
    /// unchanged.
    var fallback: [Publication]? { isForListeners ? wrappedForStorage : direct }

    /// The event wrapped in an `event.refused` message, whose consumer stores the event and publishes it later.
    private var wrappedForStorage: [Publication]? {
        let event = RefusedEvent(
            exchange: listenersExchange, routingKey: routingKey, eventID: message.messageID ?? MessageID.random(),
            properties: Base64.encode(message.encodedProperties ?? []),
            body: String(decoding: message.body, as: UTF8.self))
        let wrapped = OutgoingMessage.between(services: RoutingKey.eventRefused, event, causedBy: nil)
        return wrapped.publication(by: message.appID ?? "unknown").direct
    }

    /// Copies of a message for our own services, addressed directly to each of their queues. As in a retry, headers
    /// record the original exchange and routing key.
    private var direct: [Publication]? {
        if exchange == Exchange.deadLetters, message.headers[FailureHeader.queue] != nil {
            return [Publication(message, to: "", routingKey: QueueName.deadLetters)]
        }
        guard exchange == Exchange.main, let route = RouteTable.find(routingKey)?.route, route.key == routingKey
        else { return nil }
        var copy = message
        copy.headers[FailureHeader.exchange] = .text(exchange)
        copy.headers[FailureHeader.routingKey] = .text(routingKey)
        return route.queues.map { Publication(copy, to: "", routingKey: $0) }
    }
}

extension RefusedEvent {
    /// The event as it was first published; `nil` if its properties are damaged.
    package var publication: Publication? {
        guard let encoded = Base64.decode(properties),
            var message = AMQPMessage(body: Array(body.utf8), encodedProperties: encoded)
        else { return nil }
        // The broker routes by these headers, so they are not taken from the sender.
        let isForPublisher = exchange == PublisherQueue.exchange
        message.headers["CC"] = nil
        message.headers["BCC"] = isForPublisher ? .array([.text(RoutingKey.forPublishers)]) : nil
        return Publication(
            message, to: isForPublisher ? Exchange.eventBundles : exchange, routingKey: routingKey, isMandatory: false)
    }
}
