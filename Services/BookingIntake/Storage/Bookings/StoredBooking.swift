import CarameloContract
import CarameloPostgres

/// A row of the table `bookings`. Its events can be made from it again, byte for byte.
///
/// It is a class because copying so many fields at each step would be slow.
final class StoredBooking: Sendable {
    enum Status: String { case pending, confirmed, rejected, cancelled }

    let number: Int
    let requestID: String
    let contentHash: Int
    /// The deadline that is part of ``contentHash``. Nil also if a release up to 0.4 has stored the booking.
    let expiresAt: Timestamp?
    /// False if a release up to 0.3 has stored it. These hashed it without its fields in other spellings.
    let readsSpellings: Bool
    let status: Status
    let acceptedAt: Timestamp
    let settledAt: Timestamp?
    let cancelledAt: Timestamp?
    let cancelRequested: Bool
    /// Whether somebody waits for the outcome: see ``ReplyAddress``.
    let hasReplyAddresses: Bool
    let flightID: String?
    let reason: String?
    /// The lower-case e-mail address under which its points are kept.
    let customer: String?
    let email: String?
    let passengerName: String?
    let passengerAge: Int?
    let destination: String?
    let hasPet: Bool?
    let hasPromotion: Bool?
    let baseFare: Int?
    let tax: Int?
    let petTax: Int?
    let discount: Int?
    let totalPrice: Int?
    let loyaltyPoints: Int?
    let firstBooking: Bool?
    /// The JSON of ``StoredProblems``.
    let problems: String?
    /// Whether another system confirmed it, and `booking.record` imported it.
    let isRecord: Bool
    /// Who requested it. Nil for bookings stored by 0.1, whose outcomes keep their bytes.
    let publisher: String?
    /// The group with which it was requested.
    let groupID: String?
    /// Nil unless the booking was changed after its confirmation.
    let confirmedAs: ConfirmedAs?
    let phone: String?
    let language: String?
    /// The price that differed from the request's `expected_total`.
    let currentTotal: Int?
    /// Whether its rejection is not mailed, because a price has changed.
    let isUnmailed: Bool
    /// The requested flight, if that was cancelled while the booking was pending.
    let movedFrom: BookingChanged.Before?
    /// The departure when its seat was held.
    let heldDeparture: Timestamp?
    /// The number of its latest `booking.changed`.
    let latestChange: Int?
    /// These two fields of the request are not stored. Only a booking that was just inserted has them.
    let holdID: String?
    let expectedTotal: Int?
    /// The current schedule of its flight; nil without a flight, and for a request that was just inserted.
    let schedule: Schedule?
    /// The schedules in its confirmation and cancellation. Nil if a release up to 0.4 has made the event.
    let confirmedSchedule: Schedule?
    let cancelledSchedule: Schedule?
    /// The departure in its confirmation. Nil if a release up to 0.3 has confirmed it.
    let confirmedDeparture: Timestamp?
    /// The departure in its cancellation. Nil if a release up to 0.3 has cancelled it.
    let cancelledDeparture: Timestamp?
    /// Nil also if a release up to 0.3 has erased it: see ``isErased``.
    let erasedAt: Timestamp?
    /// The epochs in the ids of its events.
    let acceptedEpoch: Int?
    let settledEpoch: Int?
    let cancelledEpoch: Int?

    /// What ``init(_:)`` reads, from the table `bookings` with the alias `b`.
    static let columns = columns(schedule: "schedule_of(b.flight_id)")

    /// The double of `date_part` is exact enough for milliseconds, and cheaper than the numeric of `extract`.
    /// - Parameter schedule: the expression for the current schedule of the booking's flight.
    static func columns(schedule: PostgresStatement) -> PostgresStatement {
        """
        b.number, b.request_id, b.content_hash, b.expires_ms, b.status,
        (date_part('epoch', b.accepted_at) * 1000)::bigint AS accepted_ms,
        (date_part('epoch', b.settled_at) * 1000)::bigint AS settled_ms,
        (date_part('epoch', b.cancelled_at) * 1000)::bigint AS cancelled_ms,
        b.cancel_requested, b.has_askers, b.flight_id, b.reason, b.customer, b.email, b.passenger_name,
        b.passenger_age, b.destination, b.has_pet, b.has_promotion, b.base_fare, b.tax, b.pet_tax, b.discount,
        b.total_price, b.loyalty_points, b.first_booking, b.problems, b.is_record, b.publisher, b.group_id,
        b.confirmed_as, b.reads_spellings, b.accepted_epoch, b.settled_epoch, b.cancelled_epoch,
        b.phone, b.language, b.current_total, b.is_unmailed, b.moved_from, \(latestChange) AS latest_change,
        \(schedule) AS schedule, b.confirmed_schedule, b.cancelled_schedule, b.held_departure_ms,
        (date_part('epoch', b.confirmed_departure) * 1000)::bigint AS confirmed_departure_ms,
        (date_part('epoch', b.cancelled_departure) * 1000)::bigint AS cancelled_departure_ms,
        (date_part('epoch', b.erased_at) * 1000)::bigint AS erased_ms
        """
    }

    /// A booking without a flight has `confirmed_as` from its first change on, so most plain bookings need no lookup.
    static let latestChange: PostgresStatement = """
        CASE WHEN b.flight_id IS NOT NULL OR b.confirmed_as IS NOT NULL THEN (
            SELECT change FROM booking_changes WHERE booking_number = b.number AND change > 0
            ORDER BY change DESC LIMIT 1) END
        """

