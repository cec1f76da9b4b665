/// The query `query.trip`, which lists all bookings of a trip in pages. The reply is a ``TripBookings``.
///
/// A trip is a group, or a booking without a group, together with the bookings that have replaced them in an exchange.
/// Set exactly one of ``groupID``, ``requestID`` and ``bookingNumber``.
public struct TripQuery: TableMessage {
    /// The id of the trip's group.
    public var groupID: String?
    /// The request id of any booking of the trip.
    public var requestID: String?
    /// The booking number of any booking of the trip.
    public var bookingNumber: Int?
    /// The cursor of the page to fetch: ``TripBookings/next`` from the previous reply, or nil for the first page.
    public var after: String?
    /// Whether the reply includes `TripBookings.hasNumericIDs`.
    package var withNumericIDs: Bool?

    /// Creates an empty query. Set one of the three ids before you send it.
    public init() {}

    /// Creates a query for the trip of the group with this id.
    public init(groupID: String) { self.groupID = groupID }

    /// Creates a query for the trip that contains the booking with this request id.
    public init(requestID: String) { self.requestID = requestID }

    /// Creates a query for the trip that contains the booking with this number.
    public init(bookingNumber: Int) { self.bookingNumber = bookingNumber }

    package static let fields = [
        MessageField("group_id", \Self.groupID, Rules.groupID, "The trip's group."),
        MessageField("request_id", \Self.requestID, Rules.requestID, "Any booking of the trip."),
        MessageField(
            "booking_number", \Self.bookingNumber, .integer(1...Contract.maxPosition),
            "The number of any booking of the trip."),
        MessageField("after", \Self.after, Rules.numericCursor),
        MessageField("with_numeric_ids", \Self.withNumericIDs, Rules.option, "Asks for has_numeric_ids."),
    ]

    /// Parses and validates a message body.
    /// - Throws: ``CommandError`` if a field is invalid, or unless exactly one of the three ids is set.
    package static func read(_ body: [UInt8]) throws(CommandError) -> TripQuery {
        try readFields(body) { query, fields in
            let names = [
                query.groupID.map { _ in "group_id" }, query.requestID.map { _ in "request_id" },
                query.bookingNumber.map { _ in "booking_number" },
            ].compactMap(\.self)
            if names.isEmpty { fields.report("group_id", "is missing, as are request_id and booking_number", .missing) }
            for name in names.dropFirst() { fields.report(name, "must not be combined with \(names[0])", .notAllowed) }
        }
    }
}

/// The reply to `query.trip`: one page of a trip's bookings.
public struct TripBookings: Codable, Sendable, Equatable {
    /// The id of the trip's group; nil for a trip without a group.
    public let groupID: String?
    /// The current state of each booking, sorted by booking number. Cancelled and replaced bookings are included.
    public let bookings: [BookingStatus]
    /// The cursor of the next page. Repeat the query with this value in `after`. Nil on the last page.
    public let next: String?
    /// Up to 20 pairs of flights that a passenger can no longer take in order; nil if there are none. Every page has
    /// the same list.
    public package(set) var outOfOrder: [FlightConflict]?
    /// Whether any request or group id consists of digits, and so can be mistaken for a booking's number.
    package var hasNumericIDs: Bool?

    /// Creates a page. Pass nil as `next` for the last page.
    public init(groupID: String?, bookings: [BookingStatus], next: String?) {
        self.groupID = groupID
        self.bookings = bookings
        self.next = next
    }

    private enum CodingKeys: String, CodingKey {
        case groupID = "group_id"
        case bookings, next
        case outOfOrder = "out_of_order"
        case hasNumericIDs = "has_numeric_ids"
    }

    /// Returns this page with the bookings of the earlier pages inserted at the front.
    package func following(_ earlier: [BookingStatus]) -> TripBookings {
        var trip = TripBookings(groupID: groupID, bookings: earlier + bookings, next: next)
        trip.outOfOrder = outOfOrder
        trip.hasNumericIDs = hasNumericIDs
        return trip
    }
}
