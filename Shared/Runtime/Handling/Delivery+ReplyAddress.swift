import CarameloAMQP
import CarameloContract

/// Prevents a sender from directing replies to another publisher's queue. A reply in that queue would look like an
/// outcome, and many replies would push the real outcomes out of the queue.
///
/// The broker cannot prevent this, because it does not check `reply_to`, and the services may write to any queue. Only
/// queues named `NAME.outcomes` need protection, because the names of a publisher's other queues cannot be guessed.
extension Delivery {
    /// Returns the message without its `reply_to` if that address may be another publisher's queue, and otherwise
    /// unchanged.
    /// - Parameters:
    ///   - publisher: the publisher name in the routing key, which the broker has checked like a login.
    ///   - logins: `nil` in a service that does not track logins.
    package func checkingReplyAddress(publisher: String?, logins: (any KnownLogins)?) -> Delivery {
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
        // The broker has verified that the sender is a publisher other than the queue's owner.
        let hasPublisherLogin = login.map(PublisherQueue.reservedNames.contains) == false
        if publisher != nil || hasPublisherLogin { return false }
        // The owner is not a known login. A service that does not track logins replies only if `app_id` names the
        // owner.
        return logins != nil || Self.publisher(message.appID) == owner
    }
}
