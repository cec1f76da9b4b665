import CarameloAMQP
import CarameloLocking
import Logging
import Metrics

/// Logs and counts the messages that the broker refuses, and remembers their exchanges and routing keys.
final class RefusalLog: Sendable {
    private typealias Kind = SubscriberTracker.Kind

    /// How long a refusal is remembered. Further refusals of its kind are not logged during that time.
    private static let retention = Duration.seconds(60)
    /// The maximum number of label pairs. A limit is needed because routing keys contain publisher names, which
    /// publishers choose.
    private static let maxKinds = 200

    private let loggedAt = Locked<[Kind: ContinuousClock.Instant]>([:])

    func record(_ message: Publication, logger: Logger) {
        let exchange = message.listenersExchange
        let (label, isNew) = loggedAt.withLock { times in
            var kind = message.kind
            if times[kind] == nil, times.count >= Self.maxKinds, message.isForListeners {
                kind = Kind(exchange: exchange, routingKey: "other")
            }
            let isNew = !Self.isRecent(times[kind])
            if isNew { times[kind] = .now }
            return (kind.routingKey, isNew)
        }
        Counter(label: "caramelo.publishes.refused", dimensions: [("exchange", exchange), ("routing_key", label)])
            .increment()
        guard isNew else { return }
        logger.warning(
            "the broker refuses messages: a destination queue is full, has no leader or does not respond",
            metadata: ["exchange": "\(exchange)", "routing_key": "\(message.routingKey)"])
    }

    /// Replaces the messages for our own services by their fallbacks, if their kind was refused recently. Otherwise our
    /// queues would receive each message twice: once from the refused attempt, and once from the fallback.
    func rerouted(_ messages: [Publication]) -> [Publication] {
        let times = loggedAt.withLock { $0 }
        guard times.values.contains(where: Self.isRecent) else { return messages }
        return messages.flatMap { message in
            let wasRefused = Self.isRecent(times[Kind(exchange: message.exchange, routingKey: message.routingKey)])
            let needsFallback = wasRefused && !message.isForListeners
            return (needsFallback ? message.fallback : nil) ?? [message]
        }
    }

    private static func isRecent(_ time: ContinuousClock.Instant?) -> Bool {
        time.map { .now - $0 < retention } ?? false
    }
}
