/// The query `query.trip`: all bookings of a trip, in pages. Exactly one of the three ids names the trip.
public struct TripQuery: TableMessage {
    /// The trip's group.
    public var groupID: String?
    /// Any booking of the trip.
    public var requestID: String?
    /// The number of any booking of the trip.
    public var bookingNumber: Int?
    /// ``TripBookings/next`` of the previous page; nil for the first page.
    public var after: String?
    /// Asks for ``TripBookings/hasNumericIDs``.
    package var withNumericIDs: Bool?

    /// A query without fields.
    public init() {}

    /// Asks for the trip of a group.
    public init(groupID: String) { self.groupID = groupID }

    /// Asks for the trip of a booking.
    public init(requestID: String) { self.requestID = requestID }

    /// Asks for the trip of the booking with this number.
    public init(bookingNumber: Int) { self.bookingNumber = bookingNumber }

    /// The fields of the message.
    public static let fields = [
        MessageField("group_id", \Self.groupID, Rules.requestID),
        MessageField("request_id", \Self.requestID, Rules.requestID),
        MessageField("booking_number", \Self.bookingNumber, .integer(1...Contract.maxPosition)),
        MessageField("after", \Self.after, Rules.numericCursor),
        MessageField("with_numeric_ids", \Self.withNumericIDs, Rules.flag),
    ]

    /// Reads a body, which must name one trip.
    public static func read(_ body: [UInt8]) throws(CommandError) -> TripQuery {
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

/// The reply to `query.trip`.
public struct TripBookings: Codable, Sendable, Equatable {
    /// The trip's group; absent for a trip without a group.
    public let groupID: String?
    /// By booking number, each as `query.booking` has it. Cancelled and replaced bookings are included.
    public let bookings: [BookingStatus]
    /// Asks for the next page, as `after`; absent on the last page.
    public let next: String?
    /// The flights that a passenger can no longer take in their order; absent if there are none. Each page has all.
    public package(set) var outOfOrder: [FlightConflict]?
    /// Whether any request id of the installation consists of digits, and so can be mistaken for a booking's number.
    package var hasNumericIDs: Bool?

    /// A page.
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

    /// This page, preceded by the bookings of the earlier pages.
    package func following(_ earlier: [BookingStatus]) -> TripBookings {
        var trip = TripBookings(groupID: groupID, bookings: earlier + bookings, next: next)
        trip.outOfOrder = outOfOrder
        trip.hasNumericIDs = hasNumericIDs
        return trip
    }
}
