import CarameloContract

extension Reservations {
    /// Allows the cancellation of all bookings or of none, and frees the seats of the confirmed bookings. A pending
    /// booking keeps its seat until it is confirmed and cancelled.
    mutating func cancel(_ bookings: [Booking], by publisher: String?) throws(Obstacle) {
        // `flight.cancel` may have rejected some members of a group, and left the others.
        let booked = bookings.filter { $0.status != .rejected }
        if booked.isEmpty { throw .needless(BookingState.wasRejected) }
        for booking in booked { try allow([.cancel], on: booking, by: publisher) }
        for booking in booked where booking.status == .confirmed { seats.freeSeat(on: booking.flightID) }
    }
}
