/// The query `query.changes`, which lists the audit log of one destination or one flight, in pages. Only operators may
/// send it. The reply is a ``ChangeList``.
public struct ChangesQuery: TableMessage {
    /// The destination whose changes are listed. Set either this property or ``flightID``.
    public var destination: String?
    /// The id of the flight whose changes are listed. Set either this property or ``destination``.
    public var flightID: String?
    /// The cursor of the page to fetch: ``ChangeList/next`` from the previous reply, or nil for the first page.
    public var after: String?

    /// Creates an empty query. Set either ``destination`` or ``flightID`` before you send it.
    public init() {}

    /// Creates a query for the first page of a flight's changes.
    public init(flightID: String) { self.flightID = flightID }

    package static let fields = [
        MessageField(
            "destination", \Self.destination, Rules.destination,
            "The changes to this destination. Give either this field or flight_id."),
        MessageField("flight_id", \Self.flightID, Rules.flightID, "The changes to this flight."),
        MessageField("after", \Self.after, Rules.numericCursor),
    ]

    /// Parses and validates a message body.
    /// - Throws: ``CommandError`` if a field is invalid, or unless exactly one of `destination` and `flight_id` is set.
    package static func read(_ body: [UInt8]) throws(CommandError) -> ChangesQuery {
        try readFields(body) { query, fields in
            if (query.destination == nil) == (query.flightID == nil) {
                fields.report("destination", "or flight_id is needed, and not both", .missing)
            }
        }
    }
}

/// The changeable values of a destination or a flight. The properties that do not apply are nil.
public struct SaleTerms: Codable, Sendable, Equatable {
    /// The fare of a destination, or a flight's own fare, in minor units.
    public var baseFare: Int?
    /// The tax of a destination, or a flight's own tax, in minor units.
    public var tax: Int?
    /// The pet tax of a destination, or a flight's own pet tax, in minor units.
    public var petTax: Int?
    /// The IANA name of a destination's time zone.
    public var timeZone: String?
    /// The destination of a flight.
    public var destination: String?
    /// The departure time of a flight.
    public var departsAt: Timestamp?
    /// The capacity of a flight.
    public var seats: Int?
    /// The place of departure of a flight.
    public var origin: String?
    /// The arrival time of a flight.
    public var arrivesAt: Timestamp?
    /// The time at which the sale of a flight ends.
    public var saleEndsAt: Timestamp?
    /// Whether a flight is cancelled.
    public var cancelled: Bool?

    /// Creates a value in which all properties are nil.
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

/// An entry in the audit log of a destination or a flight.
public struct SaleChange: Codable, Sendable, Equatable {
    /// The time of the change.
    public let at: Timestamp
    /// The sender's login, as verified by the broker. A name that the sender only claimed appears as
    /// `NAME (unverified)`.
    public let by: String
    /// The values before the change; nil if the change registered the destination or flight.
    public let before: SaleTerms?
    /// The values after the change.
    public let after: SaleTerms

    /// Creates an entry. Pass nil as `before` for a registration.
    public init(at: Timestamp, by: String, before: SaleTerms?, after: SaleTerms) {
        self.at = at
        self.by = by
        self.before = before
        self.after = after
    }
}

/// The reply to `query.changes`: one page of the audit log.
public struct ChangeList: Codable, Sendable, Equatable {
    /// The changes of this page, newest first.
    public let changes: [SaleChange]
    /// The cursor of the next page. Repeat the query with this value in `after`. Nil on the last page.
    public let next: String?

    /// Creates a page. Pass nil as `next` for the last page.
    public init(changes: [SaleChange], next: String?) {
        self.changes = changes
        self.next = next
    }
}
