/// The query `query.booking`, which fetches the current state of a booking. The reply is a ``BookingStatus``, or the
/// refusal `not_found`.
public struct BookingQuery: TableMessage {
    /// The request id of the booking to fetch.
    public var requestID = ""
    /// Whether the reply includes `BookingOutcome.trip`.
    package var withTrip: Bool?
    /// Makes the trip describe the transaction that caused the booking's latest event up to this time. If the time is
    /// nil, the trip describes only confirmations.
    package var tripAt: Timestamp?
    /// If set, the reply has the results of these lookups instead. A query with a publisher name ignores this field.
    package var batch: [BookingLookup]?

    /// Creates an empty query. Set ``requestID`` before you send it.
    public init() {}

    /// Creates a query for the booking with this request id.
    public init(requestID: String) { self.requestID = requestID }

    package static let fields = [
        MessageField("request_id", required: \Self.requestID, Rules.requestID),
        MessageField(
            "with_trip", \Self.withTrip, Rules.flag,
            "Used by notifier: adds `trip` to the reply if the booking belongs to a group or an exchange."),
        MessageField(
            "trip_at", \Self.tripAt, Rules.anyTime,
            """
            Used by notifier, with `with_trip`: makes `trip` describe the transaction of the booking's latest event up \
            to this time. Without it, `trip` has only confirmations.
            """),
        MessageField(
            "batch", list: \Self.batch, .objects(1...BookingLookup.maxBatchSize, each: "with request_id"),
            """
            Used by notifier: requests several bookings, each with its trip if `trip_at` is set. The reply then has \
            only `results`, and the database's time in `at`. A query with a publisher name ignores this field.
            """),
    ]
}

/// The query `query.destination`, which fetches a destination's current fare and taxes. The reply is a ``Destination``,
/// or the refusal `not_found`.
public struct DestinationQuery: TableMessage {
    /// The destination's name, which is case-sensitive.
    public var destination = ""

    /// Creates an empty query. Set ``destination`` before you send it.
    public init() {}

    /// Creates a query for the destination with this name.
    public init(destination: String) { self.destination = destination }

    package static let fields = [MessageField("destination", required: \Self.destination, Rules.destination)]
}

/// The query `query.flight`, which fetches a flight with its price and free seats. The reply is a ``Flight``, or the
/// refusal `not_found`.
public struct FlightQuery: TableMessage {
    /// The id of the flight to fetch.
    public var flightID = ""

    /// Creates an empty query. Set ``flightID`` before you send it.
    public init() {}

    /// Creates a query for the flight with this id.
    public init(flightID: String) { self.flightID = flightID }

    package static let fields = [MessageField("flight_id", required: \Self.flightID, Rules.flightID)]
}

/// The query `query.customer`, which fetches a customer's loyalty points and number of bookings. The reply is a
/// ``CustomerAnswer``, or the refusal `not_found` if the address has never had a confirmed booking.
public struct CustomerQuery: TableMessage {
    /// The customer's e-mail address, in any letter case.
    public var email = ""

    /// Creates an empty query. Set ``email`` before you send it.
    public init() {}

    /// Creates a query for the customer with this e-mail address.
    public init(email: String) { self.email = email }

    /// The e-mail address in lower case, which is the form in which addresses are compared.
    public var customerKey: String { email.lowercased() }

    package static let fields = [MessageField("email", required: \Self.email, Rules.email)]
}

/// The query `query.report`, which fetches the booking statistics. The reply is a ``Report``.
public struct ReportQuery: TableMessage {
    /// Limits the report to this destination; nil includes all destinations.
    public var destination: String?
    /// The first day of the report, in the installation's `REPORT_TIME_ZONE`. Set it together with ``to``, or leave
    /// both nil for all days.
    public var from: Day?
    /// The last day of the report, which is included and must not be before ``from``.
    public var to: Day?
    /// The unit by which the report is divided into ``Report/periods``; nil for no periods. It requires ``from`` and
    /// ``to``.
    public var by: ReportUnit?
    /// Limits the report to this publisher's bookings; nil includes all publishers.
    public var publisher: String?

    /// The maximum number of periods into which ``by`` may divide a report.
    public static let mostPeriods = 100

    /// Creates a query for the statistics of all bookings.
    public init() {}

