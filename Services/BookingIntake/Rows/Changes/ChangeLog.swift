import CarameloContract
import CarameloPostgres

/// A change of a locked booking that has not been given a change number yet.
struct NewChange {
    /// The booking after the change.
    let booking: StoredBooking
    /// The previous values of the changed fields. An empty string means that the field had no value.
    let before: PassengerDetails
    let author: String
    /// Whether the flight has got an arrival time that it lacked.
    var addsArrival = false

    fileprivate var hasEvent: Bool { booking.status == .confirmed && !booking.isRecord }
}

/// Writes the table `booking_changes`, which is both the history of changes and the outbox of `booking.changed`.
enum ChangeLog {
    /// Queues the lookup of the number that each booking's next change gets.
    ///
    /// Each epoch skips the numbers that lost changes may have had. This requires counting the booking's changes, but
    /// only for the booking's first change in an epoch.
    static func nextNumbers(of bookings: [Int], on connection: isolated PostgresConnection) -> QueuedStatement {
        let changes: PostgresStatement = "booking_changes WHERE booking_number = n.number AND change > 0"
        return connection.enqueue(
            """
            SELECT n.number, \(milliseconds: "now()::timestamptz(3)") AS now_ms, \(PostgresStatement.epoch) AS epoch,
                1 + CASE WHEN last.change IS NOT NULL AND last.epoch IS NOT DISTINCT FROM \(PostgresStatement.epoch)
                    THEN last.change
                    ELSE (SELECT greatest(last.change, count(*) + (SELECT skipped_changes FROM lineage)) FROM \(changes))
                END AS change
            FROM unnest(\(bookings)::bigint[]) AS n(number)
            LEFT JOIN LATERAL (SELECT change, epoch FROM \(changes) ORDER BY change DESC LIMIT 1) last ON true
            """)
    }

    /// Adds changes of different bookings to the history, and their events to the outbox.
    /// - Parameter lookup: ``nextNumbers(of:on:)`` for these bookings, if the caller has queued it earlier.
    static func record(
        _ all: [NewChange], reason: BookingChanged.Reason, numberedBy lookup: QueuedStatement? = nil,
        on connection: isolated PostgresConnection
    ) throws(PostgresError) -> [BookingChanged] {
        try storeSilentChanges(all.filter { !$0.hasEvent }, reason: reason, on: connection)
        let changes = all.filter(\.hasEvent)
        if changes.isEmpty { return [] }
        let numbers = changes.map(\.booking.number)
        let rows = try connection.rows(of: lookup ?? nextNumbers(of: numbers, on: connection))
        let (now, epoch) = (try rows[0].time("now_ms"), try rows[0].optionalInt("epoch"))
        var next: [Int: Int] = [:]
        for row in rows { next[try row.int("number")] = try row.int("change") }
        let events = changes.map { change in
            BookingChanged(
                change.booking.current, at: now, departsAt: change.booking.departsAt,
                change: next[change.booking.number] ?? 1,
                reason: reason, before: change.before, addsArrival: change.addsArrival
            ).inEpoch(epoch)
        }
        let arrivals = PostgresBinding(.times(events.map(\.booking.arrivesAt)))
        let bodies = events.map { String(decoding: JSON.encode($0), as: UTF8.self) }
        let details = changes.map { ChangeDetails($0).json }
        connection.enqueue(
            """
            INSERT INTO booking_changes (booking_number, change, event, details, by, reason, epoch, origin, arrives_ms)
            SELECT number, change, event, details::jsonb, author, \(reason.rawValue)::text, \(epoch)::bigint,
                origin, arrives_ms
            FROM unnest(\(numbers)::bigint[], \(events.map(\.change))::int[], \(bodies)::text[], \(details)::text[],
                \(changes.map(\.author))::text[], \(events.map(\.booking.origin))::text[], \(arrivals)::bigint[])
                AS c(number, change, event, details, author, origin, arrives_ms)
            """)
        return events
    }

    /// Stores changes that publish no event, because the booking is pending or is a record from another system.
    ///
    /// These changes are numbered 0, -1, -2 and so on, so that the first `booking.changed` gets the number 1 in every
    /// release.
    private static func storeSilentChanges(
        _ changes: [NewChange], reason: BookingChanged.Reason, on connection: isolated PostgresConnection
    ) throws(PostgresError) {
        if changes.isEmpty { return }
        let details = changes.map { ChangeDetails($0).json }
        try connection.run(
            """
            INSERT INTO booking_changes (booking_number, change, by, reason, details)
            SELECT n.number, (SELECT least(min(change), 1) - 1 FROM booking_changes WHERE booking_number = n.number),
                n.author, \(reason.rawValue)::text, n.details::jsonb
            FROM unnest(\(changes.map(\.booking.number))::bigint[], \(details)::text[], \(changes.map(\.author))::text[])
                AS n(number, details, author)
            """)
    }
}
