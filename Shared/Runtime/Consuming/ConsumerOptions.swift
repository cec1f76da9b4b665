/// The properties of a subscription that a ``ConsumerStateMachine`` depends on.
struct ConsumerOptions {
    /// The random consumer priority of this process. One replica gets all the messages that it can take, and the other
    /// replicas get the overflow. Equal shares would result in small batches, which cost the broker and the databases
    /// much more.
    private static let processPriority = Int64.random(in: 1...ConsumerStateMachine.maxPriority)

    var minPrefetch: UInt16
    var maxPrefetch: UInt16
    /// `nil` for queries, which replicas share equally because a client waits for each reply.
    var priority: Int64?
    var needsLease: Bool
    /// True if messages are handled singly. A slow message must then neither use up the prefetch nor cause the
    /// redelivery of later messages.
    var acknowledgesOutOfOrder: Bool

    init(_ subscription: Subscription) {
        minPrefetch = subscription.minPrefetch
        maxPrefetch = subscription.prefetch
        priority = subscription.isQuery ? nil : Self.processPriority
        needsLease = subscription.lease != nil
        acknowledgesOutOfOrder = subscription.batchLimit == 1
    }
}
