import CarameloContract
import CarameloPostgres

/// A row of the table `bookings`. It consists of a ``Booking``, and of the values that are needed to recognise
/// duplicates and to reproduce events byte for byte. The properties of the booking can be read directly from the row.
///
/// This is a class because copying so many fields at each step would be slow.
@dynamicMemberLookup
final class StoredBooking: Sendable {
    /// The request and its acceptance.
    struct Request: Sendable {
        let acceptedAt: Timestamp
        let epoch: Int?
        let contentHash: Int
        /// The deadline that is part of ``contentHash``. Also nil if a release up to 0.4 stored the booking.
        let expiresAt: Timestamp?
        /// Whether ``contentHash`` covers fields that were sent under another spelling, such as `hasPet` for `has_pet`.
        /// False if a release up to 0.3 stored the booking.
        let hashIncludesFieldAliases: Bool
        /// The validation errors, as the JSON of ``StoredProblems``; nil for a valid request.
        let problems: String?
        /// Whether a ``ReplyAddress`` is stored for the outcome.
        let hasReplyAddresses: Bool
        /// The hold that the request names. It is not stored, and is set only for a booking that was just inserted.
        var holdID: String?
        /// For a booking without a flight that was just inserted, the present steps of its destination's offer.
        var destinationOffer: [PriceStep]?
        /// For a booking that was just inserted, whether it claims a promotion that its publisher's terms do not allow.
        var isPromotionWithheld = false
        /// For a booking with `unless_seated` that was just inserted, the seats with which it is compared.
        var comparedSeats: SeatedPassengers.Scope?
    }

    /// The confirmation or rejection.
    struct Decision: Sendable {
        let at: Timestamp
        let epoch: Int?
        /// The flight's schedule at the confirmation. Also nil if a release up to 0.4 confirmed the booking.
        var schedule: Schedule?
        var discount: Int?
        var totalPrice: Int?
        var loyaltyPoints: Int?
        var isFirstBooking: Bool?
        /// The published details as they were confirmed. Nil until the first change preserves them.
        var details: PassengerDetails?
        /// The requested flight, if that was cancelled while the booking was pending.
        var movedFrom: PassengerDetails?
        /// The departure time when the seat was held.
        var heldDeparture: Timestamp?
        /// The actual price, if it differed from the request's `expected_total`.
        var currentTotal: Int?
        /// Whether the rejection is not mailed, because a price has changed or the request was part of an exchange.
        var isUnmailed = false
    }

    struct Cancellation: Sendable {
        let at: Timestamp
        let epoch: Int?
        /// The departure time at the cancellation. Also nil if a release up to 0.3 cancelled the booking.
        let departure: Timestamp?
        /// The flight's schedule at the cancellation. Also nil if a release up to 0.4 cancelled the booking.
        let schedule: Schedule?
    }

    /// The `content_hash` of a booking or a group after an erasure. The original hash would let somebody verify a
    /// guess of the name and e-mail address. Duplicates are then recognised by the remaining fields.
    static let erasedHash = 0

    let booking: Booking
    let request: Request
    let decision: Decision?
    let cancellation: Cancellation?
    /// The lower-case e-mail address under which the points are kept.
    let customer: String?
    /// The number of the latest `booking.changed`.
    let latestChange: Int?
    /// The time of the erasure. Also nil if a release up to 0.3 erased the booking.
    let erasedAt: Timestamp?
    /// The currency of the database.
    let currency: String
    /// The time zones of the flight. Also nil if the statement did not select them.
    let zones: FlightZones?

    /// Inlining resolves the key path at compile time, which avoids a slow lookup at run time.
    @inline(__always)
    subscript<Value>(dynamicMember property: KeyPath<Booking, Value>) -> Value { booking[keyPath: property] }

    /// Whether the destination was registered when the booking was stored.
    var hasKnownDestination: Bool { booking.fare != nil }

    /// - Parameter row: contains the ``columns``.
    init(_ row: PostgresRow) throws(PostgresError) {
        booking = try Booking(row)
        request = try Request(row)
        decision = try Decision(row)
        cancellation = try Cancellation(row)
        customer = try row.optionalString("customer") ?? booking.email
        latestChange = try row.optionalInt("latest_change")
        erasedAt = try row.optionalTime("erased_ms")
        currency = try row.string("currency")
        zones = FlightZones(try row.optionalString("zones"))
    }

    /// A request that was just inserted.
    /// - Parameter row: contains the ``generatedColumns``.
    init(_ new: NewBooking, _ row: PostgresRow) throws(PostgresError) {
        let contents = new.request.contents
        let epoch = try row.optionalInt("accepted_epoch")
        let mayClaimPromotion = try row.optionalBool("may_claim_promotion") == true || !new.hasNameInKey
        booking = try Booking(new, row)
        request = Request(
            acceptedAt: try row.time("accepted_ms"), epoch: epoch, contentHash: new.request.contentHash,
            expiresAt: contents.expiresAt, hashIncludesFieldAliases: true,
            problems: try row.optionalString("problems"),
            hasReplyAddresses: new.hasReplyAddress, holdID: contents.holdID, destinationOffer: try row.steps(),
            isPromotionWithheld: contents.hasPromotion == true && !mayClaimPromotion, comparedSeats: new.comparedSeats)
        decision = try row.optionalTime("settled_ms").map { Decision(at: $0, epoch: epoch) }
        cancellation = nil
        customer = booking.email?.lowercased()
        latestChange = nil
        erasedAt = nil
        currency = try row.string("currency")
        zones = nil
    }

    /// The pending booking with the amounts that its sale has chosen, which `booking.accepted` passes to pricing.
    func repriced(_ chosen: Sale.ChosenPrice) -> StoredBooking {
        var repriced = booking
        let price = chosen.price
        repriced.fare = FareAmounts(
            baseFare: price.baseFare, tax: price.tax, petTax: price.petTax, discount: chosen.specialDiscount)
        return StoredBooking(self, with: repriced)
    }

    private init(_ row: StoredBooking, with booking: Booking) {
        self.booking = booking
        request = row.request
        decision = row.decision
        cancellation = row.cancellation
        customer = row.customer
        latestChange = row.latestChange
        erasedAt = row.erasedAt
        currency = row.currency
        zones = row.zones
    }
}
