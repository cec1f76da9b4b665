import CarameloContract
import CarameloLanguages

/// The texts that `bookings health` and the health page share.
extension HealthReport {
    /// The notes about work that is proceeding normally. Any other finding needs an operator's attention.
    private static let routineNotes: Set = [
        "backlog", "booking_waits", "command_waits", "offers_outdated", "open_letters", "retries",
    ]

    /// Whether nothing needs attention. The status `ok` only says that no finding is a problem.
    package var isAllWell: Bool {
        status == .ok && !hasLastingFault && servers.allSatisfy { $0.state == .ok }
            && findings.allSatisfy { Self.routineNotes.contains($0.code) }
    }

    /// The overall status in one sentence.
    package var summary: LocalizedText {
        let problems = findings.count { $0.level == .problem }
        return switch status {
        case .ok where isAllWell: LocalizedText("All is well.", "Todo está bien.")
        case .ok where findings.contains(where: { ["data_lost", "broker_data_lost"].contains($0.code) }):
            LocalizedText("The services work, but data was lost.", "Los servicios funcionan, pero se perdieron datos.")
        case .ok:
            LocalizedText(
                "The services work, but something needs attention.",
                "Los servicios funcionan, pero algo requiere atención.")
        case .problem where problems == 1: LocalizedText("There is 1 problem.", "Hay 1 problema.")
        case .problem: LocalizedText("There are \(problems) problems.", "Hay \(problems) problemas.")
        case .unreachable: LocalizedText("No service has replied.", "Ningún servicio ha respondido.")
        }
    }

    /// The connected and lost replicas by service. A required service is listed even if no replica is known.
    package var replicasByService: [(service: String, replicas: [Replica])] {
        HealthReporter.allCases.compactMap { reporter in
            let known = (replicas + lostReplicas).filter { $0.service == reporter.rawValue }
            return known.isEmpty && reporter == .assistant ? nil : (reporter.rawValue, known)
        }
    }

    /// The kinds of waiting work, with their names. Only pending bookings have an id that is useful to the reader.
    package var waiting: [(name: LocalizedText, waiting: Waiting, requestID: String?)] {
        [
            (LocalizedText("pending bookings", "reservas pendientes"), pending, pending.oldest),
            (LocalizedText("waiting commands", "órdenes en espera"), commands, nil),
            (LocalizedText("open letters", "mensajes fallidos abiertos"), letters, nil),
            (LocalizedText("in quarantine", "en cuarentena"), quarantined, nil),
            (LocalizedText("waiting for a retry", "por reintentar"), retries, nil),
        ]
    }
}

extension HealthReport.State {
    package var name: LocalizedText {
        switch self {
        case .ok: LocalizedText("ok", "bien")
        case .busy: LocalizedText("busy", "ocupado")
        case .slow: LocalizedText("slow", "lento")
        case .stopped: LocalizedText("no consumer", "sin consumidor")
        case .failing: LocalizedText("failing", "con fallas")
        case .off: LocalizedText("off (optional)", "apagado (opcional)")
        case .unknown: LocalizedText("unknown", "no se sabe")
        case .starting: LocalizedText("starting", "arrancando")
        case .stopping: LocalizedText("stopping", "deteniéndose")
        case .silent: LocalizedText("no reply", "sin respuesta")
        case .lost: LocalizedText("lost", "perdida")
        case .replaced: LocalizedText("replaced", "reemplazada")
        }
    }
}

extension HealthReport.Waiting {
    /// How long the oldest item has waited.
    package var age: String? { seconds.map(durationText) }
}

extension HealthReport.Replica {
    /// Enough of the id to distinguish the replicas on one host.
    package var shortID: String { id.map { String($0.prefix(6)) } ?? "?" }
    package var age: String { uptime.map(durationText) ?? "?" }
}

/// A duration such as `4 min`. The units are the same in both languages.
func durationText(seconds: Int) -> String {
    switch seconds {
    case ..<120: "\(seconds) s"
    case ..<7_200: "\(seconds / 60) min"
    case ..<172_800: "\(seconds / 3_600) h"
    default: "\(seconds / 86_400) d"
    }
}

extension HealthReporter {
    /// The server or store that the service reports on.
    var server: LocalizedText {
        switch self {
        case .bookingIntake: "PostgreSQL"
        case .stats: "Redis"
        case .notifier: LocalizedText("mail server", "servidor de correo")
        case .deadLetter: LocalizedText("letter store", "almacén de mensajes")
        case .pricing, .candyAccounting, .assistant: "RabbitMQ"
        }
    }
}
