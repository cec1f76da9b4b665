import CarameloContract

/// Findings about missing queues, exchanges and permissions.
extension HealthChecks {
    /// A missing health queue, or a queue of a service that is not installed, is only a note.
    var topologyFindings: [Finding] {
        let healthQueues = HealthReporter.allCases.map(QueueName.health)
        let unused = missing.filter { healthQueues.contains($0) || !isInstalled(HealthStep.service(consuming: $0)) }
        let findings = [finding(.problem, missing: missing.subtracting(unused)), finding(.note, missing: unused)]
        return findings.compactMap(\.self) + HealthReporter.allCases.compactMap(notReached)
    }

    private var setupAdvice: String { localized("run `bookings broker setup`", "ejecute `bookings broker setup`") }

    private func finding(_ level: Finding.Level, missing names: Set<String>) -> Finding? {
        if names.isEmpty { return nil }
        let list = names.sorted().joined(separator: ", ")
        let text = localized("queues or exchanges are missing: \(list)", "faltan colas o exchanges: \(list)")
        let fault: Incident.Kind? = level == .problem ? .topologyMissing : nil
        return Finding(level: level, code: "topology_missing", service: nil, text: text, fix: setupAdvice, fault: fault)
    }

    /// A note about a running service that the health query did not reach, usually because a permission or a binding is
    /// missing.
    private func notReached(_ reporter: HealthReporter) -> Finding? {
        guard let error = replies.failures[reporter], replies.byService[reporter] == nil, replies.isListening(reporter),
            !isUnresponsive(reporter)
        else { return nil }
        let service = reporter.rawValue
        let text = localized(
            "\(service) is assessed only by its queues: \(error)", "\(service) se evalúa solo por sus colas: \(error)")
        return Finding(level: .note, code: "not_asked", service: service, text: text, fix: setupAdvice)
    }
}
