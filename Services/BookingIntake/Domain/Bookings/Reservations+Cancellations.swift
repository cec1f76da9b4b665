import CarameloContract

extension Reservations {
    /// Checks that all of the bookings can be cancelled, and frees the seats of the confirmed bookings. A pending
    /// booking keeps its seat until it has been confirmed and then cancelled.
    /// - Parameter force: whether the command asks to refund flown bookings too.
    mutating func cancel(_ bookings: [Booking], force: Bool = false, by publisher: String?) throws(DecisionError) {
        if bookings.allSatisfy({ $0.status == .rejected }) { throw .nothingToDo(BookingState.wasRejected) }
        for booking in bookings { try requireAllowed([force ? .cancelByForce : .cancel], on: booking, by: publisher) }
        for booking in bookings where booking.status == .confirmed { seats.freeSeat(on: booking.flightID) }
    }

    /// Cancels the remaining members of a group. Replaced members are skipped, because their replacements are also
    /// members. So are rejected members: `flight.cancel` may have rejected a part of the group.
    mutating func cancel(group members: [Booking], force: Bool = false, by publisher: String?) throws(DecisionError) {
        if members.allSatisfy({ $0.status == .rejected }) { throw .nothingToDo(BookingState.wasRejected) }
        let remaining = members.filter { $0.status != .rejected && $0.replacedBy == nil }
        if !remaining.isEmpty { try cancel(remaining, force: force, by: publisher) }
    }
}
