extension PhaseChecker {
    /// Checks a change or a comment outside a chain. It has one right result if it is alone in its phase. Of several in
    /// flight, the caller compares what is stored at the end.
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

    /// The rule for moves of a booking to a destination, between flights that this phase doesn't change or fill.
    func moveRule(to destination: String?) -> BookingState.MoveRule {
        { [before, now = phase.begins] from, to in
            if let from, let present = before.flights[from], present.departs <= now { return "flight_departed" }
            guard let flight = before.flights[to] else { return "unknown_flight" }
            if before.cancelledFlights.contains(to) { return "flight_cancelled" }
            if flight.destination != destination { return "wrong_destination" }
            if flight.departs <= now { return "flight_departed" }
            // Counting takes long, and most flights have more seats than there are bookings.
            let isFull = flight.seats <= before.bookings.count && before.seatsTaken(on: to) >= flight.seats
            return isFull ? "flight_full" : nil
        }
    }
}
