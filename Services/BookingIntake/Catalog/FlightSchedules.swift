import CarameloContract
import CarameloPostgres
import CarameloRuntime

extension PostgresConnection {
    /// `flight.schedule`: registers or changes a flight. Requests lock the flight too, so none gets a seat meanwhile.
    /// If the departure changes, each confirmed booking gets an event.
    ///
    /// It refuses an outdated revision, a cancelled flight, an unknown destination, fewer seats than are taken,
    /// another destination while seats are taken, and a move that needs `force`.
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
            let terms = try lockFlights([id])[id]?.terms
            return .superseded(received.delivery, isConflict: revision == last && terms != command.terms)
        }
        let former = try last?.time("departs_ms") ?? command.departsAt
        let (affected, flights) =
            try former == command.departsAt ? ([], lockFlights([id])) : lockWithPassengers(id)
        let stored = flights[id]
        if let refusal = try refusal(of: command, stored) { return .reply(refusal) }
        try run(
            """
            INSERT INTO flights AS f (flight_id, destination, departs_at, seats, revision)
            VALUES (\(command.flightID), \(command.destination), \(time: command.departsAt), \(command.seats),
                \(command.revision))
            ON CONFLICT (flight_id) DO UPDATE SET
                destination = excluded.destination, departs_at = excluded.departs_at, seats = excluded.seats,
                revision = coalesce(excluded.revision, f.revision)
            """)
        try audit(.flight(command.flightID), from: stored?.terms, to: command.terms, by: received.author)
        var result = CommandResult(.done)
        result.changes = try reschedule(affected, from: former, to: command.departsAt, by: received.author)
        return .done(result)
    }

    /// Why the command can't be applied to the stored flight; nil if it can.
    private func refusal(
        of command: FlightSchedule, _ stored: SeatedFlight?
    ) throws(PostgresError) -> CommandReply? {
        if stored?.isCancelled == true {
            return .failed(.flightCancelled, "the flight was cancelled: schedule another one")
        }
        let known = try run("SELECT 1 FROM destinations WHERE destination = \(command.destination)")
        if known.isEmpty { return .failed(.unknownDestination, "'\(command.destination)' is not registered") }
        let taken = stored.map { $0.seats - $0.free } ?? 0
        if command.seats < taken { return .failed(.seatsBelowTaken, "\(taken) seats are taken") }
        if taken > 0, let destination = stored?.destination, destination != command.destination {
            return .failed(.seatsTaken, "seats to '\(destination)' are taken: \(taken)")
        }
        guard let stored, taken > 0, command.force != true else { return nil }
        let now = try run("SELECT (date_part('epoch', now()) * 1000)::bigint AS now_ms")[0].time("now_ms")
        guard command.needsForce(from: stored.departsAt, now: now) else { return nil }
        let move = stored.hasDeparted ? "has left: only force moves it" : "has not left: only force moves it back"
        return .failed(.flightDeparted, "\(command.flightID) has passengers and \(move) by more than a day")
    }

    /// Adds an event with the new departure to the outbox, for each confirmed booking.
    private func reschedule(
        _ seated: [StoredBooking], from former: Timestamp, to departure: Timestamp, by author: String
    ) throws(PostgresError) -> [BookingChanged] {
        var before = BookingChanged.Before()
        before.departsAt = former
        let confirmed = seated.filter { $0.status == .confirmed }
        return try addToOutbox(
            changes: confirmed.map { ($0.current, departure, before) }, reason: .flightRescheduled, by: author)
    }
}

extension FlightSchedule {
    fileprivate var terms: SaleTerms {
        var terms = SaleTerms()
        terms.destination = destination
        terms.departsAt = departsAt
        terms.seats = seats
        return terms
    }
}
