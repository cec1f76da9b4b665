import CarameloContract
import CarameloPostgres
import CarameloRuntime

extension PostgresConnection {
    /// `flight.schedule`: registers or changes a flight. Requests lock the flight too, so none gets a seat meanwhile.
    /// If the departure changes, each confirmed booking gets an event.
    ///
    /// It refuses an outdated revision, a cancelled flight, an unknown destination, fewer seats than are taken,
    /// another route while seats are taken or held, and a move that needs `force`.
    func schedule(_ received: Received<FlightSchedule>) throws(PostgresError) -> Execution {
        let command = received.message
        let id = StoredKey(command.flightID)
        // The flight may not exist yet, so its row can't be locked.
        try run("SELECT pg_advisory_xact_lock(hashtextextended(\(command.flightID), 1))")
        let last = try run(
            """
            SELECT revision, (date_part('epoch', departs_at) * 1000)::bigint AS departs_ms FROM flights
            WHERE flight_id = \(command.flightID)
            """
        ).first
        if let revision = command.revision, let last = try last?.optionalInt("revision"), revision <= last {
            let stored = try lockFlights([id])[id]?.stored
            let isConflict = revision == last && stored?.terms != command.terms(after: stored)
            return .superseded(received.delivery, isConflict: isConflict)
        }
        let former = try last?.time("departs_ms") ?? command.departsAt
        let (affected, flights) =
            try former == command.departsAt ? ([], lockFlights([id])) : lockWithPassengers(id)
        let flight = flights[id]
        if let refusal = try refusal(of: command, flight) { return .reply(refusal) }
        let terms = command.terms(after: flight?.stored)
        try run(
            """
            INSERT INTO flights AS f (
                flight_id, destination, departs_at, seats, revision, origin, arrives_at, base_fare, tax, sale_ends_at)
            VALUES (\(command.flightID), \(command.destination), \(time: command.departsAt), \(command.seats),
                \(command.revision), \(terms.origin), \(time: terms.arrivesAt), \(terms.baseFare), \(terms.tax),
                \(time: terms.saleEndsAt))
            ON CONFLICT (flight_id) DO UPDATE SET
                destination = excluded.destination, departs_at = excluded.departs_at, seats = excluded.seats,
                revision = coalesce(excluded.revision, f.revision), origin = excluded.origin,
                arrives_at = excluded.arrives_at, base_fare = excluded.base_fare, tax = excluded.tax,
                sale_ends_at = excluded.sale_ends_at
            """)
        try audit(.flight(command.flightID), from: flight?.stored.terms, to: terms, by: received.author)
        var result = CommandResult(.done)
        if let old = flight?.stored, old.departsAt != terms.departsAt || old.arrivesAt != terms.arrivesAt {
            let new = TripLeg(flightID: old.flightID, departsAt: command.departsAt, arrivesAt: terms.arrivesAt)
            let seated = try former == command.departsAt ? passengers(of: id) : affected
            result.reply?.list(try brokenTrips(on: old, moving: seated, to: new, staying: []))
        }
        result.changes = try reschedule(affected, from: former, to: terms, by: received.author)
        return .done(result)
    }

    /// Why the command can't be applied to the stored flight; nil if it can.
    private func refusal(
        of command: FlightSchedule, _ flight: SeatedFlight?
    ) throws(PostgresError) -> CommandReply? {
        if flight?.isCancelled == true {
            return .failed(.flightCancelled, "the flight was cancelled: schedule another one")
        }
        let known = try run("SELECT 1 FROM destinations WHERE destination = \(command.destination)")
        if known.isEmpty { return .failed(.unknownDestination, "'\(command.destination)' is not registered") }
        guard let flight else { return nil }
        let taken = flight.taken + flight.held
        let state = flight.held > 0 ? "taken or held" : "taken"
        if command.seats < taken { return .failed(.seatsBelowTaken, "\(taken) seats are \(state)") }
        if taken > 0, flight.stored.destination != command.destination {
            return .failed(.seatsTaken, "seats to '\(flight.stored.destination)' are \(state): \(taken)")
        }
        if taken > 0, let origin = flight.stored.origin, command.replacesOrigin(of: flight.stored) {
            return .failed(.seatsTaken, "seats from '\(origin)' are \(state): \(taken)")
        }
        guard flight.taken > 0, command.force != true else { return nil }
        let now = try run("SELECT (date_part('epoch', now()) * 1000)::bigint AS now_ms")[0].time("now_ms")
        guard command.needsForce(from: flight.departsAt, now: now) else { return nil }
        let move = flight.hasDeparted ? "has left: only force moves it" : "has not left: only force moves it back"
        return .failed(.flightDeparted, "\(command.flightID) has passengers and \(move) by more than a day")
    }

    /// Adds an event with the new departure to the outbox, for each confirmed booking.
    private func reschedule(
        _ seated: [StoredBooking], from former: Timestamp, to terms: SaleTerms, by author: String
    ) throws(PostgresError) -> [BookingChanged] {
        var before = BookingChanged.Before()
        before.departsAt = former
        let confirmed = seated.filter { $0.status == .confirmed }.map { booking in
            var outcome = booking.current
            outcome.origin = terms.origin
            outcome.arrivesAt = terms.arrivesAt
            return outcome
        }
        return try addToOutbox(
            confirmed.map { NewChange(booking: $0, departsAt: terms.departsAt, before: before, author: author) },
            reason: .flightRescheduled)
    }
}
