import CarameloClient
import CarameloContract

/// Findings about the errors that replicas also show at `/readyz`.
extension HealthChecks {
    /// A service with a failing server is left out, because its other errors are usually consequences.
    var readinessFindings: [Finding] {
        HealthReporter.allCases.map(\.rawValue).filter { !isFailing($0) }.flatMap { service in
            distinctErrors(of: service).map { error in
                let text = localized("\(service) is not ready: \(error)", "\(service) no está listo: \(error)")
                let fix = advice(for: error) ?? readinessAdvice
                return Finding(level: .problem, code: "not_ready", service: service, text: text, fix: fix)
            }
        }
    }

    var readinessAdvice: String {
        localized(
            "remove the cause of the error; the work then resumes automatically. "
                + "If RabbitMQ denies access, `bookings broker setup` restores the permissions",
            "corrija la causa del error; luego el trabajo continúa solo. "
                + "Si RabbitMQ niega el acceso, `bookings broker setup` restablece los permisos")
    }

    /// Findings about missing queues and exchanges. A missing health queue, or a queue of a service that is not
    /// installed, is only a note.
    var topologyFindings: [Finding] {
        let healthQueues = HealthReporter.allCases.map(QueueName.health)
        let unused = missing.filter { healthQueues.contains($0) || !isInstalled(HealthStep.service(consuming: $0)) }
        let findings = [finding(.problem, missing: missing.subtracting(unused)), finding(.note, missing: unused)]
        return findings.compactMap(\.self) + HealthReporter.allCases.compactMap(notReached)
    }

    func problems(of service: String) -> [ServiceHealth.Problem] {
        HealthReporter(rawValue: service).flatMap { replies.byService[$0]?.problems } ?? []
    }

    /// The service's errors without duplicates, each prefixed by the first component that reported it.
    private func distinctErrors(of service: String) -> [String] {
        var seen: Set<String> = []
        return problems(of: service).filter { seen.insert($0.error).inserted }.map { "\($0.part): \($0.error)" }
    }

    /// Whether a problem concerns one of the step's queues, or its whole service.
    func isUnready(_ step: HealthStep) -> Bool {
        problems(of: step.service).contains { step.queues.contains($0.part) || queues[$0.part] == nil }
    }

    private var setupAdvice: String { localized("run `bookings broker setup`", "ejecute `bookings broker setup`") }

    private func finding(_ level: Finding.Level, missing names: Set<String>) -> Finding? {
        if names.isEmpty { return nil }
        let list = names.sorted().joined(separator: ", ")
        let text = localized("queues or exchanges are missing: \(list)", "faltan colas o exchanges: \(list)")
        return Finding(level: level, code: "topology_missing", service: nil, text: text, fix: setupAdvice)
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