    /// Creates a query for the statistics. A filter that is nil includes all bookings.
    public init(
        destination: String? = nil, from: Day? = nil, to: Day? = nil, by: ReportUnit? = nil, publisher: String? = nil
    ) {
        self.destination = destination
        self.from = from
        self.to = to
        self.by = by
        self.publisher = publisher
    }

    /// Whether the query has no filter. Only then does the reply have ``Report/customers`` and
    /// ``Report/preferredDestination``.
    public var isUnfiltered: Bool { destination == nil && from == nil && publisher == nil }

    /// The days from ``from`` to ``to``; nil if either is nil, or if they are in the wrong order.
    public var days: ClosedRange<Day>? { Day.range(from, to) }

    package static let fields = [
        MessageField("destination", \Self.destination, Rules.destination, "Only the bookings to this destination."),
        MessageField(from: \Self.from, to: \.to, "Only the bookings that are counted on this day or later."),
        MessageField(
            "by", \Self.by, .oneOf(),
            "Adds a breakdown by day, week (from Monday) or month, of at most 100 periods. Requires `from` and `to`."),
        MessageField(
            "publisher", \Self.publisher, Rules.publisher,
            "Only the bookings of this publisher. A publisher's name in the routing key overrides it."),
    ]

    /// Parses and validates a message body.
    /// - Throws: ``CommandError`` if a field is invalid, or if `by` lacks the dates or would produce too many periods.
    package static func read(_ body: [UInt8]) throws(CommandError) -> ReportQuery {
        try readFields(body) { query, fields in
            guard let by = query.by else { return }
            guard let days = query.days else { return fields.report("by", "needs from and to", .notAllowed) }
            if by.periods(of: days, limit: mostPeriods + 1).count > mostPeriods {
                fields.report("by", "would divide the report into more than \(mostPeriods) periods", .outOfRange)
            }
        }
    }

    package static func schema(for key: String) -> JSONSchema {
        // `query.opinions` has no periods.
        if key == RoutingKey.queryOpinions { return .object(fieldSchemas.filter { $0.name != "by" }) }
        return .object(
            fieldSchemas.map { $0.name == "by" ? FieldSchema($0.name, $0.value, $0.description, needs: "from") : $0 })
    }
}

extension Day {
    /// Returns `from...to`; nil if either day is nil, or if `from` is after `to`.
    static func range(_ from: Day?, _ to: Day?) -> ClosedRange<Day>? {
        guard let from, let to, from <= to else { return nil }
        return from...to
    }
}

/// A destination with its current fare and taxes, which is the reply to `query.destination`. A flight can override the
/// fare and the tax.
public struct Destination: Codable, Sendable, Equatable {
    /// The destination's name, normalised to Unicode NFC.
    public let destination: String
    /// The fare of one seat before discount and taxes, in minor units.
    public let baseFare: Int
    /// The tax on one seat, in minor units.
    public let tax: Int
    /// The additional tax for a passenger with a pet, in minor units.
    public let petTax: Int
    /// The ISO 4217 code of the amounts' currency.
    public let currency: String
    /// The IANA name of the destination's time zone; nil if none is set.
    public var timeZone: String?

    /// Creates a destination without a time zone. The amounts are in minor units.
    public init(destination: String, baseFare: Int, tax: Int, petTax: Int, currency: String = Contract.currency) {
        self.destination = destination
        self.baseFare = baseFare
        self.tax = tax
        self.petTax = petTax
        self.currency = currency
    }

    private enum CodingKeys: String, CodingKey {
        case destination
        case baseFare = "base_fare"
        case tax
        case petTax = "pet_tax"
        case currency
        case timeZone = "time_zone"
    }
}

/// The reply to `query.customer`, with the totals of one e-mail address.
public struct CustomerAnswer: Codable, Sendable, Equatable {
    /// The e-mail address from the query.
    public let email: String
    /// The customer's loyalty points, excluding the points of cancelled bookings.
    public let loyaltyPoints: Int
    /// The number of the customer's bookings that are confirmed and not cancelled.
    public let bookings: Int

    /// Creates a reply with the totals of this e-mail address.
    public init(email: String, loyaltyPoints: Int, bookings: Int) {
        self.email = email
        self.loyaltyPoints = loyaltyPoints
        self.bookings = bookings
    }

    private enum CodingKeys: String, CodingKey {
        case email
        case loyaltyPoints = "loyalty_points"
        case bookings
    }
}
