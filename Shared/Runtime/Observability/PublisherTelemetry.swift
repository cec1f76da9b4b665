import CarameloContract
import CarameloLocking
import Metrics

/// Counts commands and queries by the login that sent them. RabbitMQ counts published messages by channel and by
/// exchange, but not by user, and does not know which messages a service refuses.
package final class PublisherTelemetry: Sendable {
    package static let shared = PublisherTelemetry()

    /// The maximum number of logins with their own label value. Further logins are counted as `other`.
    static let maxLogins = 100

    private let logins = Locked<Set<String>>([])
    /// A cache of the counters of received messages by label values, because a lookup in the registry is slow.
    private let received = Locked<[[String]: Counter]>([:])

    /// Counts a command or query once, when it arrives from its sender. If the disposition refuses the message, a
    /// refusal is counted too.
    func record(_ disposition: Disposition, on delivery: Delivery) {
        guard let route = delivery.routeFromOutside else { return }
        // A message from a retry queue or a store was counted when it first arrived.
        if !delivery.isFromDefaultExchange { counter(of: label(of: delivery), key: route.key).increment() }
        guard let reason = disposition.refusal else { return }
        Counter(label: "caramelo.publisher.refusals", dimensions: labels(delivery, reason: reason)).increment()
    }

    /// Counts a booking request whose outcome is a rejection.
    package func recordRejection(of request: Delivery, reason: String) {
        Counter(label: "caramelo.publisher.rejections", dimensions: labels(request, reason: reason)).increment()
    }

    /// The label value for a message's sender. `app_id` is not used, because a sender may claim any name there.
    func label(of delivery: Delivery) -> String {
        guard let login = delivery.login else { return "unknown" }
        return logins.withLock { logins in
            if logins.count < Self.maxLogins { logins.insert(login) }
            return logins.contains(login) ? login : "other"
        }
    }

    private func labels(_ delivery: Delivery, reason: String) -> [(String, String)] {
        [("publisher", label(of: delivery)), ("reason", reason)]
    }

    private func counter(of publisher: String, key: String) -> Counter {
        received.withLock { counters in
            if let known = counters[[publisher, key]] { return known }
            let labels = [("publisher", publisher), ("routing_key", key)]
            let counter = Counter(label: "caramelo.publisher.messages", dimensions: labels)
            counters[[publisher, key]] = counter
            return counter
        }
    }
}

extension Delivery {
    /// The route of a command or query that programs other than our services may send; `nil` for other messages.
    fileprivate var routeFromOutside: Route? {
        guard exchange == Exchange.bookings, let route = RouteTable.find(routingKey)?.route else { return nil }
        return route.senders.isEmpty && route.named == nil ? nil : route
    }
}

extension Disposition {
    /// The code of the refusal, or the reason for the dead letter; `nil` if the message is not refused.
    fileprivate var refusal: String? {
        switch self {
        case .done(_, let replies): replies.lazy.compactMap(\.refusal).first
        case .deadLetter(let reason, _, _): reason
        default: nil
        }
    }
}
