import CarameloAMQP
import CarameloLocking

/// Makes the replica unready while a call to publish keeps failing. The state of the connection does not show such a
/// failure, because reconnecting succeeds.
final class PublishingProblem: Sendable {
    private let health: Health
    /// The name under which the current problem is reported to ``Health``.
    private let part = Locked<String?>(nil)

    init(_ health: Health) { self.health = health }

    func report(_ reason: Unconfirmed.Reason, of message: Publication) {
        let error =
            switch reason {
            case .lost(let error): error?.description ?? reason.description
            case .refused: "the broker refuses '\(message.routingKey)': a queue is full or has no leader"
            case .returned: "no queue is bound for '\(message.routingKey)': run `bookings broker setup`"
            }
        report(error, destination: message.exchange.isEmpty ? message.routingKey : message.exchange)
    }

    func report(_ error: String, destination: String) {
        let current = "publishing to \(destination)"
        health.report(current, error)
        if part.withLock({ $0 }) != current { clear() }
        part.withLock { $0 = current }
    }

    func clear() {
        if let reported = part.withLock({ $0 }) { health.report(reported, nil) }
    }
}