    init(_ row: PostgresRow) throws(PostgresError) {
        number = try row.int("number")
        requestID = try row.string("request_id")
        contentHash = try row.int("content_hash")
        expiresAt = try row.optionalTime("expires_ms")
        readsSpellings = try row.optionalBool("reads_spellings") ?? false
        // The table's check constraint allows the same four values.
        status = Status(rawValue: try row.string("status")) ?? .pending
        acceptedAt = try row.time("accepted_ms")
        settledAt = try row.optionalTime("settled_ms")
        cancelledAt = try row.optionalTime("cancelled_ms")
        cancelRequested = try row.bool("cancel_requested")
        hasReplyAddresses = try row.bool("has_askers")
        flightID = try row.optionalString("flight_id")
        reason = try row.optionalString("reason")
        email = try row.optionalString("email")
        customer = try row.optionalString("customer") ?? email
        passengerName = try row.optionalString("passenger_name")
        passengerAge = try row.optionalInt("passenger_age")
        destination = try row.optionalString("destination")
        hasPet = try row.optionalBool("has_pet")
        hasPromotion = try row.optionalBool("has_promotion")
        baseFare = try row.optionalInt("base_fare")
        tax = try row.optionalInt("tax")
        petTax = try row.optionalInt("pet_tax")
        discount = try row.optionalInt("discount")
        totalPrice = try row.optionalInt("total_price")
        loyaltyPoints = try row.optionalInt("loyalty_points")
        firstBooking = try row.optionalBool("first_booking")
        problems = try row.optionalString("problems")
        isRecord = try row.bool("is_record")
        publisher = try row.optionalString("publisher")
        groupID = try row.optionalString("group_id")
        confirmedAs = try row.optionalString("confirmed_as").flatMap(ConfirmedAs.init(json:))
        // An erasure by a replica of 0.4 leaves the column `phone`.
        phone = try row.optionalTime("erased_ms") == nil ? row.optionalString("phone") : nil
        language = try row.optionalString("language")
        currentTotal = try row.optionalInt("current_total")
        isUnmailed = try row.optionalBool("is_unmailed") ?? false
        movedFrom = try row.optionalString("moved_from").flatMap {
            try? JSON.decode(BookingChanged.Before.self, from: Array($0.utf8))
        }
        heldDeparture = try row.optionalTime("held_departure_ms")
        latestChange = try row.optionalInt("latest_change")
        holdID = nil
        expectedTotal = nil
        schedule = Schedule(try row.optionalString("schedule"))
        confirmedSchedule = Schedule(try row.optionalString("confirmed_schedule"))
        cancelledSchedule = Schedule(try row.optionalString("cancelled_schedule"))
        confirmedDeparture = try row.optionalTime("confirmed_departure_ms")
        cancelledDeparture = try row.optionalTime("cancelled_departure_ms")
        erasedAt = try row.optionalTime("erased_ms")
        acceptedEpoch = try row.optionalInt("accepted_epoch")
        settledEpoch = try row.optionalInt("settled_epoch")
        cancelledEpoch = try row.optionalInt("cancelled_epoch")
    }

    /// What the server adds to a request when it inserts it. Returning all ``columns`` would be slower.
    static let generatedColumns: PostgresStatement = """
        b.request_id, b.number, b.status, (date_part('epoch', b.accepted_at) * 1000)::bigint AS accepted_ms,
        (date_part('epoch', b.settled_at) * 1000)::bigint AS settled_ms, b.reason, b.base_fare, b.tax, b.pet_tax,
        b.accepted_epoch
        """

    /// A request that was just inserted.
    /// - Parameter row: its ``generatedColumns``.
    init(_ new: NewBooking, _ row: PostgresRow) throws(PostgresError) {
        let request = new.request
        let contents = request.contents
        requestID = request.requestID
        contentHash = request.contentHash
        expiresAt = contents.expiresAt
        readsSpellings = true
        problems = StoredProblems.json(request.problems)
        publisher = new.publisher
        groupID = new.groupID
        hasReplyAddresses = new.hasReplyAddress
        flightID = contents.flightID
        email = contents.email
        customer = contents.email?.lowercased()
        passengerName = contents.passengerName
        passengerAge = contents.passengerAge
        destination = contents.destination
        hasPet = contents.hasPet
        hasPromotion = contents.hasPromotion
        phone = contents.phone
        language = contents.language
        holdID = contents.holdID
        expectedTotal = contents.expectedTotal

        number = try row.int("number")
        status = Status(rawValue: try row.string("status")) ?? .pending
        acceptedAt = try row.time("accepted_ms")
        settledAt = try row.optionalTime("settled_ms")
        reason = try row.optionalString("reason")
        baseFare = try row.optionalInt("base_fare")
        tax = try row.optionalInt("tax")
        petTax = try row.optionalInt("pet_tax")
        acceptedEpoch = try row.optionalInt("accepted_epoch")
        settledEpoch = status == .pending ? nil : acceptedEpoch

        cancelledAt = nil
        cancelledEpoch = nil
        cancelRequested = false
        isRecord = false
        discount = nil
        totalPrice = nil
        loyaltyPoints = nil
        firstBooking = nil
        confirmedAs = nil
        currentTotal = nil
        isUnmailed = false
        movedFrom = nil
        heldDeparture = nil
        latestChange = nil
        schedule = nil
        confirmedSchedule = nil
        cancelledSchedule = nil
        confirmedDeparture = nil
        cancelledDeparture = nil
        erasedAt = nil
    }

    var departsAt: Timestamp? { schedule?.departsAt }

    /// Whether its destination was registered when it was stored. Only then does it have a fare, rejected or not.
    var hasKnownDestination: Bool { baseFare != nil }

    /// Whether `customer.forget` has emptied it. Otherwise only an invalid request is stored without a name.
    var isErased: Bool { erasedAt != nil || passengerName == nil && problems == nil }
}
