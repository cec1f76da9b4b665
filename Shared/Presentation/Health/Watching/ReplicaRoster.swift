import CarameloContract

/// The replicas of one service, known by the ids in their replies. Times are seconds since the watch began.
///
/// The broker distributes each round of queries round-robin. A frozen replica leaves its queries unanswered, whereas
/// the queries of a replica that has ended go to the other replicas.
struct ReplicaRoster: Sendable {
    struct Entry: Sendable {
        var health: ServiceHealth
        var arrival: Double
        let startTime: Double
        /// The replica's counters at its previous reply.
        var previous: ServiceHealth.Replica?
        /// The number of rounds since the latest reply that other replicas have answered completely.
        fileprivate var missedRounds = 0
        fileprivate let firstArrival: Double
    }

    /// One missed round proves nothing, because another sampler's queries may have alternated with ours.
    private static let maxMissedRounds = 2

    private(set) var entries: [String: Entry] = [:]
    /// The number of consecutive rounds with an unanswered query.
    private(set) var incompleteRounds = 0
    /// The number of unanswered queries of each round, by the time at which they were sent.
    private var rounds: [Double: Int] = [:]

    /// - Parameter expected: how many replicas there may be, including unknown replicas.
    /// - Returns: the number of queries to send.
    mutating func beginRound(expected: Int, at time: Double) -> Int {
        let isAnyMissing = entries.values.contains { $0.missedRounds > 0 }
        let count = min(max(expected, entries.count), HealthReplies.maxReplicas) * (isAnyMissing ? 2 : 1)
        if count > 0 { rounds[time] = count }
        return count
    }

    mutating func recordFailure(inRound round: Double) {
        if rounds.removeValue(forKey: round) != nil { incompleteRounds += 1 }
    }

    mutating func record(_ health: ServiceHealth, inRound round: Double, at time: Double) {
        let uptime = health.replica?.uptime ?? 0
        var entry =
            entries[health.replicaID]
            ?? Entry(health: health, arrival: time, startTime: time - Double(uptime) / 1_000, firstArrival: time)
        // A second reply in the same round would give an erratic rate.
        if let old = entry.health.replica, uptime - old.uptime >= 500 { entry.previous = old }
        (entry.health, entry.arrival, entry.missedRounds) = (health, time, 0)
        entries[health.replicaID] = entry
        rounds[round]? -= 1
        guard rounds[round] == 0 else { return }
        (rounds[round], incompleteRounds) = (nil, 0)
        for (id, entry) in entries where entry.arrival < round {
            entries[id]?.missedRounds += 1
            if entry.missedRounds + 1 >= Self.maxMissedRounds { entries[id] = nil }
        }
    }

    mutating func remove(where hasEnded: (Entry) -> Bool) { entries = entries.filter { !hasEnded($0.value) } }

    /// The replicas without those that may have replaced another replica whose end is not certain yet.
    /// - Parameter silence: replicas that have not replied since this time are not waited for.
    func settled(ignoringBefore silence: Double) -> [String: Entry] {
        let oldest = entries.values.map(\.arrival).filter { $0 > silence }.min() ?? .infinity
        return entries.filter { !$0.key.isEmpty && $0.value.firstArrival <= oldest }
    }
}

extension ReplicaRoster.Entry {
    /// The replica's recent messages per second in these queues; nil if that rate is unknown.
    func rate(of queues: [String]) -> Double? {
        // A new replica may already have taken over all the work.
        guard let new = health.replica, previous != nil || arrival - startTime < RecentReplies.maxAge else {
            return nil
        }
        let handled = queues.map { new.handled[$0, default: 0] - (previous?.handled[$0] ?? 0) }.reduce(0, +)
        return Double(handled) * 1_000 / Double(max(500, new.uptime - (previous?.uptime ?? 0)))
    }

    /// The bookings that the replica has confirmed since its previous reply.
    var confirmations: ServiceHealth.Confirmations? {
        guard let new = health.replica?.confirmations, let old = previous?.confirmations else { return nil }
        return .init(count: new.count - old.count, milliseconds: new.milliseconds - old.milliseconds)
    }
}
