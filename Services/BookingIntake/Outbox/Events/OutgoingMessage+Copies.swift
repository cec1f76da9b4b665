import CarameloAMQP
import CarameloContract
import CarameloRuntime

extension OutgoingMessage {
    /// The services' copy of an event, sent directly to one queue. As in a retry, headers contain the original exchange
    /// and routing key.
    /// - Parameter body: derives the body from the event's JSON.
    func copy(toQueue queue: String, body: ([UInt8]) -> [UInt8] = { $0 }) -> OutgoingMessage {
        var copy = internalOnly.message
        copy.body = body(copy.body)
        copy.headers[FailureHeader.exchange] = .text(Exchange.eventBundles)
        copy.headers[FailureHeader.routingKey] = .text(routingKey)
        return OutgoingMessage(to: "", routingKey: queue, message: copy)
    }

    /// The copies of an event that Caramelo's services receive instead of its bundle when the passenger's mail is
    /// urgent. The bindings would queue the event behind notifier's backlog.
    /// - Parameter needsMail: whether notifier gets a copy.
    func urgentCopies(along route: Route, needsMail: Bool) -> [OutgoingMessage] {
        let otherQueues = route.queues.filter { ![QueueName.notifierSettled, QueueName.notifierChanged].contains($0) }
        return ((needsMail ? [QueueName.notifierResends] : []) + otherQueues).map { copy(toQueue: $0) }
    }

    /// A copy of an outcome for the listeners of the exchange `booking_outcomes`. The broker permissions of
    /// booking-intake do not allow publishing to that exchange. The copy is therefore routed there by a second routing key in
    /// the `BCC` header, which the broker removes.
    func copy(forPublisher publisher: String, _ status: String) -> OutgoingMessage {
        var message = message
        message.headers["BCC"] = .array([.text(RoutingKey.forPublishers)])
        return OutgoingMessage(
            to: Exchange.eventBundles, routingKey: "\(publisher).\(status)", isMandatory: false,
            message: message)
    }
}
