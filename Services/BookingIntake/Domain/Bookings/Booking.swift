import CarameloContract

/// The fields of a booking on which the business rules depend. ``StoredBooking`` adds the fields that are needed to
/// publish events and to recognise duplicates.
struct Booking: Sendable {
    enum Status: String { case pending, confirmed, rejected, cancelled }

    var number: Int
    var requestID: String
    var status: Status
    /// The reason for a rejection, or for a cancellation by `flight.cancel` or an exchange.
    var reason: BookingOutcome.Reason?
    /// The publisher that owns the booking. Nil if release 0.1 stored the booking, so that its outcomes remain
    /// byte-identical when they are published again.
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
    // Each of the next four values is nil if the request had an invalid value for that field.
    var passengerAge: Int?
    var destination: String?
    var hasPet: Bool?
    var hasPromotion: Bool?
    /// The fare and taxes that applied when the request was accepted. Nil if the destination was not registered.
    var fare: FareAmounts?
    /// The total of a firm or held price. The booking can be confirmed only at this total.
    var promisedTotal: Int?
    /// The current schedule of the flight; nil without a flight, and for a request that was just inserted.
    var schedule: Schedule?
    /// The departure time stated in the confirmation. Also nil if a release up to 0.3 confirmed the booking.
    var confirmedDeparture: Timestamp?
    /// Whether a cancellation arrived while the booking was pending.
    var cancelRequested = false
    /// Whether `flight.cancel` has cancelled or rejected the booking while it had a seat.
    var hasLostSeat = false
    /// Whether another system confirmed the booking, and `booking.record` backfilled it.
    var isRecord = false
    /// Whether `customer.forget` has removed the personal data.
    var isErased = false

    var passengerName: String? { details.passengerName }
    var email: String? { details.email }
    var flightID: String? { details.flightID }
    var departsAt: Timestamp? { schedule?.departsAt }
    /// The group or exchange with which the booking was requested. The reply to that command is sent when all of its
    /// bookings are decided.
    var partyID: String? { exchangeID ?? groupID }

    /// Whether a message may read or change the booking.
    /// - Parameter publisher: the name in the message's routing key. A message without a name may access every booking.
    func isVisible(to publisher: String?) -> Bool { publisher == nil || self.publisher == publisher }
}
