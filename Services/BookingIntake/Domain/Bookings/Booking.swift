import CarameloContract

/// A booking, as far as the business rules depend on it. ``StoredBooking`` adds what its events and duplicates need.
struct Booking: Sendable {
    enum Status: String { case pending, confirmed, rejected, cancelled }

    var number: Int
    var requestID: String
    var status: Status
    /// Why the booking was rejected, or cancelled without a request.
    var reason: String?
    /// Who requested the booking. Nil for bookings stored by 0.1, whose outcomes keep their bytes.
    var publisher: String?
    var groupID: String?
    /// The request id of the booking that this booking was requested to replace.
    var replaces: String?
    /// The request id of the booking that has replaced this booking.
    var replacedBy: String?
    /// Identifies the exchange that requested the booking.
    var exchangeID: String?
    /// For a replacement without a group, the number of the trip's first booking.
    var tripStart: Int?
    var details = PassengerDetails()
    // These four values are nil where the request had an invalid value.
    var passengerAge: Int?
    var destination: String?
    var hasPet: Bool?
    var hasPromotion: Bool?
    /// The amounts at acceptance. Nil if the destination was not registered.
    var fare: FareAmounts?
    /// The total of a firm or held price. The booking is confirmed at no other total.
    var promisedTotal: Int?
    /// The current schedule of the flight; nil without a flight, and for a request that was just inserted.
    var schedule: Schedule?
    /// The departure in the confirmation. Nil also if a release up to 0.3 has confirmed the booking.
    var confirmedDeparture: Timestamp?
    /// Whether a cancellation arrived while the booking was pending.
    var cancelRequested = false
    /// Whether another system confirmed the booking, and `booking.record` backfilled it.
    var isRecord = false
    /// Whether `customer.forget` has removed the personal data.
    var isErased = false

    var passengerName: String? { details.passengerName }
    var email: String? { details.email }
    var flightID: String? { details.flightID }
    var departsAt: Timestamp? { schedule?.departsAt }
    /// The group or exchange with which the booking was requested. Its reply waits for all of its bookings.
    var partyID: String? { exchangeID ?? groupID }

    /// Whether a message whose key names this publisher, or none, may act on the booking.
    func isVisible(to publisher: String?) -> Bool { publisher == nil || self.publisher == publisher }
}
