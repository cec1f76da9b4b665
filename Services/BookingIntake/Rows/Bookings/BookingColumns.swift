import CarameloContract
import CarameloPostgres

/// A request that is about to be inserted, with the values that are stored alongside.
struct NewBooking: Sendable {
    let request: ReceivedRequest
    let publisher: String
    /// Who has sent the request; nil if that is unknown.
    var author: String?
    /// Whether the routing key has the publisher's name, so that its terms decide about the promotion.
    var hasNameInKey = false
    /// The address of the booking that the request replaces.
    var formerEmail: String?
    /// The group to which the request belongs.
    var groupID: String?
    /// Whether the sender waits for the outcome at a ``ReplyAddress``.
    var hasReplyAddress = false

    /// The seats with which `unless_seated` compares the request; nil without that field. A publisher must not learn
    /// who flies with other sellers.
    var comparedSeats: SeatedPassengers.Scope? {
        guard request.contents.unlessSeated == true, let flight = request.contents.flightID else { return nil }
        return SeatedPassengers.Scope(flight: StoredKey(flight), publisher: hasNameInKey ? publisher : nil)
    }
}

extension StoredBooking {
    /// The select list that ``init(_:)`` reads. The table `bookings` must have the alias `b`.
    static let columns = columns(schedule: "schedule_of(b.flight_id)", zones: "NULL::text")
    /// ``columns`` with the flight's time zones, which only the replies to queries need.
    static let columnsWithZones = columns(schedule: "schedule_of(b.flight_id)", zones: "zones_of(b.flight_id)")
    /// ``columns`` without the values from other tables, which cost ten buffers for each row.
    static let columnsWithoutLookups = columns(schedule: "NULL::text", zones: "NULL::text", latestChange: "NULL::int")

    /// Builds the select list. Times use `date_part`, whose double is exact enough for milliseconds, and faster than
    /// the numeric that `extract` returns.
    /// - Parameter schedule: the expression for the current schedule of the booking's flight.
    /// - Parameter zones: the expression for the time zones of that flight.
    static func columns(
        schedule: PostgresStatement, zones: PostgresStatement, latestChange: PostgresStatement = latestChange
    ) -> PostgresStatement {
        """
        b.number, b.request_id, b.content_hash, b.expires_ms, b.status,
        (date_part('epoch', b.accepted_at) * 1000)::bigint AS accepted_ms,
        (date_part('epoch', b.settled_at) * 1000)::bigint AS settled_ms,
        (date_part('epoch', b.cancelled_at) * 1000)::bigint AS cancelled_ms,
        b.cancel_requested, b.has_askers, b.reason, b.customer, \(PassengerField.all.list { "b.\(sql: $0.column)" }),
        b.passenger_age, b.destination, b.has_pet, b.has_promotion, b.base_fare, b.tax, b.pet_tax, b.discount,
        b.total_price, b.loyalty_points, b.first_booking, b.problems, b.is_record, b.publisher, b.group_id,
        b.replaces, b.replaced_by, b.exchange_id, b.trip_start,
        b.confirmed_as, b.reads_spellings, b.accepted_epoch, b.settled_epoch, b.cancelled_epoch,
        b.promised_total, b.current_total, b.is_unmailed, b.moved_from, \(latestChange) AS latest_change,
        \(.currency) AS currency, \(zones) AS zones,
        \(schedule) AS schedule, b.confirmed_schedule, b.cancelled_schedule, b.held_departure_ms,
        (date_part('epoch', b.confirmed_departure) * 1000)::bigint AS confirmed_departure_ms,
        (date_part('epoch', b.cancelled_departure) * 1000)::bigint AS cancelled_departure_ms,
        (date_part('epoch', b.erased_at) * 1000)::bigint AS erased_ms
        """
    }

    /// The number of the booking's latest published change. The lookup is skipped for a booking without a flight and
    /// without `confirmed_as`, because the first change of such a booking sets that column.
    static let latestChange: PostgresStatement = """
        CASE WHEN b.flight_id IS NOT NULL OR b.confirmed_as IS NOT NULL THEN (
            SELECT change FROM booking_changes WHERE booking_number = b.number AND change > 0
            ORDER BY change DESC LIMIT 1) END
        """

    /// The columns whose values PostgreSQL determines when a request is inserted. Returning all ``columns`` would be
    /// slower.
    static let generatedColumns: PostgresStatement = """
        b.request_id, b.number, b.status, (date_part('epoch', b.accepted_at) * 1000)::bigint AS accepted_ms,
        (date_part('epoch', b.settled_at) * 1000)::bigint AS settled_ms, b.reason, b.base_fare, b.tax, b.pet_tax,
        b.problems, b.accepted_epoch, \(.currency) AS currency,
        CASE WHEN b.flight_id IS NULL THEN \(.presentSteps(ofDestination: "b.destination")) END AS steps,
        CASE WHEN b.has_promotion THEN
            (SELECT promotion FROM publisher_terms WHERE publisher = b.publisher COLLATE "C") END AS may_claim_promotion
        """

