import CarameloContract
import CarameloPostgres
import CarameloRuntime

// The outbox of `booking.changed` is the column `booking_changes.event`. It stores the whole event, because a later
// change overwrites the booking's values. The column is cleared after the publisher confirm, and the row remains for
// the history.

/// The primary key of a row of `booking_changes`: the booking number and the change number.
struct ChangeID: Codable, Sendable {
    let booking: Int
    let change: Int

    init(_ event: BookingChanged) {
        booking = event.booking.bookingNumber
        change = event.change
    }
}

extension Outbox {
    /// Removes changes from the outbox after the broker has confirmed their events.
    static func delete(changes: [ChangeID], on connection: isolated PostgresConnection) {
        if changes.isEmpty { return }
        connection.enqueue(
            """
            UPDATE booking_changes c SET event = NULL
            FROM unnest(\(changes.map(\.booking))::bigint[], \(changes.map(\.change))::int[]) AS e(number, change)
            WHERE c.booking_number = e.number AND c.change = e.change
            """)
    }

    /// The messages that publish the changes: the public events, the copies for publishers, and any urgent copies.
    /// - Parameter mails: the caller also publishes these mails.
    func messages(for events: [BookingChanged], causedBy cause: Delivery?, mails: TripMails = TripMails())
        -> [OutgoingMessage]
    {
        events.flatMap { event in
            // Of Caramelo's services, only notifier consumes this event.
            let needsMail = !mails.announces(event)
            let isUrgent = needsMail && event.reason.isCausedByAirline && event.isMailed
            let isBundled = needsMail && !event.reason.isCausedByAirline
            let message = OutgoingMessage.event(
                event, to: Exchange.bookingNotifications, causedBy: cause, isConsumedInternally: isBundled)
            let urgent = isUrgent ? [message.copy(toQueue: QueueName.notifierResends)] : []
            return [message, message.copy(forPublisher: event.booking.publisher ?? "unknown", "changed")] + urgent
        }
    }

    /// Up to 500 changes that have been in the outbox for longer than `age`.
    func changes(olderThan age: Duration) async throws -> [BookingChanged] {
        try await changes(
            selectedBy: """
                SELECT event FROM booking_changes
                WHERE event IS NOT NULL AND changed_at < \(ago: age) ORDER BY changed_at LIMIT 500
                """)
    }

    /// The events of the given changes that are still in the outbox.
    func changes(_ ids: [ChangeID]) async throws -> [BookingChanged] {
        try await changes(
            selectedBy: """
                SELECT event FROM booking_changes
                JOIN unnest(\(ids.map(\.booking))::bigint[], \(ids.map(\.change))::int[]) AS e(booking_number, change)
                    USING (booking_number, change)
                WHERE event IS NOT NULL ORDER BY booking_number, change
                """)
    }

    private func changes(selectedBy statement: PostgresStatement) async throws -> [BookingChanged] {
        try await database.run(statement).compactMap {
            try? JSON.decode(BookingChanged.self, from: Array($0.string("event").utf8))
        }
    }
}
