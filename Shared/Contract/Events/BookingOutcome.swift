/// A confirmed, rejected or cancelled booking.
///
/// This is the body of the events `booking.confirmed`, `booking.rejected` and `booking.cancelled`, and of the replies
/// to `booking.request` and `query.booking`. Check ``status`` first: a rejected booking has no price, and omits the
/// fields that were invalid in the request. Amounts are in minor units (hundredths) of ``currency``.
public struct BookingOutcome: Event {
    /// The result of a request. A rejection is final, but a confirmed booking can be cancelled later.
    public enum Status: String, Codable, Sendable, CaseIterable { case confirmed, rejected, cancelled }

    /// The event's name, such as `booking.confirmed`.
    public private(set) var event: String
    /// The id by which listeners deduplicate the event. It is also the AMQP `message_id`.
    public package(set) var eventID: String
    /// The time of the confirmation, rejection or cancellation.
    public private(set) var occurredAt: Timestamp
    /// The number that Caramelo has assigned to the booking. Numbers increase with each request, and may have gaps.
    public let bookingNumber: Int
    /// The request id, which identifies the booking in commands and queries.
    public let requestID: String
    /// Whether the booking is confirmed, rejected or cancelled.
    public private(set) var status: Status
    /// Why the request was rejected, or why the booking was cancelled without a request to cancel it; otherwise nil.
    public var reason: Reason?
    /// The invalid fields of the request; nil unless the reason is `invalid_request`, or `no_promotion` because of the
    /// publisher's terms.
    public var problems: [Problem]?
    /// The passenger's name; nil if the field was invalid or has been erased.
    public var passengerName: String?
    /// The passenger's age in whole years; nil if the field was invalid.
    public var passengerAge: Int?
    /// The customer's e-mail address, trimmed and in its original letter case; nil if the field was invalid or has been
    /// erased.
    public var email: String?
    /// The destination's name in Unicode NFC; nil if the field was invalid.
    public var destination: String?
    /// Whether the passenger travels with a pet; nil if the field was invalid.
    public var hasPet: Bool?
    /// Whether the promotion applies; nil if the field was invalid.
    public var hasPromotion: Bool?
    /// The fare before discount and taxes, in minor units; nil for a rejection.
    public var baseFare: Int?
    /// The promotion's discount in minor units, 0 without the promotion; nil for a rejection.
    public var discount: Int?
    /// The tax without the pet tax, in minor units; nil for a rejection.
    public var tax: Int?
    /// The pet tax in minor units, 0 without a pet; nil for a rejection.
    public var petTax: Int?
    /// The amount to pay, `baseFare − discount + tax + petTax`, in minor units; nil for a rejection.
    public var totalPrice: Int?
    /// The ISO 4217 code of the amounts' currency; nil for a rejection.
    public var currency: String?
    /// The loyalty points that the booking has earned, including the 500 of a first booking; nil for a rejection.
    public var loyaltyPoints: Int?
    /// Whether this is the first confirmed booking of the e-mail address; nil for a rejection.
    public var firstBooking: Bool?
    /// For a cancellation, the time of the confirmation; otherwise nil. Reports subtract the booking from that day.
    public var confirmedAt: Timestamp?
    /// The publisher that sent the request; nil if release 0.1 has stored the booking.
    public var publisher: String?
    /// The id of the booking's flight; nil if the booking has no flight.
    public var flightID: String?
    /// The flight's departure time; nil without a flight, and in the confirmations that releases up to 0.3 have stored.
    public var departsAt: Timestamp?
    /// The id of the booking's group; nil if the booking has no group.
    public var groupID: String?
    /// The request id of the booking that this booking replaces; nil unless a ``TripExchange`` has requested it.
    public var replaces: String?
    /// The request id of the booking that has replaced this booking; nil if there is none. A booking that has lost
    /// its seat is replaced after its last event, so only replies have the value.
    public var replacedBy: String?
    /// The flight's place of departure; nil if the flight has no origin.
    public var origin: String?
    /// The flight's arrival time; nil if the flight has none.
    public var arrivesAt: Timestamp?
    /// The language of the passenger's mails, `es` or `en`; nil if the booking has none.
    public var language: String?
    /// The requested flight and its departure time, if `flight.cancel` moved the booking while it was pending;
    /// otherwise nil.
    public var movedFrom: BookingChanged.Before?
    /// The departure time when the seat was held, if the booking was confirmed with a different time; otherwise nil.
    public var heldDepartsAt: Timestamp?
    /// The actual total price in minor units, which differs from the request's `expected_total` or exceeds the held
    /// price; nil unless the reason is `price_changed`.
    public var currentTotal: Int?
    /// The passenger's phone number. Only replies have it; in events it is always nil.
    public var phone: String?
    /// The IANA name of the origin's time zone; nil if none is set. Only the replies to queries have it.
    public var originTimeZone: String?
    /// The IANA name of the destination's time zone; nil if none is set. Only the replies to queries have it.
    public var destinationTimeZone: String?
    /// The ``BookingChanged/change`` of the booking's latest change. Only replies have it, and only if the booking has
    /// changed.
    public var change: Int?
    /// The bookings of the trip that are mailed together with this booking. Only the reply to a `query.booking` with
    /// `with_trip` has them.
    package var trip: [TripMember]?
    /// True in the services' copy of an event that a `TripMail` announces. That copy has no address.
    package var isInTripMail: Bool?
    /// Stands for the reason `flight_cancelled` in the stored messages of releases up to 0.5.
    private var isFlightCancelled: Bool?

