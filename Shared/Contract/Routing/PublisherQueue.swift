/// The durable queue that `helm/publishers` creates for each publisher.
package enum PublisherQueue {
    /// The exchange to which these queues are bound.
    package static let exchange = Exchange.bookingOutcomes
    /// The names that no publisher can have.
    package static let reservedNames: Set = ["booking", "guest", "operator", "upstream"]

    private static let suffix = ".outcomes"

    /// The publisher in a queue's name; `nil` if the name has another form.
    package static func owner(of queue: String) -> String? {
        queue.hasSuffix(suffix) ? String(queue.dropLast(suffix.count)) : nil
    }
}
