import CarameloContract

/// Derives incidents from consecutive health samples.
struct IncidentLog: Sendable {
    /// How long a step must fail to count as stalled. A starting replica subscribes to its queues one by one.
    private static let minStall = 1.5
    /// How long the services may take to reconnect after an outage of the broker.
    private static let reconnectionTime = 10.0

    /// The incidents, in the order in which they were detected.
    private(set) var incidents: [Incident] = []
    /// When each replica was last listed in a sample, by id.
    private(set) var lastSeen: [String: Double] = [:]
    private var start: Double?
    private var replicaCounts: [HealthReporter: Int] = [:]
    private var lastIncrease: [HealthReporter: Double] = [:]
    /// When each of the current faults was first seen.
    private var faults: [Incident.Kind: Double] = [:]
    private var lastOutage = -Double.infinity

    mutating func add(_ sample: HealthSample, _ report: HealthReport) {
        let time = sample.time
        start = start ?? time
        guard sample.lastReply != nil else {
            lastOutage = time
            // The other faults stay as they are, because nothing is known about them.
            return update(to: Set(faults.keys).union([.noReplies]), at: time, before: [:])
        }
        let before = replicaCounts
        let isReconnecting = time - lastOutage < Self.reconnectionTime
        for service in HealthReporter.allCases {
            guard let count = sample.replicaCounts[service], !isReconnecting || count > before[service] ?? 0 else {
                continue
            }
            recordReplicas(count, of: service, at: time)
        }
        for replica in sample.replicas { record(replica, at: time) }
        let current = Self.faults(in: sample, report)
        update(to: isReconnecting ? current.intersection(faults.keys) : current, at: time, before: before)
    }

    /// Forgets the incidents that ended before `time`. An older loss of a replica is forgotten too, because it may have
    /// been deliberate.
    mutating func forget(before time: Double) {
        incidents.removeAll { incident in
            let isLastingFault = incident.ends == nil && faults[incident.kind] != nil
            return !isLastingFault && incident.ends ?? incident.begins < time
        }
        lastSeen = lastSeen.filter { $0.value >= time }
    }

    /// The most fundamental faults of each service. Their consequences are omitted.
    private static func faults(in sample: HealthSample, _ report: HealthReport) -> Set<Incident.Kind> {
        let faults = HealthReporter.allCases.flatMap { service -> [Incident.Kind] in
            let steps = report.steps.filter { $0.step.reporter == service }
            if sample.replicaCounts[service] == 0 {
                return steps.contains(where: \.step.isOptional) ? [] : [.stopped(service)]
            }
            if report.servers.contains(where: { $0.service == service.rawValue && $0.state == .failing }) {
                return [.serverFailed(service)]
            }
            if sample.replies.silentReplicas[service] != nil { return [.silent(service)] }
            return steps.filter(\.state.isProblem).map { .stalled($0.step) }
        }
        return Set(faults)
    }

    /// Begins an incident for each new fault, and ends the incidents whose faults are gone.
    /// - Parameter before: the replica counts of the previous sample.
    private mutating func update(to current: Set<Incident.Kind>, at time: Double, before: [HealthReporter: Int]) {
        let gone = Set(faults.keys).subtracting(current)
        faults = Dictionary(uniqueKeysWithValues: current.map { ($0, faults[$0] ?? time) })
        for (kind, since) in faults where !incidents.contains(where: { $0.kind == kind && $0.ends == nil }) {
            switch kind {
            case .stalled where time - since < Self.minStall: continue
            case .silent, .noReplies:
                incidents.append(Incident(kind: kind, begins: max(start ?? 0, since - RecentReplies.maxAge)))
            case .stopped(let service):
                incidents.append(Incident(kind: kind, begins: since, before: before[service], after: 0))
            default: incidents.append(Incident(kind: kind, begins: since))
            }
        }
        for (index, incident) in incidents.enumerated() where incident.ends == nil && gone.contains(incident.kind) {
            let isSuperseded = incidents.contains { $0.isFault && $0.service == incident.service && $0.begins == time }
            incidents[index].ends = time
            incidents[index].isSuperseded = isSuperseded
        }
    }

    private mutating func recordReplicas(_ count: Int, of service: HealthReporter, at time: Double) {
        guard let before = replicaCounts.updateValue(count, forKey: service), before != count else { return }
        if count < before {
            guard count > 0 || service == .assistant else { return }
            return incidents.append(Incident(kind: .replicasLost(service), begins: time, before: before, after: count))
        }
        lastIncrease[service] = time
        let losses = incidents.indices.filter {
            incidents[$0].kind == .replicasLost(service) && incidents[$0].ends == nil
        }
        let recovered = losses.filter { incidents[$0].before ?? 0 <= count }
        for index in recovered { incidents[index].ends = time }
        if recovered.isEmpty, faults[.stopped(service)] == nil {
            incidents.append(
                Incident(kind: .replicasAdded(service), begins: time, ends: time, before: before, after: count))
        }
    }

    /// A replica that has started during the watch, without raising the count, has replaced another replica.
    private mutating func record(_ replica: HealthSample.Replica, at time: Double) {
        guard lastSeen.updateValue(time, forKey: replica.id) == nil, replica.startTime > start ?? time,
            lastIncrease[replica.service] ?? -.infinity < replica.startTime - 1
        else { return }
        let begins = replica.startTime
        incidents.append(Incident(kind: .replicaReplaced(replica.service), begins: begins, ends: begins))
    }
}
