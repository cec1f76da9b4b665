extension PhaseChecker {
    /// Checks a change or a comment that is not part of a chain. If it is the only command of its phase, it has exactly
    /// one correct result. Otherwise the observed state is adopted, and the caller must check that state.
    mutating func checkCorrection(_ issued: IssuedCommand, about id: String) {
        guard phase.issued.count == 1 else {
            if let details = phase.traces[id]?.details { after.bookings[id]?.correct(to: details) }
            return
        }
        var expected = Reply.refused("not_found")
        if let booking = before.bookings[id] {
            var state = BookingState(booking)
            expected = state.apply(issued.command, moveRule(to: booking.contents.destination))
            after.bookings[id]?.correct(to: state.details)
            after.bookings[id]?.revisions = state.revisions
        }
        checkReply(issued, id, allowed: expected == .done && issued.isRepeated ? [expected, .repeated] : [expected])
        if case .refused = expected, !issued.wantsReply { expectDeadLetter(issued.command.body, issued) }
    }

    /// The rule for moving a booking to another flight to the same destination. It is valid only for flights that this
    /// phase does not change or fill.
    func moveRule(to destination: String?) -> BookingState.MoveRule {
        { [before, now = phase.begins] from, to in
            if let from, let present = before.flights[from], present.departs <= now { return "flight_departed" }
            guard let flight = before.flights[to] else { return "unknown_flight" }
            if before.cancelledFlights.contains(to) { return "flight_cancelled" }
            if flight.destination != destination { return "wrong_destination" }
            if flight.departs <= now { return "flight_departed" }
            // Counting the taken seats is slow, and is unnecessary if the flight has more seats than there are
            // bookings.
            let isFull = flight.seats <= before.bookings.count && before.seatsTaken(on: to) >= flight.seats
            return isFull ? "flight_full" : nil
        }
    }
}
