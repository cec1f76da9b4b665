import CarameloAMQP
import CarameloContract

/// Keeps replies out of other publishers' queues, in all services. A reply there would look like an outcome, and many
/// would push the outcomes out.
///
/// The broker can't do that: it doesn't check `reply_to`, and the services may write to any queue. A publisher's only
/// queue with a name that others can guess is `NAME.outcomes`.
extension Delivery {
    /// The message, without its `reply_to` if that may be another publisher's queue.
    /// - Parameters:
    ///   - publisher: the name in the routing key, which the broker has checked like a login.
    ///   - logins: `nil` in a service that does not track logins.
    package func vetted(publisher: String?, logins: (any KnownLogins)?) -> Delivery {
        guard let queue = message.replyTo, let owner = PublisherQueue.owner(of: queue) else { return self }
        if mayReply(toQueueOf: owner, publisher: publisher, logins: logins) { return self }
        Telemetry().replyDropped("other_publisher")
        return withoutReply
    }

    private func mayReply(toQueueOf owner: String, publisher: String?, logins: (any KnownLogins)?) -> Bool {
        if owner == login || owner == publisher { return true }
        if logins?.contains(owner) == true { return false }
        // No publisher can have a queue such as `billing.eu.outcomes` or `operator.outcomes`.
        if Self.publisher(owner) != owner || PublisherQueue.reservedNames.contains(owner) { return true }
        // The service that forwarded the message has already checked the address.
        if RouteTable.find(routingKey)?.route.senders.isEmpty == true { return true }
        // The broker has verified that the sender is somebody else.
        if publisher != nil || login.map(PublisherQueue.reservedNames.contains) == false { return false }
        // No known login has that name. A service that does not track logins replies only if `app_id` is the owner.
        return logins != nil || Self.publisher(message.appID) == owner
    }
}
