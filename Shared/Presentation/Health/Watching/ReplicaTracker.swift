import CarameloContract

/// Follows the replicas of one service, and distinguishes orderly stops from losses.
struct ReplicaTracker: Sendable {
    /// How long a replica may take to disconnect after it has announced its shutdown.
    private static let noticeLifetime = 15.0

    let service: HealthReporter
    /// The number of connected replicas.
    private(set) var count: Int?
    /// Each replica as it was last listed in a sample, by id.
    private(set) var known: [String: (replica: HealthSample.Replica, time: Double)] = [:]
    /// When a replica last reported that it had lost a connection to the broker.
    private(set) var lastReconnection = -Double.infinity
    private var first: (time: Double, count: Int)?
    /// The times of the announced shutdowns that the count does not show yet.
    private var notices: [Double] = []
    /// The times of the count's increments that no new replica explains yet.
    private var increments: [Double] = []

    init(_ service: HealthReporter) { self.service = service }

    /// Returns the changes since the previous sample.
    /// - Parameter ignoresLosses: whether missing replicas may just be reconnecting.
    mutating func changes(in sample: HealthSample, ignoresLosses: Bool) -> [Incident] {
        let time = sample.time
        let replicas = sample.replicas.filter { $0.service == service }
        let new = replicas.filter { known[$0.id] == nil && $0.startTime > first?.time ?? time }
        notices.removeAll { time - $0 > Self.noticeLifetime }
        for replica in replicas {
            let previous = known.updateValue((replica, time), forKey: replica.id)?.replica
            if replica.isStopping == true, previous?.isStopping != true { notices.append(time) }
            if let previous, replica.lostConnections > previous.lostConnections { lastReconnection = time }
        }
        var changes: [Incident] = []
        if let current = sample.replicaCounts[service], !ignoresLosses || current > count ?? 0 {
            changes = update(to: current, at: time)
        }
        return changes + new.compactMap { replacement(by: $0) }
    }

    func hasStartedReplica(since time: Double) -> Bool { known.values.contains { $0.replica.startTime > time } }

    /// Takes back a loss that has turned out to be an outage of the broker.
    mutating func restore(count earlier: Int) { count = max(count ?? 0, earlier) }

    mutating func forget(before time: Double) {
        known = known.filter { $0.value.time >= time }
        increments.removeAll { $0 < time }
    }

    private mutating func update(to after: Int, at time: Double) -> [Incident] {
        first = first ?? (time, after)
        defer { count = after }
        let isStopped = after == 0 && service != .assistant
        guard let before = count else { return isStopped ? [Incident(.stopped(service), at: time)] : [] }
        if after == before { return [] }
        if after > before {
            increments += repeatElement(time, count: after - before)
            return [Incident(.replicasAdded(service), at: time, before: before, after: after)]
        }
        let announced = min(notices.count, before - after)
        notices.removeFirst(announced)
        if isStopped { return [Incident(.stopped(service), at: time, before: before, after: 0)] }
        // Replicas of 1.1 announce nothing. For them, a decrease that only undoes an increase counts as orderly.
        let hasOldReplica = known.values.contains {
            $0.replica.isStopping == nil && time - $0.time < Self.noticeLifetime
        }
        let expected = hasOldReplica && after >= first?.count ?? 0 ? after : before - announced
        return [
            Incident(.replicasRemoved(service), at: time, before: before, after: expected),
            Incident(.replicasLost(service), at: time, before: expected, after: after),
        ].filter { $0.before != $0.after }
    }

    /// A new replica that has not raised the count has replaced another replica between two samples.
    private mutating func replacement(by replica: HealthSample.Replica) -> Incident? {
        if let index = increments.firstIndex(where: { $0 >= replica.startTime - 1 }) {
            increments.remove(at: index)
            return nil
        }
        let isOrderly = notices.popLast() != nil
        return Incident(isOrderly ? .replicaRolled(service) : .replicaReplaced(service), at: replica.startTime)
    }
}
