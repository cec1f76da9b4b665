import CarameloContract
import CarameloPostgres
import CarameloRuntime

extension PostgresConnection {
    /// `flight.cancel`. Passengers move to the other flight while it has seats, in the order of their bookings, and
    /// families together. All others are cancelled or rejected.
    func cancelFlight(_ received: Received<FlightCancel>) throws(PostgresError) -> Execution {
        let command = received.message
        let id = StoredKey(command.flightID)
        let target = command.moveTo.map(StoredKey.init)
        let (seated, flights) = try lockWithPassengers(id, and: target)
        guard let flight = flights[id] else { return .reply(.failed(.unknownFlight, "there is no flight \(id.text)")) }
        if flight.isCancelled {
            var result = CommandResult(.cancelled(moved: 0, cancelled: 0))
            // A replica of 0.3 may have cancelled it, and died before it published that.
            if received.delivery.isRepeat, command.preview != true {
                result.settled = try bookings(where: "flight_id = \(id.text) AND reason = 'flight_cancelled'")
            }
            return .done(result)
        }
        if flight.hasDeparted, command.force != true {
            return .reply(.failed(.flightDeparted, "\(id.text) has left: only force cancels it"))
        }
        let demand = SeatDemand(
            destination: flight.stored.destination, origin: flight.stored.origin, seats: 0, isByAirline: true)
        if let target, let refusal = demand.refusal(by: flights[target]) {
            return .reply(refusal.reply(about: target.text))
        }
        let (moving, staying) = FlightCancel.share(target.flatMap { flights[$0]?.free } ?? 0, among: seated) {
            FlightCancel.Traveller(group: $0.groupID, email: $0.email, age: $0.passengerAge)
        }
        var result = CommandResult(.cancelled(moved: moving.count, cancelled: staying.count))
        let other = target.flatMap { flights[$0] }
        if let other, other.held > 0 { result.reply?.seatsHeld = other.held }
        let new = (other?.stored).map {
            TripLeg(flightID: $0.flightID, departsAt: $0.departsAt, arrivesAt: $0.arrivesAt)
        }
        result.reply?.list(try brokenTrips(on: flight.stored, moving: moving, to: new, staying: staying))
        if command.preview == true { return .done(result) }
        if let target {
            result.changes = try move(moving, to: target, from: flight.departsAt, by: received.author)
        }
        let pending = staying.filter { $0.status == .pending }
        let rejected = try reject(
            Dictionary(uniqueKeysWithValues: pending.map { ($0.number, Rejection(.flightCancelled)) }))
        let addresses = try replyAddresses(of: rejected)
        result.replies = rejected.flatMap { $0.replies(to: addresses[$0.number], causedBy: received.delivery) }
        result.cancelled = try cancel(flight: id, with: staying.filter { $0.status == .confirmed }, by: received.author)
        result.settled = rejected + result.cancelled
        var before = flight.stored.terms
        before.destination = nil
        var after = SaleTerms()
        after.cancelled = true
        try audit(.flight(command.flightID), from: before, to: after, by: received.author)
        return .done(result)
    }

    /// Cancels a flight and the confirmed bookings that remain on it.
    /// - Returns: the bookings as they are stored now.
    private func cancel(
        flight: StoredKey, with confirmed: [StoredBooking], by author: String
    ) throws(PostgresError) -> [StoredBooking] {
        let numbers = confirmed.map(\.number)
        try run("UPDATE bookings SET reason = 'flight_cancelled' WHERE number = ANY(\(numbers)::bigint[])")
        let cancelled = try cancel(confirmed, by: author)
        try run("UPDATE flights SET cancelled_at = now(), seats = 0, seats_taken = 0 WHERE flight_id = \(flight.text)")
        try run("DELETE FROM held_seats WHERE flight_id = \(flight.text) AND seats > 0")
        return cancelled
    }

    /// Moves bookings to another flight. A pending booking gets no event, but `moved_from` in its confirmation.
    private func move(
        _ moving: [StoredBooking], to target: StoredKey, from former: Timestamp, by author: String
    ) throws(PostgresError) -> [BookingChanged] {
        if moving.isEmpty { return [] }
        try run("UPDATE flights SET seats_taken = seats_taken + \(moving.count) WHERE flight_id = \(target.text)")
        var requested = BookingChanged.Before()
        requested.flightID = moving.first?.flightID
        requested.departsAt = former
        let movedFrom = String(decoding: JSON.encode(requested), as: UTF8.self)
        let moved = try bookings(
            returnedBy: """
                UPDATE bookings b SET flight_id = \(target.text),
                    confirmed_as = CASE WHEN status = 'confirmed' THEN \(ConfirmedAs.preserved) END,
                    moved_from = coalesce(moved_from, CASE WHEN status = 'pending' THEN \(movedFrom)::text END)
                WHERE number = ANY(\(moving.map(\.number))::bigint[])
                RETURNING \(StoredBooking.columns)
                """)
        var before = BookingChanged.Before()
        before.flightID = moving.first?.flightID
        let departure = moved.first?.departsAt
        if departure != former { before.departsAt = former }
        let pending = moved.filter { $0.status == .pending }
        try storeSilentChanges(of: pending, from: before, reason: .flightCancelled, by: author)
        let confirmed = moved.filter { $0.status == .confirmed }.sorted { $0.number < $1.number }
        return try addToOutbox(
            confirmed.map { NewChange(booking: $0.current, departsAt: departure, before: before, author: author) },
            reason: .flightCancelled)
    }
}
