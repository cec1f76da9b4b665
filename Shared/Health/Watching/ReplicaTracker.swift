import CarameloContract

/// Compares the replicas of one service in consecutive samples, and distinguishes orderly stops from losses.
struct ReplicaTracker: Sendable {
    let service: HealthReporter
    /// The replicas of the previous sample, by id.
    private(set) var running: [String: ReplicaRoster.Entry] = [:]
    /// The last state of each replica that has ended, by id.
    private(set) var ended: [String: ReplicaRoster.Entry] = [:]
    /// When a replica last reported that it had lost a connection to the broker.
    private(set) var lastReconnection = -Double.infinity
    /// The number of replicas that would be running if every lost replica had been replaced.
    private var expected = 0

    init(_ service: HealthReporter) { self.service = service }

    /// Returns the changes since the previous sample.
    /// - Parameters:
    ///   - start: the time of the first sample. A replica that is older is no addition, even if it replies late.
    ///   - ignoresLosses: whether missing replicas may just be reconnecting.
    mutating func changes(in sample: HealthSample, since start: Double, ignoresLosses: Bool) -> [Incident] {
        let listed = sample.replicas[service] ?? [:]
        let missing = ignoresLosses ? [:] : running.filter { listed[$0.key] == nil }
        var added = listed.filter { running[$0.key] == nil && ($0.value.startTime > start || ended[$0.key] != nil) }
            .map(\.value.startTime)
        for (id, entry) in listed {
            let previous = running.updateValue(entry, forKey: id) ?? ended.removeValue(forKey: id)
            if let previous, entry.lostConnections > previous.lostConnections { lastReconnection = sample.time }
        }
        for (id, entry) in missing { (running[id], ended[id]) = (nil, entry) }

        var changes: [Incident] = []
        var (lost, stopped) = (missing.values.count(where: \.isLost), missing.values.count { !$0.isLost })
        expected = max(expected - stopped, running.count)
        while lost + stopped > 0, let startTime = added.popLast() {
            changes.append(
                Incident(
                    lost > 0 ? .replicaReplaced(service) : .replicaRolled(service),
                    at: max(startTime, sample.time - RecentReplies.maxAge)))
            if lost > 0 { lost -= 1 } else { stopped -= 1 }
        }
        let count = running.count
        func change(_ kind: Incident.Kind, from before: Int, to after: Int) -> [Incident] {
            before == after ? [] : [Incident(kind, at: sample.time, before: before, after: after)]
        }
        if count == 0, service != .assistant { return change(.stopped(service), from: lost + stopped, to: 0) }
        return changes + change(.replicasAdded(service), from: count - added.count, to: count)
            + change(.replicasRemoved(service), from: count + lost + stopped, to: count + lost)
            + change(.replicasLost(service), from: count + lost, to: count)
    }

    func hasStartedReplica(since time: Double) -> Bool { running.values.contains { $0.startTime > time } }

    /// The number of replicas that have ended since `time` without announcing a shutdown.
    func losses(since time: Double) -> Int { ended.values.count { $0.isLost && $0.arrival > time } }

    /// Takes back the losses since `time`, because they have turned out to be an outage of the broker.
    mutating func restore(since time: Double) {
        for (id, entry) in ended where entry.isLost && entry.arrival > time { (running[id], ended[id]) = (entry, nil) }
    }

    /// The last replies of the lost replicas, oldest first. A new replica replaces the earliest loss.
    var lost: (replaced: [ServiceHealth], missing: [ServiceHealth]) {
        let all = ended.filter(\.value.isLost).sorted { ($0.value.arrival, $0.key) < ($1.value.arrival, $1.key) }
            .map(\.value.health)
        let missing = max(0, expected - running.count)
        return (all.dropLast(missing), all.suffix(missing))
    }

    /// Forgets the replicas that ended before `time`, unless a required service has had no replica since then.
    mutating func forget(before time: Double) {
        if running.isEmpty, service != .assistant { return }
        ended = ended.filter { $0.value.arrival >= time }
        expected = running.count + lost.missing.count
    }
}

extension ReplicaRoster.Entry {
    fileprivate var isLost: Bool { health.replica?.isStopping != true }
    fileprivate var lostConnections: Int { health.replica?.lostConnections ?? 0 }
}