    /// Creates an outcome whose optional properties are all nil. ``event`` and ``eventID`` are derived from the status
    /// and the request id.
    public init(status: Status, requestID: String, bookingNumber: Int, occurredAt: Timestamp) {
        switch status {
        case .confirmed:
            event = RoutingKey.bookingConfirmed
            eventID = EventID.of(requestID, .confirmed)
        case .rejected:
            event = RoutingKey.bookingRejected
            eventID = EventID.of(requestID, .rejected)
        case .cancelled:
            event = RoutingKey.bookingCancelled
            eventID = EventID.of(requestID, .cancelled)
        }
        self.occurredAt = occurredAt
        self.bookingNumber = bookingNumber
        self.requestID = requestID
        self.status = status
    }

    /// Returns the event `booking.cancelled` for this confirmed booking. It keeps the booking's fields, and has its own
    /// id and time.
    public func cancelled(at time: Timestamp) -> BookingOutcome {
        var outcome = self
        outcome.event = RoutingKey.bookingCancelled
        outcome.eventID = EventID.of(requestID, .cancelled)
        outcome.status = .cancelled
        outcome.occurredAt = time
        outcome.confirmedAt = confirmedAt ?? occurredAt
        return outcome
    }

    /// This outcome as the event `booking.recorded`, which is published instead for a backfilled booking, so that
    /// customers and listeners are not notified.
    public var recorded: BookingOutcome {
        var outcome = self
        outcome.event = RoutingKey.bookingRecorded
        outcome.eventID = EventID.of(requestID, status == .cancelled ? .cancelled : .recorded)
        return outcome
    }

    /// Returns the booking's fields for the event `booking.changed` with this change number.
    func changed(at time: Timestamp, _ change: Int) -> BookingOutcome {
        var outcome = self
        outcome.event = RoutingKey.bookingChanged
        outcome.eventID = EventID.of(requestID, change: change)
        outcome.departsAt = nil
        outcome.phone = nil
        outcome.change = nil
        outcome.occurredAt = time
        return outcome
    }

