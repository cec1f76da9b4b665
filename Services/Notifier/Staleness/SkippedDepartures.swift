import CarameloContract
import CarameloLocking

/// Departures that no mail has announced, because they were already replaced or in the past.
///
/// The next event of the booking names such a departure as the former one. Its mail must compare the new departure
/// with the one that the passenger knows instead.
final class SkippedDepartures: Sendable {
    private struct Key: Hashable {
        let requestID: String
        let departure: Timestamp
    }

    private struct Entry {
        let known: Timestamp
        /// When the departure was found replaced. It may be set and announced again after that. Nil if it is past.
        let validUntil: Timestamp?
    }

    private let entries = Locked<[Key: Entry]>([:])

    private static let capacity = 10_000

    /// Records that the departure of a rescheduling is not announced.
    /// - Parameter replacedBy: when the booking was found to have another departure.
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

    /// The notification with the former departure that the passenger knows.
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
