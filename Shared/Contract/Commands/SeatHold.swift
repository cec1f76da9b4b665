/// The command `seats.hold`, which reserves seats and their fares while a customer pays. The seats are held on all
/// flights or on none, and the reply is a ``HoldAnswer``.
///
/// To use a held seat, send a request from the same publisher with ``BookingRequest/holdID``.
public struct SeatHold: TableMessage {
    /// The seats to hold on one flight.
    public struct Leg: FieldTable {
        /// The id of the flight on which to hold seats.
        public var flightID = ""
        /// The number of seats to hold, 1 to 50.
        public var seats = 0

        /// Creates an empty leg. Set ``flightID`` and ``seats`` before you send the hold.
        public init() {}

        /// Creates a leg that holds 1 to 50 seats on the flight with this id.
        public init(flightID: String, seats: Int) {
            self.flightID = flightID
            self.seats = seats
        }

        package static let fields = [
            MessageField("flight_id", required: \Self.flightID, Rules.flightID),
            MessageField("seats", required: \Self.seats, Rule.integer(1...50).published(as: .common("held_seats"))),
        ]
    }

    /// The duration in seconds of a hold without ``seconds``, unless the setting `HOLD_MAX_SECONDS` is lower.
    public static let defaultSeconds = 900
    /// The range of `HOLD_MAX_SECONDS`, in seconds.
    package static let durations = 1...604_800

    /// The idempotency key, which must be unique for the publisher: 1 to 64 characters of `A–Z a–z 0–9 . _ -`. A
    /// repeated hold gets the same reply, even a refusal, so a new attempt needs a new id.
    public var holdID = ""
    /// The seats to hold, on 1 to 8 different flights.
    public var flights: [Leg] = []
    /// The duration of the hold in seconds, from 1 to the setting `HOLD_MAX_SECONDS`; nil means ``defaultSeconds``.
    public var seconds: Int?
    /// The problems of the unknown fields. They refuse the hold, unless it is a duplicate.
    package private(set) var problems: [Problem] = []

    /// Creates an empty hold. Set ``holdID`` and ``flights`` before you send it.
    public init() {}

    /// Creates a command that holds seats on these flights for `seconds`, or for the default duration if that is nil.
    public init(holdID: String, flights: [Leg], seconds: Int? = nil) {
        self.holdID = holdID
        self.flights = flights
        self.seconds = seconds
    }

    package static let fields = [
        MessageField("hold_id", required: \Self.holdID, Rules.holdID),
        MessageField(
            "flights", list: \Self.flights, .objects(1...8, each: "with flight_id and seats"),
            "1 to 8 different flights, each with a flight_id and 1 to 50 seats."),
        MessageField(
            "seconds", \Self.seconds, .integer(durations),
            """
            How long the seats are held: 1 to HOLD_MAX_SECONDS (by default 1800). If absent or null, the lower of 900 \
            and HOLD_MAX_SECONDS.
            """),
    ]

    /// Parses and validates a message body.
    /// - Throws: ``CommandError`` if a field is invalid, or if a flight is listed twice.
    package static func read(_ body: [UInt8]) throws(CommandError) -> SeatHold {
        var fields = try Fields.of(body, named: fieldNames)
        var hold = SeatHold(&fields)
        if fields.problems.isEmpty, Set(hold.flights.map { Array($0.flightID.utf8) }).count < hold.flights.count {
            fields.report("flights", "must name each flight only once", .notAllowed)
        }
        hold.problems = try fields.unknownMembersOfValidMessage()
        return hold
    }

    /// A stable hash that distinguishes a duplicate from a different hold with the same id. It does not depend on the
    /// order of the flights.
    package var contentHash: Int {
        let legs = flights.map { Array("\($0.seats) \($0.flightID)".utf8) }.sorted { $0.lexicographicallyPrecedes($1) }
        return ContentHash(of: legs + [Array("\(seconds ?? Self.defaultSeconds)".utf8)]).value
    }
}

/// The command `seats.release`, which frees the unused seats of a hold. It succeeds even if the hold is unknown or has
/// expired.
public struct SeatRelease: TableMessage {
    /// The ``SeatHold/holdID`` of the hold to release.
    public var holdID = ""

    /// Creates an empty command. Set ``holdID`` before you send it.
    public init() {}

    /// Creates a command that releases the hold with this id.
    public init(holdID: String) { self.holdID = holdID }

    package static let fields = [MessageField("hold_id", required: \Self.holdID, Rules.holdID)]
}
