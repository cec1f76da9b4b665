import CarameloContract
import CarameloLanguages

/// The words that the command and the page share.
extension HealthReport {
    /// The verdict in a sentence.
    package var summary: Phrase {
        let problems = findings.count { $0.level == .problem }
        return switch status {
        case .ok where findings.contains(where: { $0.code == "data_lost" }):
            Phrase("The services work, but data was lost.", "Los servicios funcionan, pero se perdieron datos.")
        case .ok: Phrase("All is well.", "Todo está bien.")
        case .problem where problems == 1: Phrase("There is 1 problem.", "Hay 1 problema.")
        case .problem: Phrase("There are \(problems) problems.", "Hay \(problems) problemas.")
        case .unreachable: Phrase("No service has replied.", "Ningún servicio ha respondido.")
        }
    }

    /// What waits, by name. Only a booking's id is of use to people.
    package var waiting: [(name: Phrase, waiting: Waiting, requestID: String?)] {
        [
            (Phrase("pending bookings", "reservas pendientes"), pending, pending.oldest),
            (Phrase("waiting commands", "órdenes en espera"), commands, nil),
            (Phrase("open letters", "mensajes fallidos abiertos"), letters, nil),
            (Phrase("in quarantine", "en cuarentena"), quarantined, nil),
            (Phrase("waiting for a retry", "por reintentar"), retries, nil),
        ]
    }
}

extension HealthReport.State {
    package var name: Phrase {
        switch self {
        case .ok: Phrase("ok", "bien")
        case .busy: Phrase("busy", "ocupado")
        case .stopped: Phrase("no consumer", "sin consumidor")
        case .failing: Phrase("failing", "con fallas")
        case .off: Phrase("off (optional)", "apagado (opcional)")
        case .unknown: Phrase("unknown", "no se sabe")
        }
    }
}

extension HealthReport.Waiting {
    /// How long the oldest has waited, such as `4 min`. The units are the same in both languages.
    package var age: String? {
        seconds.map { seconds in
            switch seconds {
            case ..<120: "\(seconds) s"
            case ..<7_200: "\(seconds / 60) min"
            case ..<172_800: "\(seconds / 3_600) h"
            default: "\(seconds / 86_400) d"
            }
        }
    }
}

extension HealthReporter {
    /// The server or store that the service reports on.
    var server: Phrase {
        switch self {
        case .bookingIntake: "PostgreSQL"
        case .stats: "Redis"
        case .notifier: Phrase("mail server", "servidor de correo")
        case .deadLetter: Phrase("letter store", "almacén de mensajes")
        case .pricing, .candyAccounting, .assistant: "RabbitMQ"
        }
    }
}
