/// The query `query.changes`: the audit log of fares, departures and seats, latest first, in pages.
public struct ChangesQuery: TableMessage {
    /// The destination whose fare and taxes are asked about.
    public var destination: String?
    /// Or the flight.
    public var flightID: String?
    /// ``ChangeList/next`` of the page before; nil for the first page.
    public var after: String?

    /// A query without fields.
    public init() {}

    /// Asks for the first page about a flight.
    public init(flightID: String) { self.flightID = flightID }

    /// Its fields.
    public static let fields = [
        MessageField("destination", \Self.destination, Rules.destination),
        MessageField("flight_id", \Self.flightID, Rules.flightID),
        MessageField("after", \Self.after, Rules.numericCursor),
    ]

    /// Reads a body, which names one of both.
    public static func read(_ body: [UInt8]) throws(CommandError) -> ChangesQuery {
        try readFields(body) { query, fields in
            if (query.destination == nil) == (query.flightID == nil) {
                fields.report("destination", "or flight_id is needed, and not both", .missing)
            }
        }
    }
}

/// The changeable terms of a destination or a flight. Those that don't apply are absent.
public struct SaleTerms: Codable, Sendable, Equatable {
    /// Of a destination or a flight, in minor units.
    public var baseFare: Int?
    /// Of a destination or a flight, in minor units.
    public var tax: Int?
    /// Of a destination, in minor units.
    public var petTax: Int?
    /// Of a destination.
    public var timeZone: String?
    /// Of a flight.
    public var destination: String?
    /// Of a flight.
    public var departsAt: Timestamp?
    /// Of a flight.
    public var seats: Int?
    /// Of a flight.
    public var origin: String?
    /// Of a flight.
    public var arrivesAt: Timestamp?
    /// Of a flight.
    public var saleEndsAt: Timestamp?
    /// Whether the flight was cancelled.
    public var cancelled: Bool?

    /// Nothing.
    public init() {}

    private enum CodingKeys: String, CodingKey {
        case baseFare = "base_fare"
        case tax
        case petTax = "pet_tax"
        case timeZone = "time_zone"
        case destination
        case departsAt = "departs_at"
        case seats, cancelled, origin
        case arrivesAt = "arrives_at"
        case saleEndsAt = "sale_ends_at"
    }
}

/// A change of a destination or a flight.
public struct SaleChange: Codable, Sendable, Equatable {
    /// When.
    public let at: Timestamp
    /// Who made the change: the broker's user, or the program's name if the user is unknown.
    public let by: String
    /// Absent when it was registered.
    public let before: SaleTerms?
    /// What is so since then.
    public let after: SaleTerms

    /// A change that was noted.
    public init(at: Timestamp, by: String, before: SaleTerms?, after: SaleTerms) {
        self.at = at
        self.by = by
        self.before = before
        self.after = after
    }
}

/// The reply to `query.changes`.
public struct ChangeList: Codable, Sendable, Equatable {
    /// Latest first.
    public let changes: [SaleChange]
    /// Asks for the next page, as `after`; absent on the last page.
    public let next: String?

    /// A page.
    public init(changes: [SaleChange], next: String?) {
        self.changes = changes
        self.next = next
    }
}
