import CarameloContract

/// Decides which observations belong to the same fault.
extension Incident {
    /// Replicas that are lost within this many seconds were lost together.
    private static let simultaneity = 2.5
    /// For how many seconds a lost replica or an unexplained stall is related to later observations.
    private static let relevance = 30.0

    /// Whether `new` is part of this incident, which lasts or has only just ended.
    func includes(_ new: Incident) -> Bool {
        if new.kind == kind, !isLoss, ends == nil { return true }
        if service == nil { return new.kind.isSymptom || new.service == nil && new.kind.isOfBroker == kind.isOfBroker }
        guard new.service == service || kind.isSymptom && new.kind == .topologyMissing else { return false }
        if case .replicasAdded = new.kind { return new.after ?? 0 <= before ?? 0 }
        guard new.isFault else { return false }
        let age = new.begins - begins
        if new.kind.isSymptom { return !isLoss || ends != nil || age < Self.relevance }
        if kind.isSymptom { return age < Self.relevance }
        guard kind.isReplicaFault, new.kind.isReplicaFault else { return new.kind == kind }
        // While a lost replica is missing, a later fault concerns another replica.
        return !isLoss || ends != nil || new.before == before || age < Self.simultaneity
    }

    /// Continues this incident with a later observation. The more specific observation names the incident.
    mutating func merge(_ new: Incident) {
        guard new.isFault else { return }
        if ends != nil, new.kind.isReplicaFault, kind.isReplicaFault { occurrences += 1 }
        let isReturn = ends != nil && !new.kind.isSymptom && service != nil
        ends = nil
        guard isReturn || new.kind.specificity >= kind.specificity else { return }
        kind = new.kind
        before = [before, new.before].compactMap(\.self).max()
        after = new.after ?? after
    }
}

extension Incident.Kind {
    /// Whether another fault can be the cause. The store of dead letters is in the broker.
    var isSymptom: Bool {
        switch self {
        case .stalled, .replicaFailed, .serverFailed(.deadLetter): true
        default: false
        }
    }

    var isOfBroker: Bool { self == .noReplies || self == .brokerFailed }

    /// How long a finding must last to begin an incident. The handover of a queue takes less time than a stall, and so
    /// does the spread of a server's fault to all replicas.
    var minDuration: Double {
        switch self {
        case .stalled, .replicaSlow: Double(HealthReplies.maxRechecks)
        case .replicaFailed: 2.5
        default: 0
        }
    }

    var isReplicaFault: Bool {
        switch self {
        case .stopped, .replicasLost, .replicaReplaced, .silent: true
        default: false
        }
    }

    fileprivate var specificity: Int {
        switch self {
        case .stalled, .replicasAdded, .replicasRemoved, .replicaRolled: 0
        case .replicaFailed: 1
        case .serverFailed, .replicaSlow, .topologyMissing: 2
        case .replicaReplaced, .noReplies: 3
        case .silent, .brokerFailed: 4
        case .replicasLost: 5
        case .stopped: 6
        }
    }
}
