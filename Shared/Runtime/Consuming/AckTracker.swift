/// Tracks which messages of a channel are handled, so that one acknowledgement covers many.
///
/// Each event of a bundle has its own position ("place"). A message is done when all its events are.
struct AckTracker {
    /// All places up to this one are done.
    private(set) var lowWaterMark = 0
    /// Places above `lowWaterMark` that are done already.
    private var doneOutOfOrder: Set<Int> = []
    /// The last place given out.
    private(set) var lastPosition = 0
    /// The unacknowledged messages, oldest first, each with its places and the size of its body.
    private var unacknowledged: [(tag: UInt64, first: Int, last: Int, size: Int)] = []
    /// How many messages are unacknowledged.
    var count: Int { unacknowledged.count }
    /// The size of their bodies together.
    private(set) var size = 0
    /// The size of the largest body.
    var largestSize: Int { unacknowledged.map(\.size).max() ?? 0 }
    /// Whether all delivered messages are acknowledged.
    var isEmpty: Bool { unacknowledged.isEmpty }

    /// Records a delivery of `count` events.
    /// - Returns: the place of the first event; the others follow it.
    @discardableResult
    mutating func record(_ tag: UInt64, _ count: Int, size: Int = 0) -> Int {
        defer { lastPosition += count }
        unacknowledged.append((tag, lastPosition + 1, lastPosition + count, size))
        self.size += size
        return lastPosition + 1
    }

    /// Records places as done.
    /// - Returns: the tag up to which messages can be acknowledged; `nil` while an earlier one is still being handled.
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

    /// Whether no message would be left if these places were done.
    func isEmpty(after positions: [Int]) -> Bool {
        lowWaterMark + doneOutOfOrder.union(positions).count(where: { $0 > lowWaterMark }) == lastPosition
    }

    /// Records all places as done, including those that are still being handled.
    /// - Returns: as ``finish(_:)``.
    mutating func finishAll() -> UInt64? {
        lowWaterMark = lastPosition
        doneOutOfOrder = []
        return finish([])
    }

    /// Takes the messages that are done while an earlier one is still being handled.
    /// - Returns: their tags, to be acknowledged singly.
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
