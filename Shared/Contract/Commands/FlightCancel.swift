/// The command `flight.cancel`: cancels a flight. Its passengers move to other flights while those have seats. The
/// remaining bookings are cancelled.
public struct FlightCancel: TableMessage {
    /// The flight that ends.
    public var flightID = ""
    /// Up to 20 flights to the same destination. Each party moves to the first flight that has seats for it.
    public var alternatives: [String] = []
    /// The first of the ``alternatives``. Setting this property replaces all of them.
    public var moveTo: String? {
        get { alternatives.first }
        set { alternatives = newValue.map { [$0] } ?? [] }
    }
    /// Whether to say only what would happen. It is also true if the message has `"dry_run": true`.
    public var preview: Bool?
    /// Whether to cancel a flight that has left. Without it the command is refused with `flight_departed`.
    public var force: Bool?

    /// A command without fields.
    public init() {}

    /// Ends a flight.
    public init(flightID: String, moveTo: String? = nil, preview: Bool? = nil) {
        self.flightID = flightID
        self.moveTo = moveTo
        self.preview = preview
    }

    /// Ends a flight, with `force` even one that has left.
    public init(flightID: String, moveTo: String? = nil, preview: Bool? = nil, force: Bool?) {
        self.init(flightID: flightID, moveTo: moveTo, preview: preview)
        self.force = force
    }

    /// Its fields.
    public static let fields = [
        MessageField("flight_id", required: \Self.flightID, Rules.flightID),
        MessageField("move_to", oneOrList: \Self.alternatives, upTo: 20, Rules.flightID),
        MessageField("preview", dryRun: \Self.preview),
        MessageField("force", \Self.force, Rules.flag),
    ]

    /// Reads a body.
    public static func read(_ body: [UInt8]) throws(CommandError) -> FlightCancel {
        try readFields(body) { command, fields in
            guard command.alternatives.contains(command.flightID) else { return }
            fields.report("move_to", "must be another flight", .notAllowed)
        }
    }
}

/// The query `query.passengers`: who has a seat on a flight, by booking number, in pages.
public struct PassengersQuery: TableMessage {
    /// The flight.
    public var flightID = ""
    /// ``PassengerList/next`` of the page before; nil for the first page.
    public var after: String?
    /// Whether to list instead those whose bookings ended because the flight was cancelled.
    public var lostSeat: Bool?
    /// Whether to list only those whose flights are out of order. For a cancelled flight, these are among the
    /// passengers who were moved to other flights. A page may be empty although further pages follow.
    public var outOfOrder: Bool?

    /// A query without fields.
    public init() {}

    /// Asks for a page.
    public init(flightID: String, after: String? = nil) {
        self.flightID = flightID
        self.after = after
    }

    /// Its fields.
    public static let fields = [
        MessageField("flight_id", required: \Self.flightID, Rules.flightID),
        MessageField("after", \Self.after, Rules.numericCursor),
        MessageField("lost_seat", \Self.lostSeat, Rules.flag),
        MessageField("out_of_order", \Self.outOfOrder, Rules.flag),
    ]
}

/// A passenger of a flight.
public struct Passenger: Codable, Sendable, Equatable {
    /// The request.
    public let requestID: String
    /// The booking's number.
    public let bookingNumber: Int
    /// The name.
    public let passengerName: String
    /// Whole years.
    public let passengerAge: Int
    /// The customer's address.
    public let email: String
    /// Whether a pet travels, too.
    public let hasPet: Bool
    /// The group with which it was booked.
    public let groupID: String?
    /// Who requested the booking.
    public let publisher: String?
    /// The phone number, if the booking has one.
    public var phone: String?
    /// What the booking has cost, in minor units; absent unless it was confirmed.
    public var totalPrice: Int?
    /// The flights that the passenger can no longer take in their order; only if the query asks for `out_of_order`.
    public var outOfOrder: [FlightConflict]?

    /// A passenger as it is now.
    public init(
        requestID: String, bookingNumber: Int, passengerName: String, passengerAge: Int, email: String, hasPet: Bool,
        groupID: String?, publisher: String?
    ) {
        self.requestID = requestID
        self.bookingNumber = bookingNumber
        self.passengerName = passengerName
        self.passengerAge = passengerAge
        self.email = email
        self.hasPet = hasPet
        self.groupID = groupID
        self.publisher = publisher
    }

    private enum CodingKeys: String, CodingKey {
        case requestID = "request_id"
        case bookingNumber = "booking_number"
        case passengerName = "passenger_name"
        case passengerAge = "passenger_age"
        case email
        case hasPet = "has_pet"
        case groupID = "group_id"
        case publisher, phone
        case outOfOrder = "out_of_order"
        case totalPrice = "total_price"
    }
}

/// The reply to `query.passengers`.
public struct PassengerList: Codable, Sendable, Equatable {
    /// By booking number.
    public let passengers: [Passenger]
    /// Asks for the next page, as `after`; absent on the last page.
    public let next: String?

    /// A page.
    public init(passengers: [Passenger], next: String?) {
        self.passengers = passengers
        self.next = next
    }
}
