import CarameloContract

/// Derives incidents from consecutive health samples, one incident for each fault.
///
/// An incident lasts until its cause is gone and the affected steps work again. The stalls on the way belong to that
/// incident, and so does a fault that returns at once.
struct IncidentLog: Sendable {
    /// Observations that are less than this many seconds apart can belong to one fault.
    private static let maxGap = 5.0
    /// How long a step must fail to count as stalled. The handover of a queue to another replica takes less time.
    private static let minStall = Double(HealthReplies.maxRechecks)
    /// How long the services may take to reconnect after an outage of the broker.
    private static let reconnectionTime = 15.0
    /// If this many services lose connections together, the broker is the cause.
    private static let minDisconnectedServices = 3

    /// The incidents, in the order in which they were detected.
    private(set) var incidents: [Incident] = []
    private(set) var trackers = HealthReporter.allCases.map(ReplicaTracker.init)
    private var start: Double?
    private var stalledSince: [HealthReporter: Double] = [:]
    private var lastBrokerFault = -Double.infinity

    mutating func add(_ sample: HealthSample, _ report: HealthReport) {
        let symptoms = Symptoms(sample: sample, report: report)
        let time = sample.time
        start = start ?? time
        guard sample.lastReply != nil else {
            // The other incidents stay as they are, because nothing is known about them.
            return recordBrokerFault(symptoms.blamesBroker ? .brokerFailed : .noReplies, since: silence(at: time), time)
        }
        let isReconnecting = time - lastBrokerFault < Self.reconnectionTime
        let ignoresLosses = isReconnecting && incidents.contains { $0.service == nil && $0.ends == nil }
        for index in trackers.indices {
            for change in trackers[index].changes(in: sample, ignoresLosses: ignoresLosses) { record(change) }
            recordFaults(of: trackers[index].service, symptoms, ignoresSilence: ignoresLosses)
        }
        let reconnections = trackers.map(\.lastReconnection).filter { time - $0 < Self.maxGap }
        if reconnections.count >= Self.minDisconnectedServices, reconnections.contains(time) {
            recordBrokerFault(.brokerFailed, since: (reconnections.min() ?? time) - 1, time)
        }
        for index in incidents.indices where incidents[index].ends == nil { endIfRecovered(index, symptoms) }
    }

    /// Forgets the incidents that ended before `time`, and older losses of replicas, which may never be replaced.
    mutating func forget(before time: Double) {
        incidents.removeAll { $0.ends ?? ($0.isLoss ? $0.begins : time) < time }
        for index in trackers.indices { trackers[index].forget(before: time) }
    }

    // MARK: Beginning incidents

    /// When a silence began that is detected at `time`.
    private func silence(at time: Double) -> Double { max(start ?? 0, time - RecentReplies.maxAge) }

    private mutating func recordFaults(of service: HealthReporter, _ symptoms: Symptoms, ignoresSilence: Bool) {
        let time = symptoms.sample.time
        let since = stalledSince.removeValue(forKey: service) ?? time
        for kind in symptoms.faults(of: service) {
            switch kind {
            case .stalled:
                stalledSince[service] = since
                if time - since >= Self.minStall { record(Incident(kind, at: since)) }
            case .silent: if !ignoresSilence { record(Incident(kind, at: silence(at: time))) }
            default: record(Incident(kind, at: time))
            }
        }
    }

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
            if let count = incidents.filter(isSign).compactMap(\.before).max() { trackers[index].restore(count: count) }
            incidents.removeAll(where: isSign)
        }
        record(Incident(kind, at: since))
    }

    // MARK: Ending incidents

    private mutating func endIfRecovered(_ index: Int, _ symptoms: Symptoms) {
        let incident = incidents[index]
        if incident.service == nil ? isReconnecting(symptoms.sample) : symptoms.hasCause(of: incident) { return }
        let broken = symptoms.brokenSteps(of: incident.service)
        let causes = incidents.filter { $0.ends == nil && !$0.isLoss && symptoms.hasCause(of: $0) }
        guard broken.allSatisfy({ step in causes.contains { $0.service == step.step.reporter } }) else { return }
        incidents[index].ends = symptoms.sample.time
        incidents[index].isSuperseded = !broken.isEmpty
    }

    private func isReconnecting(_ sample: HealthSample) -> Bool {
        let isIncomplete = trackers.contains { sample.replyingReplicas(of: $0.service) ?? 0 < $0.count ?? 0 }
        return sample.time == lastBrokerFault || isIncomplete && sample.time - lastBrokerFault < Self.reconnectionTime
    }
}
