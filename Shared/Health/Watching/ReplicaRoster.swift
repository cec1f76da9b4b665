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
        /// When the query of the latest reply was sent.
        fileprivate var round = 0.0
        fileprivate let firstArrival: Double
    }

    /// One missed round proves nothing, because another sampler's queries may have alternated with ours.
    private static let maxMissedRounds = 2

    private(set) var entries: [String: Entry] = [:]
    /// The number of consecutive rounds with an unanswered query.
    private(set) var incompleteRounds = 0
    /// The number of unanswered queries of each round, by the time at which they were sent.
    private var rounds: [Double: Int] = [:]
    /// When a replica was last found to have ended.
    private var lastRemoval = -Double.infinity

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

    /// - Returns: whether the reply is the newest information about its replica.
    mutating func record(_ health: ServiceHealth, inRound round: Double, at time: Double) -> Bool {
        let known = entries[health.replicaID]
        // A late reply must neither replace a newer reply, nor bring back a replica that has ended since the query.
        let isNewest = known.map { ($0.health.uptime, $0.round) <= (health.uptime, round) } ?? (round >= lastRemoval)
        if isNewest {
            let startTime = time - Double(health.uptime) / 1_000
            var entry = known ?? Entry(health: health, arrival: time, startTime: startTime, firstArrival: time)
            // A second reply in the same round would give an erratic rate.
            if let old = entry.health.replica, health.uptime - old.uptime >= 500 { entry.previous = old }
            (entry.health, entry.arrival, entry.round, entry.missedRounds) = (health, time, round, 0)
            entries[health.replicaID] = entry
        }
        rounds[round]? -= 1
        guard rounds[round] == 0 else { return isNewest }
        (rounds[round], incompleteRounds) = (nil, 0)
        for (id, entry) in entries where entry.arrival < round { entries[id]?.missedRounds += 1 }
        remove(at: time) { $0.missedRounds >= Self.maxMissedRounds }
        return isNewest
    }

    mutating func remove(at time: Double, where hasEnded: (Entry) -> Bool) {
        for (id, entry) in entries where hasEnded(entry) { (entries[id], lastRemoval) = (nil, time) }
    }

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
