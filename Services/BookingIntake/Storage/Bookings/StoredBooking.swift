import CarameloContract
import CarameloPostgres

/// A row of the table `bookings`: a ``Booking``, and what is needed to recognise its duplicates and to make its events
/// again, byte for byte. The properties of the booking can be read directly from the row.
///
/// This is a class because copying so many fields at each step would be slow.
@dynamicMemberLookup
final class StoredBooking: Sendable {
    /// The request and its acceptance.
    struct Request: Sendable {
        let acceptedAt: Timestamp
        let epoch: Int?
        let contentHash: Int
        /// The deadline that is part of ``contentHash``. Nil also if a release up to 0.4 has stored the booking.
        let expiresAt: Timestamp?
        /// False if a release up to 0.3 has stored the booking, whose hash then lacks fields in other spellings.
        let hashIncludesFieldAliases: Bool
        /// The JSON of ``StoredProblems``.
        let problems: String?
        /// Whether somebody waits for the outcome: see ``ReplyAddress``.
        let hasReplyAddresses: Bool
        /// The hold is not stored. Only a booking that was just inserted has its id.
        var holdID: String?
    }

    /// The confirmation or rejection.
    struct Decision: Sendable {
        let at: Timestamp
        let epoch: Int?
        /// Nil also if a release up to 0.4 has made the event.
        var schedule: Schedule?
        var discount: Int?
        var totalPrice: Int?
        var loyaltyPoints: Int?
        var isFirstBooking: Bool?
        /// The published details before the first change; nil until a change.
        var details: PassengerDetails?
        /// The requested flight, if that was cancelled while the booking was pending.
        var movedFrom: PassengerDetails?
        /// The departure when the seat was held.
        var heldDeparture: Timestamp?
        /// The price that differed from the request's `expected_total`.
        var currentTotal: Int?
        /// Whether the rejection is not mailed, because a price has changed.
        var isUnmailed = false
    }

    struct Cancellation: Sendable {
        let at: Timestamp
        let epoch: Int?
        /// Nil also if a release up to 0.3 has made the event.
        let departure: Timestamp?
        /// Nil also if a release up to 0.4 has made the event.
        let schedule: Schedule?
    }

    let booking: Booking
    let request: Request
    let decision: Decision?
    let cancellation: Cancellation?
    /// The lower-case e-mail address under which the points are kept.
    let customer: String?
    /// The number of the latest `booking.changed`.
    let latestChange: Int?
    /// Nil also if a release up to 0.3 has erased the booking.
    let erasedAt: Timestamp?
    /// The currency of the database.
    let currency: String
    /// Nil also if the statement has not looked them up.
    let zones: FlightZones?

    /// Inlining resolves the key path, which is slow at run time.
    @inline(__always)
    subscript<Value>(dynamicMember property: KeyPath<Booking, Value>) -> Value { booking[keyPath: property] }

    /// Whether the destination was registered when the booking was stored.
    var hasKnownDestination: Bool { booking.fare != nil }

    /// - Parameter row: has the ``columns``.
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
    /// - Parameter row: has the ``generatedColumns``.
    init(_ new: NewBooking, _ row: PostgresRow) throws(PostgresError) {
        let contents = new.request.contents
        let epoch = try row.optionalInt("accepted_epoch")
        booking = try Booking(new, row)
        request = Request(
            acceptedAt: try row.time("accepted_ms"), epoch: epoch, contentHash: new.request.contentHash,
            expiresAt: contents.expiresAt, hashIncludesFieldAliases: true,
            problems: StoredProblems.json(new.request.problems),
            hasReplyAddresses: new.hasReplyAddress, holdID: contents.holdID)
        decision = try row.optionalTime("settled_ms").map { Decision(at: $0, epoch: epoch) }
        cancellation = nil
        customer = booking.email?.lowercased()
        latestChange = nil
        erasedAt = nil
        currency = try row.string("currency")
        zones = nil
    }
}
