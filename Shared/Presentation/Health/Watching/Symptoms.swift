import CarameloContract

/// What one health sample shows to be wrong, apart from changes in the number of replicas.
struct Symptoms {
    let sample: HealthSample
    let report: HealthReport

    /// The service's faults. A stall is omitted if another fault explains it.
    func faults(of service: HealthReporter) -> [Incident.Kind] {
        if sample.replicaCounts[service] == 0 { return [] }
        var faults: [Incident.Kind] = []
        if report.servers.contains(where: { $0.service == service.rawValue && $0.state == .failing }) {
            faults.append(.serverFailed(service))
        }
        if sample.replies.silentReplicas[service] != nil { faults.append(.silent(service)) }
        guard faults.isEmpty, let step = brokenSteps(of: service).first else { return faults }
        return [.stalled(step.step)]
    }

    /// - Parameter service: `nil` for all services.
    func brokenSteps(of service: HealthReporter?) -> [HealthReport.Step] {
        report.steps.filter { $0.state.isProblem && (service == nil || $0.step.reporter == service) }
    }

    /// Whether the cause of an incident is still present. An unknown number of replicas is no recovery.
    func hasCause(of incident: Incident) -> Bool {
        guard let service = incident.service else { return false }
        let count = sample.replicaCounts[service] ?? 0
        return switch incident.kind {
        case .stopped: count == 0
        case .replicasLost: count < incident.before ?? 0
        default: faults(of: service).contains(incident.kind)
        }
    }

    /// Whether the broker refuses connections or messages. Otherwise, stopped services can explain missing replies.
    var blamesBroker: Bool { report.findings.contains { $0.code.hasPrefix("broker_") } }
}
