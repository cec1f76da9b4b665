/// A booking's outcome: the events `booking.confirmed`, `booking.rejected` and `booking.cancelled`. It is also the
/// reply to `query.booking`, to a duplicate request, and to a `booking.request` with `reply_to`. Fields that a rejected
/// booking lacks are nil, and absent from the JSON.
public struct BookingOutcome: Event {
    /// The final status; a confirmed booking may be cancelled later.
    public enum Status: String, Codable, Sendable, CaseIterable { case confirmed, rejected, cancelled }

    /// Why a booking was rejected, in the order of the checks. Later reasons get no case, so that a `switch` stays
    /// exhaustive: see ``BookingOutcome/rawReason``.
    public enum Reason: String, Codable, Sendable, CaseIterable {
        /// The request breaks a rule; the problems say which.
        case invalidRequest = "invalid_request"
        /// It was accepted after its `expires_at`.
        case expired
        case unknownDestination = "unknown_destination"
        case unknownFlight = "unknown_flight"
        /// Also the reason of a cancellation.
        case flightCancelled = "flight_cancelled"
        /// The flight goes elsewhere.
        case wrongDestination = "wrong_destination"
        case flightDeparted = "flight_departed"
        case flightFull = "flight_full"
        /// Another passenger of its group can't be booked.
        case group
    }

    /// `booking.` and the status.
    public private(set) var event: String
    /// See ``EventID``.
    public package(set) var eventID: String
    /// When it was decided.
    public private(set) var occurredAt: Timestamp
    /// Grows with every stored request.
    public let bookingNumber: Int
    /// The request.
    public let requestID: String
    /// The final status.
    public private(set) var status: Status
    /// Why it was rejected, or cancelled without a request, as on the wire.
    public var rawReason: String?
    /// ``rawReason`` as a case; nil if it is absent or unknown.
    public var reason: Reason? {
        get { rawReason.flatMap(Reason.init) }
        set { rawReason = newValue?.rawValue }
    }
    /// What is wrong with the request; only with ``Reason/invalidRequest``.
    public var problems: [Problem]?
    /// Nil when invalid.
    public var passengerName: String?
    /// Whole years; nil when invalid.
    public var passengerAge: Int?
    /// Trimmed; nil when invalid.
    public var email: String?
    /// In NFC; nil when invalid.
    public var destination: String?
    /// Nil when invalid.
    public var hasPet: Bool?
    /// Nil when invalid.
    public var hasPromotion: Bool?
    /// In minor units; nil when rejected.
    public var baseFare: Int?
    /// In minor units; nil when rejected.
    public var discount: Int?
    /// In minor units; nil when rejected.
    public var tax: Int?
    /// In minor units, 0 without a pet; nil when rejected.
    public var petTax: Int?
    /// In minor units; nil when rejected.
    public var totalPrice: Int?
    /// ISO 4217; nil when rejected.
    public var currency: String?
    /// The points of the price, and the 500 of a first booking; nil when rejected.
    public var loyaltyPoints: Int?
    /// Whether it is the address' first confirmed booking; nil when rejected.
    public var firstBooking: Bool?
    /// When it was confirmed; only when cancelled. A cancellation reduces the statistics of that day.
    public var confirmedAt: Timestamp?
    /// The publisher of the request; nil for bookings that 0.1 has stored.
    public var publisher: String?
    /// As in the request.
    public var flightID: String?
    /// When its flight departs; nil without a flight, and in the confirmations that 0.3 or earlier has stored.
    public var departsAt: Timestamp?
    /// The group with which it was booked.
    public var groupID: String?
    /// The `request_id` of the booking that this booking replaces, if it was requested by `trip.exchange`.
    public var replaces: String?
    /// The `request_id` of the booking that has replaced this booking; only with the reason `exchanged`.
    public var replacedBy: String?
    /// Where its flight departs, if the flight has an origin.
    public var origin: String?
    /// When its flight arrives, if the flight has an arrival.
    public var arrivesAt: Timestamp?
    /// The language of the passenger's mails, if the booking has one.
    public var language: String?
    /// The requested flight and its departure, if `flight.cancel` moved the booking while it was pending.
    public var movedFrom: BookingChanged.Before?
    /// The departure when the seat was held, if the booking was confirmed with another departure.
    public var heldDepartsAt: Timestamp?
    /// The price that differs from the request's `expected_total`; only with the reason `price_changed`.
    public var currentTotal: Int?
    /// The passenger's phone number; only in replies.
    public var phone: String?
    /// The IANA name of the origin's time zone, if one is set. Only in the replies to queries.
    public var originTimeZone: String?
    /// The IANA name of the destination's time zone, if one is set. Only in the replies to queries.
    public var destinationTimeZone: String?
    /// The number of the latest `booking.changed`; only in replies, and absent if the booking has not changed.
    public var change: Int?
    /// The bookings that share its mails; only in the reply to a `query.booking` with `with_trip`.
    package var trip: [TripMember]?
    /// Stands for ``Reason/flightCancelled``; see ``forServices``.
    private var isFlightCancelled: Bool?

