import CarameloContract
import CarameloPostgres

extension GroupAnswer {
    init(_ groupID: String, _ bookings: [StoredBooking], ignoring names: [String]) {
        self.init(groupID: groupID, bookings: bookings.map(Line.init))
        if !names.isEmpty { ignored = UnknownFields.listed(names) }
    }
}

extension GroupAnswer.Line {
    fileprivate init(_ booking: StoredBooking) {
        self.init(
            requestID: booking.requestID, status: booking.status.line, totalPrice: booking.settlement?.totalPrice,
            reason: nil)
        bookingNumber = booking.number
        rawReason = booking.reason
        currentTotal = booking.settlement?.currentTotal
    }
}

extension PostgresConnection {
    /// The reply to an exchange.
    /// - Parameter groupID: the group of the trip, which rejected bookings do not have.
    func answer(
        toExchangeOf bookings: [StoredBooking], inGroup groupID: String?, ignoring names: [String]
    ) throws(PostgresError) -> ExchangeAnswer {
        let trip = try trips(of: bookings.map(\.booking)).values.first
        return ExchangeAnswer(
            groupID: groupID, bookings: bookings.map(GroupAnswer.Line.init),
            brokenTrip: trip.flatMap { BrokenTrip($0, afterMoving: Set(bookings.map(\.requestID))) }, ignored: names)
    }
}
