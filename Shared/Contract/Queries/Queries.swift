/// The query `query.booking`.
public struct BookingQuery: TableMessage {
    /// The booking asked for.
    public var requestID = ""
    /// Asks for ``BookingOutcome/trip``. Releases up to 0.4 ignore this field.
    package var withTrip: Bool?
    /// Makes the trip describe the transaction of the booking's latest event up to this time. Without it, and in
    /// release 0.5, the trip has only confirmations.
    package var tripAt: Timestamp?

    /// A message without fields.
    public init() {}

    /// A message to send.
    public init(requestID: String) { self.requestID = requestID }

    /// Its fields.
    public static let fields = [
        MessageField("request_id", required: \Self.requestID, Rules.requestID),
        MessageField("with_trip", \Self.withTrip, Rules.flag),
        MessageField("trip_at", \Self.tripAt, Rules.time),
    ]
}

/// The query `query.destination`.
public struct DestinationQuery: TableMessage {
    /// The destination asked for, in NFC.
    public var destination = ""

    /// A message without fields.
    public init() {}

    /// A message to send.
    public init(destination: String) { self.destination = destination }

    /// Its fields.
    public static let fields = [MessageField("destination", required: \Self.destination, Rules.destination)]
}

/// The query `query.flight`.
public struct FlightQuery: TableMessage {
    /// The flight asked for.
    public var flightID = ""

    /// A message without fields.
    public init() {}

    /// A message to send.
    public init(flightID: String) { self.flightID = flightID }

    /// Its fields.
    public static let fields = [MessageField("flight_id", required: \Self.flightID, Rules.flightID)]
}

/// The query `query.customer`.
public struct CustomerQuery: TableMessage {
    /// The address asked for, trimmed.
    public var email = ""

    /// A message without fields.
    public init() {}

    /// A message to send.
    public init(email: String) { self.email = email }

    /// The address in the form in which addresses are compared: lower case.
    public var customerKey: String { email.lowercased() }

    /// Its fields.
    public static let fields = [MessageField("email", required: \Self.email, Rules.email)]
}

/// The query `query.report`.
public struct ReportQuery: TableMessage {
    /// Only this destination's statistics, in NFC; nil for all.
    public var destination: String?
    /// Only the statistics from this day on. It is set exactly when ``to`` is.
    public var from: Day?
    /// Only the statistics up to this day, which is included; never before ``from``.
    public var to: Day?
    /// The unit by which to break the statistics down into ``Report/periods``; only with ``from`` and ``to``.
    public var by: ReportUnit?
    /// Only the bookings of this publisher; nil for all.
    public var publisher: String?

    /// The most periods of a report.
    public static let mostPeriods = 100

    /// A message without fields.
    public init() {}

    /// A message to send.
    public init(
        destination: String? = nil, from: Day? = nil, to: Day? = nil, by: ReportUnit? = nil, publisher: String? = nil
    ) {
        self.destination = destination
        self.from = from
        self.to = to
        self.by = by
        self.publisher = publisher
    }

    /// Whether the report is of everything, so that it has `customers` and `preferred_destination`.
    public var isUnfiltered: Bool { destination == nil && from == nil && publisher == nil }

    /// The days of the report; nil for all.
    public var days: ClosedRange<Day>? { Day.range(from, to) }

    /// Its fields.
    public static let fields = [
        MessageField("destination", \Self.destination, Rules.destination),
        MessageField(from: \Self.from, to: \.to),
        MessageField("by", \Self.by, .oneOf()),
        MessageField("publisher", \Self.publisher, Rules.publisher),
    ]

    /// Reads a body, and refuses a query for too many periods.
    public static func read(_ body: [UInt8]) throws(CommandError) -> ReportQuery {
        try readFields(body) { query, fields in
            guard let by = query.by else { return }
            guard let days = query.days else { return fields.report("by", "needs from and to", .notAllowed) }
            if by.periods(of: days, limit: mostPeriods + 1).count > mostPeriods {
                fields.report("by", "would divide the report into more than \(mostPeriods) periods", .outOfRange)
            }
        }
    }
}

extension Day {
    /// The days from one to another; nil if there is none.
    static func range(_ from: Day?, _ to: Day?) -> ClosedRange<Day>? {
        guard let from, let to, from <= to else { return nil }
        return from...to
    }
}

/// The reply to `query.destination`; amounts in minor units of ``currency``.
public struct Destination: Codable, Sendable, Equatable {
    /// The name, in NFC.
    public let destination: String
    /// The fare in force.
    public let baseFare: Int
    /// The tax in force.
    public let tax: Int
    /// The tax on a pet in force.
    public let petTax: Int
    /// ISO 4217.
    public let currency: String
    /// The IANA name of the destination's time zone, if one is set.
    public var timeZone: String?

    /// A destination at its present fare and taxes.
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

/// The reply to `query.customer`.
public struct CustomerAnswer: Codable, Sendable, Equatable {
    /// The address, in lower case.
    public let email: String
    /// Its points, less those of cancelled bookings.
    public let loyaltyPoints: Int
    /// How many bookings it has that are confirmed and not cancelled.
    public let bookings: Int

    /// A customer as it is now.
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
