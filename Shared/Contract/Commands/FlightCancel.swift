/// The command `flight.cancel`, which cancels a flight. Only operators may send it.
///
/// The passengers move to the ``alternatives`` as far as those flights have free seats. The remaining bookings are
/// cancelled, or rejected if they are still pending.
public struct FlightCancel: TableMessage {
    /// The id of the flight to cancel.
    public var flightID = ""
    /// The ids of up to 20 other flights to the same destination. Each passenger, group or family moves to the first
    /// flight that has enough free seats, preferably one that keeps its trip in order. If the list is empty, nobody is
    /// moved.
    public var alternatives: [String] = []
    /// The first of the ``alternatives``. Setting this property replaces all of them.
    public var moveTo: String? {
        get { alternatives.first }
        set { alternatives = newValue.map { [$0] } ?? [] }
    }
    /// If true, nothing changes, and the reply only reports what would happen. Parsing also sets this property from the
    /// field `dry_run`.
    public var preview: Bool?
    /// If true, the flight is cancelled even if it has departed. Otherwise such a command is refused with
    /// `flight_departed`.
    public var force: Bool?

    /// Creates an empty command. Set ``flightID`` before you send it.
    public init() {}

    /// Creates a command that cancels a flight, and moves its passengers to the flight `moveTo` unless that is nil.
    public init(flightID: String, moveTo: String? = nil, preview: Bool? = nil) {
        self.flightID = flightID
        self.moveTo = moveTo
        self.preview = preview
    }

    /// Creates a command that cancels a flight. If `force` is true, the flight may have departed.
    public init(flightID: String, moveTo: String? = nil, preview: Bool? = nil, force: Bool?) {
        self.init(flightID: flightID, moveTo: moveTo, preview: preview)
        self.force = force
    }

    static let maxAlternatives = 20

    package static let fields = [
        MessageField("flight_id", required: \Self.flightID, Rules.flightID),
        MessageField(
            "move_to", oneOrList: \Self.alternatives, upTo: maxAlternatives, Rules.flightID,
            "The flight to which the bookings move, or a list of up to 20 flights in the order of preference."),
        MessageField("preview", dryRun: \Self.preview),
        MessageField("force", \Self.force, Rules.flag, "Cancel the flight even if it has departed."),
    ]

    /// Parses and validates a message body.
    /// - Throws: ``CommandError`` if a field is invalid, or if the cancelled flight is among the alternatives.
    package static func read(_ body: [UInt8]) throws(CommandError) -> FlightCancel {
        try readFields(body) { command, fields in
            guard command.alternatives.contains(command.flightID) else { return }
            fields.report("move_to", "must be another flight", .notAllowed)
        }
    }
}

/// The query `query.passengers`, which lists the passengers of a flight in pages, sorted by booking number. The reply
/// is a ``PassengerList``.
public struct PassengersQuery: TableMessage {
    /// The id of the flight whose passengers are listed.
    public var flightID = ""
    /// The cursor of the page to fetch: ``PassengerList/next`` from the previous reply, or nil for the first page.
    public var after: String?
    /// If true, lists the passengers who lost their booking when the flight was cancelled and have not been
    /// rebooked, instead of the passengers with a seat.
    public var lostSeat: Bool?
    /// If true, lists only the passengers who have a ``FlightConflict``. For a cancelled flight, these are among the
    /// passengers who were moved to other flights. A page may be empty although further pages follow.
    public var outOfOrder: Bool?
    /// If true, lists only the passengers whose flight or departure has changed, and whose latest mail has failed. For
    /// a cancelled flight, these are among the passengers who were moved to other flights.
    public var mailFailed: Bool?
    /// The ``FlightCancel/alternatives`` of a planned cancellation, for which the reply has ``Passenger/movesTo``.
    public var alternatives: [String] = []

    /// Creates an empty query. Set ``flightID`` before you send it.
    public init() {}

    /// Creates a query for a page of a flight's passengers. Omit `after` for the first page.
    public init(flightID: String, after: String? = nil) {
        self.flightID = flightID
        self.after = after
    }

    package static let fields = [
        MessageField("flight_id", required: \Self.flightID, Rules.flightID),
        MessageField("after", \Self.after, Rules.numericCursor),
        MessageField(
            "lost_seat", \Self.lostSeat, Rules.option,
            """
            List the passengers who lost their booking because the flight was cancelled, and have not been rebooked, \
            instead of those with a seat.
            """),
        MessageField(
            "out_of_order", \Self.outOfOrder, Rules.option,
            """
            List only the passengers whose flights are out of order. For a cancelled flight, these are among the \
            passengers who were moved to other flights. A page may be empty although further pages follow.
            """),
        MessageField(
            "mail_failed", \Self.mailFailed, Rules.option,
            """
            List only the passengers whose flight or departure has changed, and whose latest mail has failed. For a \
            cancelled flight, these are among the passengers who were moved to other flights.
            """),
        MessageField(
            "move_to", oneOrList: \Self.alternatives, upTo: FlightCancel.maxAlternatives, Rules.flightID,
            """
            The move_to of a planned flight.cancel. The reply then has each passenger's moves_to, or that command's \
            refusal.
            """),
    ]
}

/// A booking in a ``PassengerList``, with the passenger's contact details.
public struct Passenger: Codable, Sendable, Equatable {
    /// The request id, which identifies the booking in commands and queries.
    public let requestID: String
    /// The number that Caramelo has assigned to the booking. Numbers increase with each request, and may have gaps.
    public let bookingNumber: Int
    /// The passenger's name, including any correction.
    public let passengerName: String
    /// The passenger's age in whole years, as in the request.
    public let passengerAge: Int
    /// The booking's current e-mail address.
    public let email: String
    /// Whether the passenger travels with a pet.
    public let hasPet: Bool
    /// The id of the booking's group; nil if the booking has no group.
    public let groupID: String?
    /// The publisher that requested the booking; nil if release 0.1 has stored the booking.
    public let publisher: String?
    /// The passenger's phone number; nil if the booking has none.
    public var phone: String?
    /// The total price in minor units; nil unless the booking was confirmed.
    public var totalPrice: Int?
    /// The pairs of flights that the passenger can no longer take in order; nil unless the query sets
    /// ``PassengersQuery/outOfOrder``.
    public var outOfOrder: [FlightConflict]?
    /// True if the booking's latest mail was refused or is deferred; otherwise nil.
    public var mailFailed: Bool?
    /// The flight to which a cancellation with ``PassengersQuery/alternatives`` would move the passenger; nil if the
    /// booking would be cancelled, or if the query has no alternatives.
    public var movesTo: String?

    /// Creates a passenger without a phone number, price or conflicts.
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
        case mailFailed = "mail_failed"
        case movesTo = "moves_to"
        case totalPrice = "total_price"
    }
}

/// The reply to `query.passengers`: one page of a flight's passengers.
public struct PassengerList: Codable, Sendable, Equatable {
    /// The passengers of this page, sorted by booking number.
    public let passengers: [Passenger]
    /// The cursor of the next page. Repeat the query with this value in `after`. Nil on the last page.
    public let next: String?

    /// Creates a page. Pass nil as `next` for the last page.
    public init(passengers: [Passenger], next: String?) {
        self.passengers = passengers
        self.next = next
    }
}
