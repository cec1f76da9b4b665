/// The durable queue that `helm/publishers` creates for each publisher.
package enum PublisherQueue {
    /// The exchange to which these queues are bound.
    package static let exchange = Exchange.bookingOutcomes
    /// The names that no publisher can have.
    package static let reservedNames: Set = ["booking", "guest", "operator", "upstream"]

    private static let suffix = ".outcomes"

    /// Returns the publisher in a queue name of the form `PUBLISHER.outcomes`; nil for any other name.
    package static func owner(of queue: String) -> String? {
        queue.hasSuffix(suffix) ? String(queue.dropLast(suffix.count)) : nil
    }
}
