import CarameloContract

/// A change of one booking that has passed all checks, but is not stored yet.
struct Change {
    /// The booking before the change.
    let booking: Booking
    /// The command's values, except for the fields that a later command has already set.
    var values = PassengerDetails()
    /// The names of the fields that a later command has set.
    var outdated: [String] = []
    /// The revisions after the change.
    var revisions: Revisions
    /// The previous values of the changed fields. As in `booking.changed`, an empty string means that the field had no
    /// value.
    var before = PassengerDetails()
}

extension Reservations {
    /// Decides the same change for several bookings. If the revision of a field is outdated for any booking, that field
    /// is ignored for all bookings.
    mutating func change(
        _ bookings: [(booking: Booking, earlier: EarlierEdits)], as command: BookingChange, by publisher: String?,
        move: BookingState.Action
    ) throws(DecisionError) -> [Change] {
        if command.passengerName != nil { try bookings.map(\.booking).requireOneName() }
        let outdated = bookings.flatMap { $0.earlier.revisions.fields(atOrAbove: command.revision) }
        for (booking, earlier) in bookings where command.reusesRevision(of: booking, after: earlier) {
            throw .refused(.revisionReused)
        }
        var changes: [Change] = []
        var party = command.flightID.map { id in bookings.count { !$0.booking.isOnFlight(id) } } ?? 0
        for (booking, var earlier) in bookings {
            earlier.superseded.formUnion(outdated)
            if let change = try change(booking, as: command, after: earlier, by: publisher, move: move, party: party) {
                changes.append(change)
                if change.before.flightID != nil { party -= 1 }
            }
        }
        return changes
    }

    /// Decides a change of the passenger's details or of the flight, and moves the seat if the flight changes.
    /// - Parameters:
    ///   - move: the action that the booking's state must allow for a change of the flight.
    ///   - party: the number of seats that the command still needs on the new flight, including this booking's.
    /// - Returns: nil if later commands have already set all fields of the command.
    mutating func change(
        _ booking: Booking, as command: BookingChange, after earlier: EarlierEdits, by publisher: String?,
        move: BookingState.Action = .changeFlight, party: Int = 1
    ) throws(DecisionError) -> Change? {
        var change = Change(booking: booking, revisions: earlier.revisions)
        for field in PassengerField.all {
            guard let value = command[keyPath: field.inChange] else { continue }
            guard !earlier.superseded.contains(field.name), change.revisions.advance(field, to: command.revision) else {
                change.outdated.append(field.name)
                continue
            }
            change.values[field] = value
            if !booking.has(value, in: field) { change.before[field] = booking.details[field] ?? "" }
        }
        let actions = change.before.fields.map { $0.action == .changeFlight ? move : $0.action }
        try requireAllowed([.change] + actions, on: booking, by: publisher)
        let problems = command.unchangeableValues(differingFrom: booking)
        guard problems.isEmpty else { throw .refused(.invalid(problems)) }
        if change.values.fields.isEmpty { return nil }
        // Only a new e-mail address is validated, because publishers also send the fields that have not changed.
        if change.before.email != nil, let email = change.values.email, !AddressSyntax.isUsable(email) {
            throw .refused(.invalid([.unusableAddress]))
        }
        if change.before.flightID != nil, let flightID = change.values.flightID {
            try moveSeat(of: booking, to: flightID, party: party, isByAirline: publisher == nil)
            let former = seats[booking.flightID]?.departsAt
            if seats[flightID]?.departsAt != former { change.before.departsAt = former }
        }
        return change
    }

    private mutating func moveSeat(of booking: Booking, to flightID: String, party: Int, isByAirline: Bool)
        throws(DecisionError)
    {
        if booking.isRecord { throw .refused(.failed(.notConfirmed, "a booking of another system has no flight")) }
        let (current, new) = (seats[booking.flightID], seats[flightID])
        let demand = SeatDemand(
            destination: booking.destination, origin: current?.stored.origin, isByAirline: isByAirline)
        if let refusal = demand.refusal(by: new) { throw .refused(.failed(refusal, about: flightID)) }
        // A change keeps the original price. Without this check, a publisher could book a cheap flight and then move
        // the booking to an expensive flight.
        if !isByAirline, let new, let paid = booking.fare, let offered = new.step(forSeats: party)?.fare {
            let hasPet = booking.hasPet == true
            let costsMore = offered.price(hasPet: hasPet).total > paid.price(hasPet: hasPet).total
            if costsMore, new.hasOwnAmounts || current?.hasOwnAmounts == true {
                throw .refused(.failed(.priceChanged, about: flightID))
            }
        }
        seats.takeSeat(on: flightID)
        seats.freeSeat(on: booking.flightID)
    }
}

extension BookingChange {
    /// Whether the change has the stored revision of a field, but another value.
    fileprivate func reusesRevision(of booking: Booking, after earlier: EarlierEdits) -> Bool {
        guard let revision else { return false }
        return PassengerField.all.contains { field in
            guard let value = self[keyPath: field.inChange], !earlier.superseded.contains(field.name) else {
                return false
            }
            return earlier.revisions.values[field.name] == revision && !booking.has(value, in: field)
        }
    }

    /// The problems of the values that only an exchange could change.
    fileprivate func unchangeableValues(differingFrom booking: Booking) -> [Problem] {
        let differences: KeyValuePairs = [
            "passenger_age": passengerAge != nil && passengerAge != booking.passengerAge,
            "destination": destination != nil && destination != booking.destination,
            "has_pet": hasPet != nil && hasPet != booking.hasPet,
            "has_promotion": hasPromotion != nil && hasPromotion != booking.hasPromotion,
        ]
        return differences.filter(\.value).map {
            Problem(field: $0.key, problem: "differs from the booking: use trip.exchange", code: .notAllowed)
        }
    }
}

extension Booking {
    /// Whether a field already has this value. An empty value equals no value.
    fileprivate func has(_ value: String, in field: PassengerField) -> Bool {
        field.action == .changeFlight ? isOnFlight(value) : value == details[field] ?? ""
    }

    func isOnFlight(_ id: String) -> Bool { flightID.map(StoredKey.init) == StoredKey(id) }
}
