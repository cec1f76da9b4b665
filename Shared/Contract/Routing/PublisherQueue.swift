/// The durable queue that `helm/publishers` creates for each publisher.
package enum PublisherQueue {
    /// The reason why a publisher's queue takes no events.
    package enum Fault: String, Codable, Sendable {
        /// The queue does not exist.
        case missing
        /// The queue is full, has no binding, or does not respond.
        case refusing
    }

    /// The exchange to which these queues are bound.
    package static let exchange = Exchange.bookingOutcomes
    /// The names that no publisher can have.
    package static let reservedNames: Set = ["booking", "guest", "operator", "upstream"]

    private static let suffix = ".outcomes"

    /// The name of a publisher's queue.
    package static func name(of publisher: String) -> String { publisher + suffix }

    /// Returns the publisher in a routing key of ``exchange``, which has the form `PUBLISHER.STATUS`.
    package static func publisher(inKey routingKey: String) -> String { String(routingKey.prefix { $0 != "." }) }

    /// Returns the publisher in a queue name of the form `PUBLISHER.outcomes`; nil for any other name.
    package static func owner(of queue: String) -> String? {
        queue.hasSuffix(suffix) ? String(queue.dropLast(suffix.count)) : nil
    }
}
