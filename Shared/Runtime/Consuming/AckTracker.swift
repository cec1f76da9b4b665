/// Tracks which messages of a channel have been handled, so that one acknowledgement can cover many messages.
///
/// Deliveries are numbered with consecutive positions, starting at 1. Each event of a bundle has its own position, and
/// a message is done when all of its positions are done.
struct AckTracker {
    /// All positions up to and including this position are done.
    private(set) var lowWaterMark = 0
    /// The positions above `lowWaterMark` that are already done.
    private var doneOutOfOrder: Set<Int> = []
    /// The position of the latest delivery.
    private(set) var lastPosition = 0
    /// The unacknowledged messages, oldest first. Each has its first and last position, and the size of its body.
    private var unacknowledged: [(tag: UInt64, first: Int, last: Int, size: Int)] = []
    /// How many messages are unacknowledged.
    var count: Int { unacknowledged.count }
    /// The total size of the unacknowledged messages' bodies, in bytes.
    private(set) var size = 0
    /// The size of the largest unacknowledged body, in bytes.
    var largestSize: Int { unacknowledged.map(\.size).max() ?? 0 }
    /// Whether all delivered messages are acknowledged.
    var isEmpty: Bool { unacknowledged.isEmpty }

    /// Records the delivery of a message that contains `count` events.
    /// - Returns: the position of the first event. The other events have the following positions.
    @discardableResult
    mutating func record(_ tag: UInt64, _ count: Int, size: Int = 0) -> Int {
        defer { lastPosition += count }
        unacknowledged.append((tag, lastPosition + 1, lastPosition + count, size))
        self.size += size
        return lastPosition + 1
    }

    /// Records positions as done.
    /// - Returns: the tag up to which messages can be acknowledged; `nil` while the oldest message is not done.
    mutating func finish(_ positions: [Int]) -> UInt64? {
        // Messages usually finish in order, and then nothing needs to be stored.
        for position in positions where position > lowWaterMark {
            if position == lowWaterMark + 1 { lowWaterMark = position } else { doneOutOfOrder.insert(position) }
        }
        while doneOutOfOrder.remove(lowWaterMark + 1) != nil { lowWaterMark += 1 }
        let done = unacknowledged.prefix { $0.last <= lowWaterMark }
        size -= done.reduce(0) { $0 + $1.size }
        defer { unacknowledged.removeFirst(done.count) }
        return done.last?.tag
    }

    /// How many positions would remain if these positions were done.
    func remaining(after positions: [Int]) -> Int {
        lastPosition - lowWaterMark - doneOutOfOrder.union(positions).count(where: { $0 > lowWaterMark })
    }

    /// Records all positions as done, including those of messages that are still being handled.
    /// - Returns: the same as ``finish(_:)``.
    mutating func finishAll() -> UInt64? {
        lowWaterMark = lastPosition
        doneOutOfOrder = []
        return finish([])
    }

    /// Removes the messages that are done while an earlier message is still being handled.
    /// - Returns: the tags of the removed messages, which must be acknowledged individually.
    mutating func takeDoneOutOfOrder() -> [UInt64] {
        let done = unacknowledged.filter {
            $0.first <= $0.last && ($0.first...$0.last).allSatisfy(doneOutOfOrder.contains)
        }
        let tags = Set(done.map(\.tag))
        size -= done.reduce(0) { $0 + $1.size }
        unacknowledged.removeAll { tags.contains($0.tag) }
        return done.map(\.tag)
    }
}