    /// Whether the booking number, the amounts and the loyalty points are within their limits.
    public var isInRange: Bool {
        bookingNumber > 0 && bookingNumber.isPosition
            && [baseFare, discount, tax, petTax, loyaltyPoints].allSatisfy { $0.map(Contract.amounts.contains) ?? true }
            && totalPrice.map { 0...3 * Contract.amounts.upperBound ~= $0 } ?? true
    }

    /// Decodes the event.
    public init(from decoder: any Decoder) throws {
        let members = try JSONMembers(decoder, keyedBy: CodingKeys.self)
        event = try members[.event]
        eventID = try members[.eventID]
        occurredAt = try members[.occurredAt]
        bookingNumber = try members[.bookingNumber]
        requestID = try members[.requestID]
        status = try members[.status]
        // In `booking.changed`, the field `reason` belongs to `BookingChanged`, and has different values.
        reason = event == RoutingKey.bookingChanged ? nil : try members[.reason]
        problems = try members[.problems]
        passengerName = try members[.passengerName]
        passengerAge = try members[.passengerAge]
        email = try members[.email]
        destination = try members[.destination]
        hasPet = try members[.hasPet]
        hasPromotion = try members[.hasPromotion]
        baseFare = try members[.baseFare]
        discount = try members[.discount]
        tax = try members[.tax]
        petTax = try members[.petTax]
        totalPrice = try members[.totalPrice]
        currency = try members[.currency]
        loyaltyPoints = try members[.loyaltyPoints]
        firstBooking = try members[.firstBooking]
        confirmedAt = try members[.confirmedAt]
        publisher = try members[.publisher]
        flightID = try members[.flightID]
        // In `booking.changed`, the field `departs_at` belongs to `BookingChanged`.
        departsAt = event == RoutingKey.bookingChanged ? nil : try members[.departsAt]
        groupID = try members[.groupID]
        replaces = try members[.replaces]
        replacedBy = try members[.replacedBy]
        origin = try members[.origin]
        arrivesAt = try members[.arrivesAt]
        language = try members[.language]
        movedFrom = try members[.movedFrom]
        heldDepartsAt = try members[.heldDepartsAt]
        currentTotal = try members[.currentTotal]
        phone = try members[.phone]
        originTimeZone = try members[.originTimeZone]
        destinationTimeZone = try members[.destinationTimeZone]
        trip = try members[.trip]
        isInTripMail = try members[.isInTripMail]
        change = event == RoutingKey.bookingChanged ? nil : try members[.change]
        // The messages between the services of releases up to 0.5 omit these two reasons, and may still be queued.
        let isFlightCancelled: Bool? = try members[.isFlightCancelled]
        if isFlightCancelled == true { reason = .flightCancelled }
        if reason == nil, status == .rejected, groupID != nil { reason = .group }
    }

    private enum CodingKeys: String, CodingKey {
        case event
        case eventID = "event_id"
        case occurredAt = "occurred_at"
        case bookingNumber = "booking_number"
        case requestID = "request_id"
        case status
        case reason
        case problems
        case passengerName = "passenger_name"
        case passengerAge = "passenger_age"
        case email
        case destination
        case hasPet = "has_pet"
        case hasPromotion = "has_promotion"
        case baseFare = "base_fare"
        case discount
        case tax
        case petTax = "pet_tax"
        case totalPrice = "total_price"
        case currency
        case loyaltyPoints = "loyalty_points"
        case firstBooking = "first_booking"
        case confirmedAt = "confirmed_at"
        case publisher
        case flightID = "flight_id"
        case departsAt = "departs_at"
        case groupID = "group_id"
        case replaces
        case replacedBy = "replaced_by"
        case origin
        case arrivesAt = "arrives_at"
        case language
        case movedFrom = "moved_from"
        case heldDepartsAt = "held_departs_at"
        case currentTotal = "current_total"
        case originTimeZone = "origin_time_zone"
        case destinationTimeZone = "destination_time_zone"
        case phone, change, trip
        case isInTripMail = "in_trip_mail"
        case isFlightCancelled = "flight_cancelled"
    }
}
