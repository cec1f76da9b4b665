/// The replies that wait to be sent, oldest first.
struct WaitingReplies {
    /// Replies are best effort, because senders retry. Replies beyond these limits are dropped, to bound memory.
    static let limits = (replies: 10_000, bytes: 64 << 20)
    /// The most replies that share a round trip to the broker.
    static let batchSize = 256

    private var replies: [Reply] = []
    private var bytes = 0

    /// Whether so much waits that no more queries should be handled for now.
    var isCrowded: Bool { replies.count >= Self.batchSize || bytes >= 256 << 10 }

    /// - Returns: false if there is no room for it.
    mutating func add(_ reply: Reply) -> Bool {
        guard replies.count < Self.limits.replies, bytes + reply.body.count <= Self.limits.bytes else { return false }
        replies.append(reply)
        bytes += reply.body.count
        return true
    }

    /// Takes the oldest replies; `nil` if none waits.
    mutating func nextBatch() -> [Reply]? {
        if replies.isEmpty { return nil }
        let batch = Array(replies.prefix(Self.batchSize))
        replies.removeFirst(batch.count)
        bytes -= batch.reduce(0) { $0 + $1.body.count }
        return batch
    }
}
