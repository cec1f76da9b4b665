import CarameloContract

/// Findings about consumers that make no progress.
extension HealthChecks {
    /// The stalls of queues that have a consumer, one for each queue.
    var stalls: [ServiceHealth.Stall] {
        var seen: Set<String> = []
        return HealthReporter.allCases.filter { !isFailing($0.rawValue) }.flatMap { reporter in
            replies.started(reporter).flatMap { health -> [ServiceHealth.Stall] in
                // A notifier that cannot send leaves all mails to the other replicas, and has its own finding.
                if reporter == .notifier, health.serverError != nil { return [] }
                // A replica without its server has left these queues to the other replicas.
                let withdrawn = health.serverError == nil ? [] : health.problems?.map(\.part) ?? []
                return (health.stalls ?? []).filter { !withdrawn.contains($0.queue) }
            }
        }.filter { queues[$0.queue]?.consumers != 0 && seen.insert($0.queue).inserted }
    }

    var progressFindings: [Finding] { stalls.map(finding) + listenerFindings }

    private func finding(about stall: ServiceHealth.Stall) -> Finding {
        let service = HealthStep.service(consuming: stall.queue)
        let fault = HealthStep.of(queue: stall.queue).map(Incident.Kind.stalled)
        guard let error = stall.error, stall.seconds == nil else {
            let cause = stall.error.map { ": \($0)" } ?? ""
            let age = HealthReport.Waiting(seconds: stall.seconds).age ?? "?"
            let text = localized(
                "the consumer of \(stall.queue) has made no progress for \(age)\(cause)",
                "el consumidor de \(stall.queue) no avanza desde hace \(age)\(cause)")
            let advice = localized(
                "read the log of \(service). Look for a lock or an absent synchronous standby in its server, "
                    + "a frozen replica or a lost broker node",
                "lea el registro de \(service). Busque un bloqueo o un standby síncrono ausente en su servidor, "
                    + "una réplica congelada o un nodo perdido del broker")
            let hasError = replies.byService.values.joined().contains { $0.service == service && $0.problems != nil }
            let fix =
                hasError
                ? localized("fix the error that \(service) reports", "corrija el error que informa \(service)") : advice
            let lock = service == HealthReporter.bookingIntake.rawValue && !hasError ? lock : nil
            return Finding(
                level: .problem, code: "no_progress", service: service, text: text + (lock?.clause ?? ""),
                fix: lock?.fix ?? fix, fault: fault)
        }
        let text = localized(
            "messages of \(stall.queue) fail repeatedly: \(error)",
            "hay mensajes de \(stall.queue) que fallan repetidamente: \(error)")
        let advice = localized(
            "remove the cause of the error. The messages are retried; replay those that have become dead letters",
            "corrija la causa del error. Los mensajes se reintentan; reenvíe los que ya sean mensajes fallidos")
        return Finding(level: .problem, code: "messages_fail", service: service, text: text, fix: advice, fault: fault)
    }
}
