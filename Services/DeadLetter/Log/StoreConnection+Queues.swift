import CarameloAMQP

extension StoreConnection {
    /// The maximum number of unacknowledged messages that a reader holds. AMQP limits a prefetch count to 16 bits.
    static let maxHeld = 60_000

    /// Reads a queue without removing its messages: they are requeued afterwards, in their original order.
    ///
    /// The broker puts requeued messages behind the messages that were requeued earlier. A read that ends early would
    /// therefore reorder the queue, so this method always reads up to `end`.
    ///
    /// If the queue has more than ``maxHeld`` messages, the oldest are deleted, because the last message could
    /// otherwise never be delivered. This is safe: writing that many pages takes longer than the kernel needs to flush
    /// the older records.
    /// - Parameters:
    ///   - window: the number of messages that the broker may send ahead.
    ///   - end: the id of the message at which to stop.
    ///   - old: the id of an earlier message. That message and all messages before it are deleted.
    func readQueue(
        _ queue: String, window: Int, until end: String, deletingUpTo old: String?,
        each handle: (AMQPMessage) throws -> Void
    ) throws {
        var prefetch = window
        var held = 0
        // The number of messages read after `old`, or `nil` until `old` has been read.
        var kept: UInt64?
        try subscribe(queue, from: nil, prefetch: prefetch)
        while let (message, _) = try next() {
            held += 1
            kept = old != nil && message.messageID == old ? 0 : kept.map { $0 + 1 }
            if message.messageID == end { break }
            try handle(message)
            guard held == prefetch else { continue }
            if prefetch < Self.maxHeld {
                prefetch = min(prefetch + window, Self.maxHeld)
                try raisePrefetch(to: prefetch)
            } else {
                held -= Self.window
                try acknowledge(except: UInt64(held))
            }
        }
        // Acknowledge only at the end, because the broker sends one more message for each acknowledged message.
        if let kept { try acknowledge(except: kept) }
        try unsubscribe()
    }
}
