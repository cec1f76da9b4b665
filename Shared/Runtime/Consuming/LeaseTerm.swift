import CarameloAMQP

/// A period in which this process is the only live consumer of a queue.
struct LeaseTerm: Equatable {
    /// How long the first batch waits for messages that were ready, but may have expired since.
    static let firstBatchTimeout = Duration.seconds(2)

    let number: Int
    /// The consumers that the broker still counts although their node is lost.
    var lostConsumers: Int
    /// How many messages the first batch waits for. Duplicates are detected only if that batch contains all
    /// redeliveries.
    var firstBatchSize: Int

    /// Begins a term, unless the queue has gained a consumer or lost its leader while the lease was being acquired.
    /// - Parameters:
    ///   - before: the counts that led to the takeover. Their consumers are considered lost.
    ///   - after: the counts after the lease was acquired.
    init?(_ number: Int, before: QueueCounts, after: QueueCounts) {
        let isFromLeader = AMQPConnection.isFromLeader(after)
        guard after.consumers <= before.consumers, isFromLeader || before == (0, 0) else { return nil }
        self.number = number
        lostConsumers = before.consumers
        // Counts of (0, 0) do not reveal the size of the backlog.
        firstBatchSize = isFromLeader ? after.messages : .max
    }
}
