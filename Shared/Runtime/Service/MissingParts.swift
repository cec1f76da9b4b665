import CarameloContract
import CarameloLocking
import Logging

/// The exchanges and queues that this process has found missing from an operator's topology.
final class MissingParts: Sendable {
    typealias Part = TopologyDeclaration.Part

    private let service: String
    private let logger: Logger
    /// By title, because an exchange and a queue can share a name.
    private let entries = Locked<[String: (part: Part, foundAt: ContinuousClock.Instant?)]>([:])

    /// How long a part still counts as missing after its return. Its bindings are created later, and can't be checked.
    private static let bindingDelay = Duration.seconds(4)

    init(service: String, logger: Logger) {
        self.service = service
        self.logger = logger
    }

    var all: [Part] { entries.withLock { $0 }.sorted { $0.key < $1.key }.map(\.value.part) }

    /// The missing parts without which the service is not ready: all except health queues and other services' queues.
    var required: [Part] {
        all.filter { part in
            guard case .queue(let queue) = part,
                let owner = HealthReporter.allCases.first(where: { queue.name.hasPrefix($0.rawValue) })
            else { return true }
            return owner.rawValue == service && queue.name != QueueName.health(of: owner)
        }
    }

    /// The part for a queue, if that queue is missing.
    func queue(_ name: String) -> Part? {
        all.first { if case .queue(let queue) = $0 { queue.name == name } else { false } }
    }

    func recordMissing(_ part: Part) {
        let isNew = entries.withLock { $0.updateValue((part, nil), forKey: part.title) == nil }
        if isNew { logger.warning("incomplete topology", metadata: ["error": "\(part.absence)"]) }
    }

    func recordFound(_ part: Part) {
        entries.withLock { entries in
            guard let entry = entries[part.title] else { return }
            let foundAt = entry.foundAt ?? .now
            entries[part.title] = .now - foundAt < Self.bindingDelay ? (part, foundAt) : nil
        }
    }
}

extension TopologyDeclaration.Part {
    fileprivate var title: String { if case .queue = self { "queue '\(name)'" } else { "exchange '\(name)'" } }

    /// The error message for a missing exchange or queue.
    var absence: String {
        "the \(title) is missing, and AMQP_TOPOLOGY=check leaves it to the operator to declare it: "
            + "run `bookings broker setup`"
    }
}
