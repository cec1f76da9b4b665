import CarameloContract
import CarameloLanguages

/// The steps in processing a booking, in order, followed by the dead letters and the assistant.
package enum HealthStep: String, Encodable, Sendable, CaseIterable {
    case requests, pricing, confirmation, changes, candies, statistics, mails
    case deadLetters = "dead_letters"
    case assistant

    /// The queues whose consumers and backlog the step shows. They all belong to the same service.
    var queues: [String] {
        switch self {
        case .requests:
            [QueueName.intakeRequests, QueueName.intakeGroups, QueueName.intakeRecords, QueueName.intakeHolds]
        case .pricing: [QueueName.pricingAccepted]
        case .confirmation: [QueueName.intakePriced]
        case .changes: [QueueName.intakeAftersales, QueueName.intakeChanges]
        case .candies: [QueueName.candyConfirmed]
        case .statistics: [QueueName.statsSettled]
        case .mails:
            [
                QueueName.notifierSettled, QueueName.notifierChanged, QueueName.notifierResends,
                QueueName.notifierWelcomes,
            ]
        case .deadLetters: [QueueName.deadLetters]
        case .assistant: [QueueName.assistantQuestions]
        }
    }

    var service: String { Self.service(consuming: queues[0]) }

    var reporter: HealthReporter? { HealthReporter(rawValue: service) }

    /// Whether an installation may lack the service.
    var isOptional: Bool { self == .assistant }

    /// The service that consumes a queue. A queue's name normally begins with the name of that service.
    static func service(consuming queue: String) -> String {
        queue == QueueName.deadLetters ? HealthReporter.deadLetter.rawValue : String(queue.prefix { $0 != "." })
    }

    /// The step that has a queue, or else the first step of the queue's service.
    static func of(queue: String) -> HealthStep? {
        allCases.first { $0.queues.contains(queue) } ?? allCases.first { $0.service == service(consuming: queue) }
    }

    package var name: LocalizedText {
        switch self {
        case .requests: LocalizedText("requests", "solicitudes")
        case .pricing: LocalizedText("pricing", "precios")
        case .confirmation: LocalizedText("confirmation", "confirmación")
        case .changes: LocalizedText("changes", "cambios")
        case .candies: LocalizedText("candies", "dulces")
        case .statistics: LocalizedText("statistics", "estadísticas")
        case .mails: LocalizedText("mails", "correos")
        case .deadLetters: LocalizedText("dead letters", "mensajes fallidos")
        case .assistant: LocalizedText("assistant", "asistente")
        }
    }
}
