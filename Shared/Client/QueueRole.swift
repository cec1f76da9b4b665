import CarameloAMQP

/// Consumes an existing queue with manual acknowledgements. It declares nothing, because a publisher's user may not
/// declare queues.
struct QueueRole: ConnectionRole {
    struct Delivery: Sendable {
        let message: AMQPMessage
        fileprivate let tag: UInt64
        fileprivate let generation: Int
    }

    /// The maximum number of unacknowledged messages.
    static let prefetch: UInt16 = 100
    private static let channel: UInt16 = 1

    private let queue: String
    private let deliveries: AsyncStream<Delivery>.Continuation
    /// Counts the lost connections. A delivery tag is valid only on the connection that delivered the message.
    private var generation = 0

    init(queue: String, deliveries: AsyncStream<Delivery>.Continuation) {
        self.queue = queue
        self.deliveries = deliveries
    }

    func open(on connection: inout AMQPConnection) throws(AMQPError) {
        try connection.openChannel(Self.channel)
        try connection.consume(queue, prefetch: Self.prefetch, channel: Self.channel)
    }

    func receive(_ incoming: AMQPIncoming, on _: inout AMQPConnection) throws(AMQPError) {
        switch incoming {
        case .delivery(let delivery):
            deliveries.yield(Delivery(message: delivery.message, tag: delivery.tag, generation: generation))
        case .consumerCancelled:
            // Reconnecting subscribes again, or reports that the queue was deleted.
            throw AMQPError(.connectionLost, "the broker has cancelled the consumer of '\(queue)'")
        case .confirmed, .refused, .returned, .empty, .blocked, .unblocked: break
        }
    }

    mutating func connectionClosed(_: AMQPError?) { generation += 1 }

    /// Whether the message was delivered on the open connection. Otherwise the broker delivers the message again.
    func isCurrent(_ delivery: Delivery) -> Bool { delivery.generation == generation }

    func acknowledge(_ delivery: Delivery, on connection: inout AMQPConnection) throws(AMQPError) {
        guard isCurrent(delivery) else { return }
        try connection.acknowledge(delivery.tag, multiple: false, channel: Self.channel)
    }
}
