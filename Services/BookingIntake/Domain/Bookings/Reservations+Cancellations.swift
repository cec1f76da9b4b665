import CarameloContract

extension Reservations {
    /// Allows the cancellation of all bookings or of none, and frees the seats of the confirmed bookings. A pending
    /// booking keeps its seat until it is confirmed and cancelled.
    mutating func cancel(
        _ bookings: [Booking], as action: BookingState.Action = .cancel, by publisher: String?
    ) throws(DecisionError) {
        if bookings.allSatisfy({ $0.status == .rejected }) { throw .nothingToDo(BookingState.wasRejected) }
        for booking in bookings { try requireAllowed([action], on: booking, by: publisher) }
        for booking in bookings where booking.status == .confirmed { seats.freeSeat(on: booking.flightID) }
    }

    /// Cancels what is left of a group. Its replacements are members too, and `flight.cancel` may have rejected some
    /// members.
    mutating func cancel(group members: [Booking], by publisher: String?) throws(DecisionError) {
        if members.allSatisfy({ $0.status == .rejected }) { throw .nothingToDo(BookingState.wasRejected) }
        let remaining = members.filter { $0.status != .rejected && $0.replacedBy == nil }
        if !remaining.isEmpty { try cancel(remaining, by: publisher) }
    }
}
