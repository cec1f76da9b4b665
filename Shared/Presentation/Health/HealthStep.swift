import CarameloContract
import CarameloLanguages

/// The steps of a booking's way, in order, and the assistant beside them.
package enum HealthStep: String, Encodable, Sendable, CaseIterable {
    case requests, pricing, confirmation, changes, candies, statistics, mails
    case deadLetters = "dead_letters"
    case assistant

    /// The queues whose consumers and backlog the step shows. All are one service's.
    var queues: [String] {
        switch self {
        case .requests: [QueueName.requests, QueueName.groups, QueueName.records, QueueName.holds]
        case .pricing: [QueueName.accepted]
        case .confirmation: [QueueName.prices]
        case .changes: [QueueName.aftersales, QueueName.changes]
        case .candies: [QueueName.candies]
        case .statistics: [QueueName.figures]
        case .mails: [QueueName.notifications, QueueName.changedBookings, QueueName.urgentMails, QueueName.welcomes]
        case .deadLetters: [QueueName.deadLetters]
        case .assistant: [QueueName.questions]
        }
    }

    var service: String { Self.service(consuming: queues[0]) }

    /// Whether an installation may lack the service.
    var isOptional: Bool { self == .assistant }

    /// A queue's name begins with its service.
    static func service(consuming queue: String) -> String {
        queue == QueueName.deadLetters ? HealthReporter.deadLetter.rawValue : String(queue.prefix { $0 != "." })
    }

    package var name: Phrase {
        switch self {
        case .requests: Phrase("requests", "solicitudes")
        case .pricing: Phrase("pricing", "precios")
        case .confirmation: Phrase("confirmation", "confirmación")
        case .changes: Phrase("changes", "cambios")
        case .candies: Phrase("candies", "dulces")
        case .statistics: Phrase("statistics", "estadísticas")
        case .mails: Phrase("mails", "correos")
        case .deadLetters: Phrase("dead letters", "mensajes fallidos")
        case .assistant: Phrase("assistant", "asistente")
        }
    }
}
