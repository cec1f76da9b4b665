import CarameloContract
import CarameloPostgres
import CarameloRuntime

// The outbox of `booking.changed` is the column `booking_changes.event`. It has the whole event, because a later change
// overwrites the booking. After the publisher confirm the column is cleared; the row stays, for the history.

/// Identifies a change.
struct ChangeID: Codable, Sendable {
    let booking: Int
    let change: Int

    init(_ event: BookingChanged) {
        booking = event.booking.bookingNumber
        change = event.change
    }
}

extension PostgresConnection {
    /// Numbers the changes of locked bookings, and adds their events to the outbox. Each epoch skips the numbers that
    /// lost changes may have had.
    func addToOutbox(
        changes: [(booking: BookingOutcome, departsAt: Timestamp?, before: BookingChanged.Before)],
        reason: BookingChanged.Reason, by author: String
    ) throws(PostgresError) -> [BookingChanged] {
        if changes.isEmpty { return [] }
        let numbers = changes.map(\.booking.bookingNumber)
        let rows = try run(
            """
            SELECT (
                SELECT greatest(max(change), count(*) + (SELECT skipped_changes FROM lineage)) + 1
                FROM booking_changes WHERE booking_number = n.number AND change > 0) AS change,
                (date_part('epoch', now()::timestamptz(3)) * 1000)::bigint AS now_ms, \(PostgresStatement.epoch) AS epoch
            FROM unnest(\(numbers)::bigint[]) WITH ORDINALITY AS n(number, place) ORDER BY n.place
            """)
        let epoch = try rows[0].optionalInt("epoch")
        var events: [BookingChanged] = []
        for (change, row) in zip(changes, rows) {
            let event = BookingChanged(
                change.booking, at: try row.time("now_ms"), departsAt: change.departsAt,
                change: try row.int("change"), reason: reason, before: change.before)
            events.append(event.inEpoch(epoch))
        }
        let arrivals = PostgresBinding(.times(events.map(\.booking.arrivesAt)))
        let bodies = events.map { String(decoding: JSON.encode($0), as: UTF8.self) }
        let details = changes.map { ChangeDetails(from: $0.before, to: $0.booking, departsAt: $0.departsAt).json }
        try run(
            """
            INSERT INTO booking_changes (booking_number, change, event, details, by, reason, epoch, origin, arrives_ms)
            SELECT number, change, event, details::jsonb, \(author)::text, \(reason.rawValue)::text, \(epoch)::bigint,
                origin, arrives_ms
            FROM unnest(\(numbers)::bigint[], \(events.map(\.change))::int[], \(bodies)::text[], \(details)::text[],
                \(events.map(\.booking.origin))::text[], \(arrivals)::bigint[])
                AS c(number, change, event, details, origin, arrives_ms)
            """)
        return events
    }

    /// Deletes changes whose events the broker has.
    func deleteFromOutbox(changes: [ChangeID]) throws(PostgresError) {
        if changes.isEmpty { return }
        try run(
            """
            UPDATE booking_changes c SET event = NULL
            FROM unnest(\(changes.map(\.booking))::bigint[], \(changes.map(\.change))::int[]) AS e(number, change)
            WHERE c.booking_number = e.number AND c.change = e.change
            """)
    }
}

extension BookingStore {
    /// The messages for changes.
    func messages(for events: [BookingChanged], causedBy cause: Delivery?) -> [OutgoingMessage] {
        events.flatMap { event in
            let message = OutgoingMessage.event(event, to: Exchange.bookingNotifications, causedBy: cause)
            guard publishesChanges else { return [message.onlyForUs] }
            return [message, message.copy(forPublisher: event.booking.publisher ?? "unknown", "changed")]
        }
    }

    /// Up to 500 changes that have been in the outbox for longer than `age`.
    func changesInOutbox(olderThan age: Duration) async throws -> [BookingChanged] {
        try await changes(
            selectedBy: """
                SELECT event FROM booking_changes
                WHERE event IS NOT NULL AND changed_at < \(ago: age) ORDER BY changed_at LIMIT 500
                """)
    }

    /// Those of the changes that are still in the outbox.
    func changesInOutbox(_ ids: [ChangeID]) async throws -> [BookingChanged] {
        try await changes(
            selectedBy: """
                SELECT event FROM booking_changes
                JOIN unnest(\(ids.map(\.booking))::bigint[], \(ids.map(\.change))::int[]) AS e(booking_number, change)
                    USING (booking_number, change)
                WHERE event IS NOT NULL ORDER BY booking_number, change
                """)
    }

    private func changes(selectedBy statement: PostgresStatement) async throws -> [BookingChanged] {
        try await run(statement).compactMap {
            try? JSON.decode(BookingChanged.self, from: Array($0.string("event").utf8))
        }
    }
}
