import CarameloAMQP

/// The replies that wait to be sent, by address and oldest first.
struct WaitingReplies {
    /// Replies are best effort, because senders retry. Replies beyond these limits are dropped, to bound memory.
    static let limits = (replies: 10_000, bytes: 64 << 20)
    /// A recipient whose batch takes longer than this counts as unresponsive, and does not hold up the handling of
    /// queries.
    private static let stallTime = Duration.milliseconds(500)

    /// The message to publish instead of a reply that cannot be delivered.
    struct Fallback: Sendable {
        /// The number of bytes that `publication` retains.
        let size: Int
        let publication: @Sendable () -> Publication
    }

    struct Entry: Sendable {
        let publication: Publication
        var fallback: Fallback?

        var size: Int { publication.message.body.count + (fallback?.size ?? 0) }
    }

    /// The replies for one address. It exists from the address's first reply until the last batch has been sent.
    private struct Backlog {
        var replies: [Entry] = []
        var bytes = 0
        var batchStart: ContinuousClock.Instant
    }

    private var backlogs: [String: Backlog] = [:]
    private var count = 0
    private var bytes = 0

    /// Whether so many replies wait for responsive recipients that the handling of queries should pause.
    func isBacklogged(at now: ContinuousClock.Instant = .now) -> Bool {
        let responsive = backlogs.values.filter { now - $0.batchStart < Self.stallTime }
        let replyCount = responsive.reduce(0) { $0 + $1.replies.count }
        let byteCount = responsive.reduce(0) { $0 + $1.bytes }
        return replyCount >= 256 || byteCount >= 256 << 10
    }

    /// When the latest unfinished batch began; `nil` if all replies have been sent.
    var lastProgress: ContinuousClock.Instant? { backlogs.values.map(\.batchStart).max() }

    /// Adds a reply. If the limits are exceeded, the newest replies of the address with the largest backlog are
    /// dropped.
    /// - Returns: whether the caller must start a task that sends to this address, and the dropped replies.
    mutating func add(_ reply: Entry) -> (isFirst: Bool, dropped: [Entry]) {
        let address = reply.publication.routingKey
        let isFirst = backlogs[address] == nil
        backlogs[address, default: Backlog(batchStart: .now)].replies.append(reply)
        backlogs[address]?.bytes += reply.size
        count += 1
        bytes += reply.size
        var dropped: [Entry] = []
        while let address = overflowingAddress, let newest = backlogs[address]?.replies.popLast() {
            backlogs[address]?.bytes -= newest.size
            finish([newest])
            dropped.append(newest)
        }
        return (isFirst, dropped)
    }

    /// Takes the oldest replies of an address; `nil` if no reply is waiting, in which case the sending task must end.
    /// The replies count towards the limits until ``finish(_:)`` is called.
    mutating func nextBatch(for address: String) -> [Entry]? {
        let batch = Array(backlogs[address]?.replies.prefix(ChannelPoolRole.maxRoundSize) ?? [])
        guard !batch.isEmpty else {
            backlogs[address] = nil
            return nil
        }
        backlogs[address]?.replies.removeFirst(batch.count)
        backlogs[address]?.batchStart = .now
        backlogs[address]?.bytes -= batch.reduce(0) { $0 + $1.size }
        return batch
    }

    /// Records that a batch has been sent or dropped.
    mutating func finish(_ batch: [Entry]) {
        count -= batch.count
        bytes -= batch.reduce(0) { $0 + $1.size }
    }

    private var overflowingAddress: String? {
        if bytes > Self.limits.bytes { return backlogs.max { $0.value.bytes < $1.value.bytes }?.key }
        return count > Self.limits.replies ? backlogs.max { $0.value.replies.count < $1.value.replies.count }?.key : nil
    }
}
