import CarameloAMQP

/// The replies that wait to be sent, by address and oldest first.
struct WaitingReplies {
    /// Replies are best effort, because senders retry. Replies beyond these limits are dropped, to bound memory.
    static let limits = (replies: 10_000, bytes: 64 << 20)
    /// A recipient whose batch takes longer than this counts as unresponsive, and does not hold up the handling of
    /// queries.
    private static let stallTime = Duration.milliseconds(500)

    /// The replies for one address. It exists from the address's first reply until the last batch has been sent.
    private struct Backlog {
        var replies: [Publication] = []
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
    /// - Returns: whether the caller must start a task that sends to this address, and the number of dropped replies.
    mutating func add(_ reply: Publication) -> (isFirst: Bool, dropped: Int) {
        let isFirst = backlogs[reply.routingKey] == nil
        backlogs[reply.routingKey, default: Backlog(batchStart: .now)].replies.append(reply)
        backlogs[reply.routingKey]?.bytes += reply.message.body.count
        count += 1
        bytes += reply.message.body.count
        var dropped = 0
        while let address = overflowingAddress, let newest = backlogs[address]?.replies.popLast() {
            backlogs[address]?.bytes -= newest.message.body.count
            finish([newest])
            dropped += 1
        }
        return (isFirst, dropped)
    }

    /// Takes the oldest replies of an address; `nil` if no reply is waiting, in which case the sending task must end.
    /// The replies count towards the limits until ``finish(_:)`` is called.
    mutating func nextBatch(for address: String) -> [Publication]? {
        let batch = Array(backlogs[address]?.replies.prefix(ChannelPoolRole.maxRoundSize) ?? [])
        guard !batch.isEmpty else {
            backlogs[address] = nil
            return nil
        }
        backlogs[address]?.replies.removeFirst(batch.count)
        backlogs[address]?.batchStart = .now
        backlogs[address]?.bytes -= batch.reduce(0) { $0 + $1.message.body.count }
        return batch
    }

    /// Records that a batch has been sent or dropped.
    mutating func finish(_ batch: [Publication]) {
        count -= batch.count
        bytes -= batch.reduce(0) { $0 + $1.message.body.count }
    }

    private var overflowingAddress: String? {
        if bytes > Self.limits.bytes { return backlogs.max { $0.value.bytes < $1.value.bytes }?.key }
        return count > Self.limits.replies ? backlogs.max { $0.value.replies.count < $1.value.replies.count }?.key : nil
    }
}
