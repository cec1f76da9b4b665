import CarameloContract
import CarameloLanguages

/// Findings about services and their queues' consumers.
extension HealthChecks {
    /// A backlog with fewer messages is processed before anybody could react to it.
    private static let longBacklog = 1_000

    var serviceFindings: [Finding] {
        var services: [String] = []
        for step in HealthStep.allCases where !services.contains(step.service) {
            if isInstalled(step.service) { services.append(step.service) }
        }
        return services.compactMap(problem(of:)) + HealthStep.allCases.compactMap(backlog(of:))
    }

    /// An optional service counts as installed while it consumes its health queue.
    func isInstalled(_ service: String) -> Bool {
        guard HealthStep.allCases.contains(where: { $0.isOptional && $0.service == service }) else { return true }
        return HealthReporter(rawValue: service).map(replies.isListening) ?? false
    }

    /// The most fundamental problem of a service. Its other problems are consequences, and are not reported.
    private func problem(of service: String) -> Finding? {
        let names = workQueues(of: service)
        let idle = names.filter { queues[$0]?.consumers == 0 }
        let unknown = names.filter { queues[$0]?.consumers == nil }
        let isConsuming = idle.count + unknown.count < names.count
        let reporter = HealthReporter(rawValue: service)
        let isRunning = reporter.map { !replies.started($0).isEmpty } ?? false
        if let reporter, replies.byService[reporter] != nil, isFailing(service) {
            // A service stops consuming while its server fails, and that failure already has a finding.
            return nil
        }
        if !isRunning, !isConsuming, !idle.isEmpty { return stopped(service, reporter, idle) }
        if let reporter, isUnresponsive(reporter) { return unresponsive(reporter, isConsuming: isConsuming) }
        if let reporter, replies.silent[reporter] != nil { return nil }
        if reporter == .notifier, doMailsWait { return nil }
        let abandoned = idle.filter { !isInSlowHandover($0) }
        if !abandoned.isEmpty { return unconsumed(service, abandoned) }
        return unknown.isEmpty ? nil : unreportedQueues(service, unknown)
    }

    /// Whether an ordered queue may be passing from one replica to another while the database is slow. A slow replica
    /// gives up its lease, and its successor needs several round trips. If nobody takes the lease, the replicas report
    /// a stall.
    private func isInSlowHandover(_ queue: String) -> Bool {
        let replicas = replies.started(.bookingIntake)
        return HealthStep.changes.queues.contains(queue) && replicas.contains { $0.replica?.delay != nil }
            && !replicas.flatMap { $0.stalls ?? [] }.contains { $0.queue == queue }
    }

    private func stopped(_ service: String, _ reporter: HealthReporter?, _ idle: [String]) -> Finding {
        let isStarting = reporter.flatMap { replies.byService[$0] } != nil
        let reason =
            isStarting
            ? localized("It is still starting", "Todavía está arrancando")
            : localized("It is stopped, or cannot use RabbitMQ", "Está detenido, o no puede usar RabbitMQ")
        let text =
            localized("\(service) is not consuming", "\(service) no consume nada") + "\(backlog(in: idle)). \(reason)"
        let start =
            isStarting ? "" : localized("start \(service); if it is running, ", "inicie \(service); si ya corre, ")
        let fix =
            start
            + localized("its `/readyz` and log show what it waits for", "su `/readyz` y su registro dicen qué espera")
        return Finding(
            level: .problem, code: "stopped", service: service, text: text, fix: fix,
            fault: reporter.map(Incident.Kind.stopped))
    }

    private func unresponsive(_ reporter: HealthReporter, isConsuming: Bool) -> Finding {
        let service = reporter.rawValue
        if let cause = replies.failures[reporter].flatMap({ cause(of: $0, service: service) }) { return cause }
        let reason = localized(
            ", although its queues have consumers: it is frozen or overloaded",
            ", aunque sus colas tienen consumidores: está congelado o sobrecargado")
        let text = localized("\(service) does not reply", "\(service) no responde") + (isConsuming ? reason : "")
        let fix = localized(
            "check again; then read its `/readyz` and its log, and restart \(service). Nothing is lost",
            "revise de nuevo; luego lea su `/readyz` y su registro, y reinicie \(service). No se pierde nada")
        return Finding(
            level: .problem, code: "no_reply", service: service, text: text, fix: fix, fault: .silent(reporter))
    }

    private func unconsumed(_ service: String, _ idle: [String]) -> Finding {
        let names = idle.joined(separator: ", ")
        let text = localized(
            "\(service) runs, but does not consume \(names)\(backlog(in: idle))",
            "\(service) corre, pero no consume \(names)\(backlog(in: idle))")
        let fix = localized(
            "check its `/readyz` and its log; if they show no cause, restart \(service)",
            "su `/readyz` y su registro dicen por qué; si no, reinicie \(service)")
        let fault = HealthStep.of(queue: idle[0]).map(Incident.Kind.stalled)
        return Finding(level: .problem, code: "no_consumer", service: service, text: text, fix: fix, fault: fault)
    }

    private func unreportedQueues(_ service: String, _ unknown: [String]) -> Finding {
        let names = unknown.joined(separator: ", ")
        let text = localized(
            "the broker does not report the consumers and messages of \(names)",
            "el broker no informa los consumidores ni los mensajes de \(names)")
        let fix = localized(
            "a queue needs a leader and a majority of its nodes: `rabbitmqctl list_queues name leader online`",
            "una cola necesita un líder y la mayoría de sus nodos: `rabbitmqctl list_queues name leader online`")
        return Finding(level: .problem, code: "queue_unknown", service: service, text: text, fix: fix)
    }

    private func backlog(of healthStep: HealthStep) -> Finding? {
        let step = step(healthStep)
        guard step.state == .busy, let messages = step.messages, messages >= Self.longBacklog else { return nil }
        let name = healthStep.name(in: formatter.language)
        let text = localized(
            "the step \(name) has a backlog of \(formatter.count(messages)) messages",
            "el paso \(name) tiene \(formatter.count(messages)) mensajes acumulados")
        let fix = localized(
            "none if the backlog is shrinking; otherwise run more replicas of \(step.service)",
            "nada, si disminuyen; si no, agregue réplicas de \(step.service)")
        return Finding(level: .note, code: "backlog", service: step.service, text: text, fix: fix)
    }

    /// A clause such as `; 4 messages wait`; empty if no message is known to be waiting.
    func backlog(in names: [String]) -> String {
        switch messages(in: names) ?? 0 {
        case 0: ""
        case 1: localized("; 1 message waits", "; 1 mensaje espera")
        case let count:
            localized("; \(formatter.count(count)) messages wait", "; \(formatter.count(count)) mensajes esperan")
        }
    }
}