    /// An outcome without its optional fields; set those that apply.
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

    /// `booking.cancelled` of this confirmed booking: every field of it, and an id and a time of its own.
    public func cancelled(at time: Timestamp) -> BookingOutcome {
        var outcome = self
        outcome.event = RoutingKey.bookingCancelled
        outcome.eventID = EventID.of(requestID, .cancelled)
        outcome.status = .cancelled
        outcome.occurredAt = time
        outcome.confirmedAt = confirmedAt ?? occurredAt
        return outcome
    }

    /// The event `booking.recorded` for a booking that was backfilled from another system. Customers and other teams
    /// are not notified.
    public var recorded: BookingOutcome {
        var outcome = self
        outcome.event = RoutingKey.bookingRecorded
        outcome.eventID = EventID.of(requestID, status == .cancelled ? .cancelled : .recorded)
        return outcome
    }

    /// `booking.changed` of this confirmed booking.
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

    /// The outcome for our own services. Earlier versions can't read some reasons, so those are encoded in another way,
    /// which ``init(from:)`` reverses.
    public var forServices: BookingOutcome {
        var outcome = self
        if reason == .flightCancelled { outcome.isFlightCancelled = true }
        if reason == .group || reason == .flightCancelled { outcome.reason = nil }
        return outcome
    }

    /// Whether the booking number and the amounts are within their bounds.
    public var isInRange: Bool {
        bookingNumber > 0 && bookingNumber.isPosition
            && [baseFare, discount, tax, petTax, loyaltyPoints].allSatisfy { $0.map(Contract.amounts.contains) ?? true }
            && totalPrice.map { 0...3 * Contract.amounts.upperBound ~= $0 } ?? true
    }

    /// Reads its members by ``JSONMembers``.
    public init(from decoder: any Decoder) throws {
        let members = try JSONMembers(decoder, keyedBy: CodingKeys.self)
        event = try members[.event]
        eventID = try members[.eventID]
        occurredAt = try members[.occurredAt]
        bookingNumber = try members[.bookingNumber]
        requestID = try members[.requestID]
        status = try members[.status]
        // The `reason` of a change has other values: see ``BookingChanged``.
        rawReason = event == RoutingKey.bookingChanged ? nil : try members[.rawReason]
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
        // The departure of a change is ``BookingChanged/departsAt``.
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
        change = event == RoutingKey.bookingChanged ? nil : try members[.change]
        // See ``forServices``.
        let isFlightCancelled: Bool? = try members[.isFlightCancelled]
        if isFlightCancelled == true { reason = .flightCancelled }
        if rawReason == nil, status == .rejected, groupID != nil { reason = .group }
    }

    private enum CodingKeys: String, CodingKey {
        case event
        case eventID = "event_id"
        case occurredAt = "occurred_at"
        case bookingNumber = "booking_number"
        case requestID = "request_id"
        case status
        case rawReason = "reason"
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
        case isFlightCancelled = "flight_cancelled"
    }
}
