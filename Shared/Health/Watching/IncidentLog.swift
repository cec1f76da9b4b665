import CarameloContract

/// Derives incidents from the findings and the replicas of consecutive health samples, one incident for each fault.
///
/// An incident lasts until its cause is gone and its service has no other finding. The stalls on the way belong to that
/// incident, and so does a fault that returns at once.
struct IncidentLog: Sendable {
    /// Observations that are less than this many seconds apart can belong to one fault.
    private static let maxGap = 5.0
    /// How long the services may take to reconnect after an outage of the broker.
    private static let reconnectionTime = 15.0
    /// If this many services lose connections together, the broker is the cause.
    private static let minDisconnectedServices = 3

    /// The incidents, in the order in which they were detected.
    private(set) var incidents: [Incident] = []
    private(set) var trackers = HealthReporter.allCases.map(ReplicaTracker.init)
    private var start: Double?
    /// Since when each fault of the latest sample has been present.
    private var faults: [Incident.Kind: Double] = [:]
    private var lastBrokerFault = -Double.infinity

    mutating func add(_ sample: HealthSample, _ report: HealthReport) {
        let time = sample.time
        let start = start ?? time
        self.start = start
        guard sample.lastReply != nil else {
            // The other incidents stay as they are, because nothing is known about them.
            return recordBrokerFault(report.blamesBroker ? .brokerFailed : .noReplies, since: silence(at: time), time)
        }
        let isReconnecting = time - lastBrokerFault < Self.reconnectionTime
        let ignoresLosses = isReconnecting && incidents.contains { $0.kind.isOfBroker && $0.ends == nil }
        for index in trackers.indices {
            for change in trackers[index].changes(in: sample, since: start, ignoresLosses: ignoresLosses) {
                record(change)
            }
        }
        let kinds = report.findings.compactMap(\.fault)
        faults = Dictionary(kinds.map { ($0, faults[$0] ?? time) }) { first, _ in first }
        for kind in kinds where !(ignoresLosses && kind.isReplicaFault) {
            guard let since = faults[kind], time - since >= kind.minDuration else { continue }
            let isSilent = if case .silent = kind { true } else { false }
            record(Incident(kind, at: isSilent ? silence(at: since) : since))
        }
        let reconnections = trackers.map(\.lastReconnection).filter { time - $0 < Self.maxGap }
        if reconnections.count >= Self.minDisconnectedServices, reconnections.contains(time) {
            recordBrokerFault(.brokerFailed, since: (reconnections.min() ?? time) - 1, time)
        }
        for index in incidents.indices where incidents[index].ends == nil { endIfRecovered(index, sample, report) }
    }

    /// Forgets the incidents that ended before `time`, and older losses of replicas, which may never be replaced.
    mutating func forget(before time: Double) {
        incidents.removeAll { $0.ends ?? ($0.isLoss ? $0.begins : time) < time }
        for index in trackers.indices { trackers[index].forget(before: time) }
    }

    // MARK: Beginning incidents

    /// When a silence began that is detected at `time`.
    private func silence(at time: Double) -> Double { max(start ?? 0, time - RecentReplies.maxAge) }

    private mutating func record(_ new: Incident) {
        let index = incidents.lastIndex { old in
            old.isFault && new.begins - (old.ends ?? .infinity) < Self.maxGap && old.includes(new)
        }
        if let index { incidents[index].merge(new) } else { incidents.append(new) }
    }

    /// Records an outage of the broker, and takes back the incidents that were only its first signs.
    private mutating func recordBrokerFault(_ kind: Incident.Kind, since: Double, _ time: Double) {
        lastBrokerFault = time
        let earliest = since - Self.maxGap
        for index in trackers.indices where !trackers[index].hasStartedReplica(since: earliest) {
            let service = trackers[index].service
            func isSign(_ incident: Incident) -> Bool {
                incident.service == service && incident.begins > max(earliest, start ?? 0)
                    && (incident.kind.isSymptom || incident.kind.isReplicaFault)
            }
            trackers[index].restore(since: earliest)
            incidents.removeAll(where: isSign)
        }
        record(Incident(kind, at: since))
    }

    // MARK: Ending incidents

    private mutating func endIfRecovered(_ index: Int, _ sample: HealthSample, _ report: HealthReport) {
        let incident = incidents[index]
        if hasCause(incident, sample, report) { return }
        let remaining = faults.keys.filter { incident.service == nil || $0.service == incident.service }
        let causes = incidents.filter { $0.ends == nil && !$0.isLoss && faults[$0.kind] != nil }
        guard remaining.allSatisfy({ fault in causes.contains { $0.service == fault.service || $0.service == nil } })
        else { return }
        incidents[index].ends = sample.time
        incidents[index].isSuperseded = remaining.contains { incident.service != nil && $0.service != nil }
    }

    /// Whether the cause of an incident is still present. An unknown state is no recovery.
    private func hasCause(_ incident: Incident, _ sample: HealthSample, _ report: HealthReport) -> Bool {
        let count = trackers.first { $0.service == incident.service }?.running.count ?? 0
        switch incident.kind {
        case .noReplies, .brokerFailed:
            let isIncomplete = trackers.contains { sample.replies.byService[$0.service]?.count ?? 0 < $0.running.count }
            let age = sample.time - lastBrokerFault
            return age == 0 || isIncomplete && age < Self.reconnectionTime
        case .serverFailed(let service):
            return !report.servers.contains { $0.service == service.rawValue && [.ok, .slow].contains($0.state) }
        case .replicasLost: return count < incident.before ?? 0
        case .stopped where count == 0: return true
        default: return faults[incident.kind] != nil
        }
    }
}

extension HealthReport {
    /// Whether the broker refuses connections or messages. Otherwise, stopped services can explain missing replies.
    var blamesBroker: Bool { findings.contains { $0.level == .problem && $0.code.hasPrefix("broker_") } }
}
