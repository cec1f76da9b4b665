import CarameloContract

extension FindQuery: Answerable {
    /// One page of the matching bookings, newest first.
    public typealias Reply = FoundBookings
    /// The routing key, `query.find`.
    public static var routingKey: String { RoutingKey.queryFind }
}

extension HistoryQuery: Answerable {
    /// One page of the booking's history, oldest step first.
    public typealias Reply = BookingHistory
    /// The routing key, `query.history`.
    public static var routingKey: String { RoutingKey.queryHistory }
}

extension BookingResend: Answerable {
    /// A successful reply means that the mail is queued, not that it was delivered.
    public typealias Reply = CommandReply
    /// The routing key, `booking.resend`.
    public static var routingKey: String { RoutingKey.bookingResend }
}

extension FlightReschedule: Answerable {
    /// The reply is as for `flight.schedule`.
    public typealias Reply = CommandReply
    /// The routing key, `flight.reschedule`.
    public static var routingKey: String { RoutingKey.flightReschedule }
}
