import CarameloContract

extension FlightSchedule {
    /// Whether the command gives the flight another departure or arrival.
    func changesTimes(of stored: Schedule) -> Bool {
        departsAt ?? stored.departsAt != stored.departsAt || arrivesAt.applied(to: stored.arrivesAt) != stored.arrivesAt
    }

    /// The refusal of this command for the stored flight; nil if the command can be applied.
    func refusal(by flight: SeatedFlight?, isDestinationKnown: Bool, now: Timestamp) -> CommandReply? {
        if flight?.isCancelled == true {
            return .failed(.flightCancelled, "the flight was cancelled: schedule another one")
        }
        if let replaces, replaces != flight?.stored.terms ?? SaleTerms(),
            terms(after: flight?.stored) != flight?.stored.terms
        {
            return .failed(.flightChanged, "the flight does not have the values in replaces")
        }
        if let destination, !isDestinationKnown {
            return .failed(.unknownDestination, "'\(destination)' is not registered")
        }
        guard let flight else { return nil }
        let taken = flight.taken + flight.held
        let state = flight.held > 0 ? "taken or held" : "taken"
        if let seats, seats < taken {
            return .failed(.seatsBelowTaken, "\(taken) \(taken == 1 ? "seat is" : "seats are") \(state)")
        }
        if taken > 0, let destination, flight.stored.destination != destination {
            return .failed(.seatsTaken, "seats to '\(flight.stored.destination)' are \(state): \(taken)")
        }
        if taken > 0, let origin = flight.stored.origin, replacesOrigin(of: flight.stored) {
            return .failed(.seatsTaken, "seats from '\(origin)' are \(state): \(taken)")
        }
        guard flight.taken > 0, force != true else { return nil }
        guard needsForce(from: flight.departsAt, now: now) else { return nil }
        let move =
            flight.hasDeparted
            ? "has departed: force is required to move it" : "has not departed: force is required to move it back"
        return .failed(.flightDeparted, "\(flightID) has passengers and \(move) by more than a day")
    }
}
