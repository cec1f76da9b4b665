import CarameloAMQP
import CarameloContract
import CarameloRuntime

extension OutgoingMessage {
    /// The copies of an event that Caramelo's services receive instead of its bundle when the passenger's mail is
    /// urgent.
    ///
    /// The bindings would queue the event behind notifier's backlog, and cannot be changed while older replicas still
    /// declare them. Each copy is therefore sent directly to its queue. As in a retry, headers contain the original
    /// exchange and routing key.
    func urgentCopies(along route: Route) -> [OutgoingMessage] {
        var copy = internalOnly.message
        copy.headers[FailureHeader.exchange] = .text(Exchange.eventBundles)
        copy.headers[FailureHeader.routingKey] = .text(route.key)
        let otherQueues = route.queues.filter { ![QueueName.notifications, QueueName.changedBookings].contains($0) }
        return ([QueueName.urgentMails] + otherQueues).map { OutgoingMessage(to: "", routingKey: $0, message: copy) }
    }
}
