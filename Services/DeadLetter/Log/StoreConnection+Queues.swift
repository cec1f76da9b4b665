import CarameloAMQP

extension StoreConnection {
    /// The most messages of a queue that a reader holds. A prefetch has 16 bits.
    static let maxHeld = 60_000

    /// Reads a queue without consuming it: its messages are requeued afterwards, in their order.
    ///
    /// The queue puts requeued messages behind those that were requeued before. So a reading that ends early moves what
    /// it has read behind the rest, and this one always goes to the end.
    ///
    /// Only the latest ``maxHeld`` stay, or the last one would never arrive. Writing that many pages takes longer than
    /// the kernel needs to flush the older records.
    /// - Parameters:
    ///   - window: how many messages the broker may send ahead.
    ///   - end: the id of the message at which to stop.
    ///   - old: the id of an earlier message. It is deleted with all before it.
    func readQueue(
        _ queue: String, window: Int, until end: String, deletingUpTo old: String?,
        each handle: (AMQPMessage) throws -> Void
    ) throws {
        var prefetch = window
        var held = 0
        // How many messages were read after `old`; `nil` before it.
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
        // Not sooner: the broker sends as many more as are acknowledged.
        if let kept { try acknowledge(except: kept) }
        try unsubscribe()
    }
}
