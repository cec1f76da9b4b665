import CarameloAMQP
import CarameloContract
import CarameloRuntime

extension OutgoingMessage {
    /// The copies of an event for our own services, in place of its bundle, if the passenger's mail is urgent.
    ///
    /// The bindings would put the event behind notifier's backlog, and they cannot change while older replicas declare
    /// them. So each copy is addressed to its queue, and has its origin in headers, like a retry.
    func urgentCopies(along route: Route) -> [OutgoingMessage] {
        var copy = onlyForUs.message
        copy.headers[FailureHeader.exchange] = .text(Exchange.eventBundles)
        copy.headers[FailureHeader.routingKey] = .text(route.key)
        let otherQueues = route.queues.filter { ![QueueName.notifications, QueueName.changedBookings].contains($0) }
        return ([QueueName.urgentMails] + otherQueues).map { OutgoingMessage(to: "", routingKey: $0, message: copy) }
    }
}
