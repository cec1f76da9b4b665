import CarameloContract

/// Builds outcomes as booking-intake builds them from stored bookings.
extension BookingOutcome {
    /// Returns `booking.rejected` for a valid request that cannot be booked.
    static func rejected(
        _ request: BookingRequest, reason: Reason, bookingNumber: Int, at time: Timestamp
    ) -> BookingOutcome {
        var outcome = BookingOutcome(
            status: .rejected, requestID: request.requestID, bookingNumber: bookingNumber, occurredAt: time)
        outcome.reason = reason
        outcome.passengerName = request.passengerName
        outcome.passengerAge = request.passengerAge
        outcome.email = request.email
        outcome.destination = request.destination
        outcome.hasPet = request.hasPet
        outcome.hasPromotion = request.hasPromotion
        return outcome
    }

    /// Returns `booking.rejected` for an invalid request. The invalid fields are omitted.
    static func rejected(
        _ request: ReceivedRequest, bookingNumber: Int, at time: Timestamp
    ) -> BookingOutcome {
        var outcome = BookingOutcome(
            status: .rejected, requestID: request.requestID, bookingNumber: bookingNumber, occurredAt: time)
        outcome.reason = .invalidRequest
        outcome.problems = request.problems
        outcome.passengerName = request.contents.passengerName
        outcome.passengerAge = request.contents.passengerAge
        outcome.email = request.contents.email
        outcome.destination = request.contents.destination
        outcome.hasPet = request.contents.hasPet
        outcome.hasPromotion = request.contents.hasPromotion
        return outcome
    }
}