    /// The new value of `confirmed_as` in an UPDATE of `bookings b` that changes the passenger's details.
    static let preservedDetails: PostgresStatement = """
        coalesce(b.confirmed_as,
            jsonb_build_object(\(PassengerField.published.list { "'\(sql: $0.column)', b.\(sql: $0.column)" })))
        """
}

extension Booking {
    init(_ row: PostgresRow) throws(PostgresError) {
        try self.init(generated: row)
        publisher = try row.optionalString("publisher")
        groupID = try row.optionalString("group_id")
        replaces = try row.optionalString("replaces")
        replacedBy = try row.optionalString("replaced_by")
        exchangeID = try row.optionalString("exchange_id")
        tripStart = try row.optionalInt("trip_start")
        details = try PassengerDetails { field throws(PostgresError) in try row.optionalString(field.column) }
        passengerAge = try row.optionalInt("passenger_age")
        destination = try row.optionalString("destination")
        hasPet = try row.optionalBool("has_pet")
        hasPromotion = try row.optionalBool("has_promotion")
        if hasPromotion == true, fare != nil { fare = try FareAmounts(row, discount: row.optionalInt("discount")) }
        promisedTotal = try row.optionalInt("promised_total")
        schedule = Schedule(try row.optionalString("schedule"))
        confirmedDeparture = try row.optionalTime("confirmed_departure_ms")
        cancelRequested = try row.bool("cancel_requested")
        isRecord = try row.bool("is_record")
        let (erasedAt, problems) = (try row.optionalTime("erased_ms"), try row.optionalString("problems"))
        // Releases up to 0.3 stored no time of erasure. A valid request lacks a name only if it was erased.
        let isErasedByOldRelease = passengerName == nil && problems == nil
        isErased = erasedAt != nil || isErasedByOldRelease
        // A request that arrived after the cancellation was rejected on insertion, and never had a seat.
        if reason == .flightCancelled {
            let wasPending = try row.optionalTime("settled_ms") != row.time("accepted_ms")
            hasLostSeat = status == .cancelled || wasPending
        }
    }

    init(_ new: NewBooking, _ row: PostgresRow) throws(PostgresError) {
        try self.init(generated: row)
        let contents = new.request.contents
        publisher = new.publisher
        groupID = new.groupID
        details = PassengerDetails { $0.inRequest(contents) }
        passengerAge = contents.passengerAge
        destination = contents.destination
        hasPet = contents.hasPet
        hasPromotion = contents.hasPromotion
        promisedTotal = contents.expectedTotal
    }

    private init(generated row: PostgresRow) throws(PostgresError) {
        // The table's check constraint allows the same four statuses.
        self.init(
            number: try row.int("number"), requestID: try row.string("request_id"),
            status: Status(rawValue: try row.string("status")) ?? .pending,
            reason: try row.optionalString("reason").map(BookingOutcome.Reason.init(rawValue:)))
        if try row.optionalInt("base_fare") != nil { fare = try FareAmounts(row) }
    }
}

extension StoredBooking.Request {
    init(_ row: PostgresRow) throws(PostgresError) {
        acceptedAt = try row.time("accepted_ms")
        epoch = try row.optionalInt("accepted_epoch")
        contentHash = try row.int("content_hash")
        expiresAt = try row.optionalTime("expires_ms")
        hashIncludesFieldAliases = try row.optionalBool("reads_spellings") ?? false
        problems = try row.optionalString("problems")
        hasReplyAddresses = try row.bool("has_askers")
    }
}

extension StoredBooking.Decision {
    init?(_ row: PostgresRow) throws(PostgresError) {
        guard let time = try row.optionalTime("settled_ms") else { return nil }
        self.init(at: time, epoch: try row.optionalInt("settled_epoch"))
        schedule = Schedule(try row.optionalString("confirmed_schedule"))
        discount = try row.optionalInt("discount")
        totalPrice = try row.optionalInt("total_price")
        loyaltyPoints = try row.optionalInt("loyalty_points")
        isFirstBooking = try row.optionalBool("first_booking")
        details = try row.details("confirmed_as")
        movedFrom = try row.details("moved_from")
        heldDeparture = try row.optionalTime("held_departure_ms")
        currentTotal = try row.optionalInt("current_total")
        isUnmailed = try row.optionalBool("is_unmailed") ?? false
    }
}

extension StoredBooking.Cancellation {
    init?(_ row: PostgresRow) throws(PostgresError) {
        guard let time = try row.optionalTime("cancelled_ms") else { return nil }
        at = time
        epoch = try row.optionalInt("cancelled_epoch")
        departure = try row.optionalTime("cancelled_departure_ms")
        schedule = Schedule(try row.optionalString("cancelled_schedule"))
    }
}

extension PostgresRow {
    func details(_ name: StaticString) throws(PostgresError) -> PassengerDetails? {
        try optionalString(name).flatMap { try? JSON.decode(PassengerDetails.self, from: Array($0.utf8)) }
    }
}
