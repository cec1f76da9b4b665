/// Tracks which messages of a channel are handled, so that one acknowledgement covers many.
///
/// Each event of a bundle has its own position ("place"). A message is done when all its events are.
struct AckTracker {
    /// All places up to this one are done.
    private(set) var low = 0
    /// Places above `low` that are done already.
    private var ahead: Set<Int> = []
    /// The last place given out.
    private(set) var high = 0
    /// The unacknowledged messages, oldest first, each with its places and the size of its body.
    private var open: [(tag: UInt64, first: Int, last: Int, size: Int)] = []
    /// How many messages are unacknowledged.
    var count: Int { open.count }
    /// The size of their bodies together.
    private(set) var size = 0
    /// The size of the largest body.
    var largest: Int { open.map(\.size).max() ?? 0 }
    /// Whether all delivered messages are acknowledged.
    var isEmpty: Bool { open.isEmpty }

    /// Records a delivery of `count` events.
    /// - Returns: the place of the first event; the others follow it.
    @discardableResult
    mutating func record(_ tag: UInt64, _ count: Int, size: Int = 0) -> Int {
        defer { high += count }
        open.append((tag, high + 1, high + count, size))
        self.size += size
        return high + 1
    }

    /// Records places as done.
    /// - Returns: the tag up to which messages can be acknowledged; `nil` while an earlier one is still being handled.
    mutating func finish(_ places: [Int]) -> UInt64? {
        // Messages usually finish in order, and then nothing needs to be stored.
        for place in places where place > low { if place == low + 1 { low = place } else { ahead.insert(place) } }
        while ahead.remove(low + 1) != nil { low += 1 }
        let done = open.prefix { $0.last <= low }
        size -= done.reduce(0) { $0 + $1.size }
        defer { open.removeFirst(done.count) }
        return done.last?.tag
    }

    /// Whether no message would be left if these places were done.
    func isEmpty(after places: [Int]) -> Bool { low + ahead.union(places).count(where: { $0 > low }) == high }

    /// Records all places as done, including those that are still being handled.
    /// - Returns: as ``finish(_:)``.
    mutating func finishAll() -> UInt64? {
        low = high
        ahead = []
        return finish([])
    }

    /// Takes the messages that are done while an earlier one is still being handled.
    /// - Returns: their tags, to be acknowledged singly.
    mutating func takeOvertakers() -> [UInt64] {
        let done = open.filter { $0.first <= $0.last && ($0.first...$0.last).allSatisfy(ahead.contains) }
        let tags = Set(done.map(\.tag))
        size -= done.reduce(0) { $0 + $1.size }
        open.removeAll { tags.contains($0.tag) }
        return done.map(\.tag)
    }
}
