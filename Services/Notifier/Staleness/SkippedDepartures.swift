import CarameloContract
import CarameloLocking

/// Remembers departures that no mail has announced, because they had already been replaced or were in the past.
///
/// The booking's next event names such a departure as the former departure. The passenger has never seen it, so that
/// event's mail must compare with the last announced departure instead.
final class SkippedDepartures: Sendable {
    private struct Key: Hashable {
        let requestID: String
        let departure: Timestamp
    }

    private struct Entry {
        /// The departure that the passenger knows.
        let known: Timestamp
        /// The entry applies only to events up to this time, because the same departure may be set and announced again
        /// later. Nil if the departure was skipped because it is in the past.
        let validUntil: Timestamp?
    }

    private let entries = Locked<[Key: Entry]>([:])

    private static let capacity = 10_000

    /// Records that the departure in a rescheduling event is not announced.
    /// - Parameter time: when the booking was found to have another departure.
    func insert(_ notification: Notification, replacedBy time: Timestamp? = nil) {
        guard notification.kind == .change(.flightRescheduled), let departure = notification.booking.departsAt,
            let known = notification.before.departsAt
        else { return }
        let key = Key(requestID: notification.booking.requestID, departure: departure)
        entries.withLock { entries in
            if entries.count >= Self.capacity { entries.removeAll() }
            entries[key] = Entry(known: known, validUntil: time)
        }
    }

    /// If the notification's former departure was skipped, replaces it with the departure that the passenger knows.
    func applied(to notification: Notification) -> Notification {
        guard case .change = notification.kind, let former = notification.before.departsAt,
            let entry = entries.withLock({ $0[Key(requestID: notification.booking.requestID, departure: former)] }),
            entry.validUntil.map({ notification.occurredAt <= $0 }) ?? true
        else { return notification }
        var notification = notification
        notification.before.departsAt = entry.known == notification.booking.departsAt ? nil : entry.known
        return notification
    }
}
