import CarameloContract
import CarameloPostgres

/// Stores what a change or the cancellation of a flight does to the flight and to its passengers.
enum FlightChanges {
    /// Inserts or updates a flight.
    static func schedule(_ command: FlightSchedule, as terms: SaleTerms, on connection: isolated PostgresConnection)
        throws(PostgresError)
    {
        try connection.run(
            """
            INSERT INTO flights AS f (
                flight_id, destination, departs_at, seats, revision, origin, arrives_at, \(AmountColumns.names),
                sale_ends_at)
            VALUES (\(command.flightID), \(terms.destination), \(time: terms.departsAt), \(terms.seats),
                \(command.revision), \(terms.origin), \(time: terms.arrivesAt), \(AmountColumns.values(of: terms)),
                \(time: terms.saleEndsAt))
            ON CONFLICT (flight_id) DO UPDATE SET
                destination = excluded.destination, departs_at = excluded.departs_at, seats = excluded.seats,
                revision = coalesce(excluded.revision, f.revision), origin = excluded.origin,
                arrives_at = excluded.arrives_at, \(AmountColumns.updates), sale_ends_at = excluded.sale_ends_at
            """)
    }

    /// Cancels a flight and the confirmed bookings that remain on it.
    /// - Returns: the bookings in their current state.
    static func cancel(
        flight: StoredKey, with confirmed: [StoredBooking], by author: String,
        on connection: isolated PostgresConnection
    ) throws(PostgresError) -> [StoredBooking] {
        let numbers = confirmed.map(\.number)
        try connection.run("UPDATE bookings SET reason = 'flight_cancelled' WHERE number = ANY(\(numbers)::bigint[])")
        let cancelled = try CancellationRows.cancel(confirmed, by: author, on: connection)
        try connection.run(
            "UPDATE flights SET cancelled_at = now(), seats = 0, seats_taken = 0 WHERE flight_id = \(flight.text)")
        try connection.run("DELETE FROM held_seats WHERE flight_id = \(flight.text) AND seats > 0")
        return cancelled
    }

    /// Moves bookings to another flight. A pending booking gets no `booking.changed`; its confirmation contains
    /// `moved_from` instead.
    static func move(
        _ moving: [Booking], to target: StoredKey, from former: Timestamp, by author: String,
        on connection: isolated PostgresConnection
    ) throws(PostgresError) -> [BookingChanged] {
        if moving.isEmpty { return [] }
        try connection.run(
            "UPDATE flights SET seats_taken = seats_taken + \(moving.count) WHERE flight_id = \(target.text)")
        var requested = PassengerDetails()
        requested.flightID = moving.first?.flightID
        requested.departsAt = former
        let movedFrom = String(decoding: JSON.encode(requested), as: UTF8.self)
        let moved = try BookingRows.returned(
            by: """
                UPDATE bookings b SET flight_id = \(target.text),
                    confirmed_as = CASE WHEN status = 'confirmed' THEN \(StoredBooking.preservedDetails) END,
                    moved_from = coalesce(moved_from, CASE WHEN status = 'pending' THEN \(movedFrom)::text END)
                WHERE number = ANY(\(moving.map(\.number))::bigint[])
                RETURNING \(StoredBooking.columns)
                """, on: connection)
        var before = requested
        if moved.first?.departsAt == former { before.departsAt = nil }
        let changes = moved.sorted { $0.number < $1.number }.map {
            NewChange(booking: $0, before: before, author: author)
        }
        return try ChangeLog.record(changes, reason: .flightCancelled, on: connection)
    }

    /// The trips that break when a flight is cancelled or rescheduled, sorted by group id.
    /// - Parameter moves: the flight's passengers, grouped by their new leg. The leg is nil for passengers who lose
    ///   their seats.
    static func brokenTrips(
        of flight: Flight, after moves: [(leg: TripLeg?, bookings: [Booking])],
        on connection: isolated PostgresConnection
    ) throws(PostgresError) -> [BrokenTrip] {
        // The members of a group move together, so each group has one leg.
        var legs: [String: TripLeg?] = [:]
        for (leg, bookings) in moves {
            for id in bookings.compactMap(\.groupID) { legs.updateValue(leg, forKey: id) }
        }
        return try GroupRows.members(ofGroups: Array(legs.keys), on: connection).sorted { $0.key < $1.key }.compactMap {
            id, members in
            BrokenTrip(group: id, members: members.map(\.booking), replacing: flight, with: legs[id] ?? nil)
        }
    }
}
