/// The command `seats.hold`: holds seats and fares on all of its flights or on none. The reply is a ``HoldAnswer``.
public struct SeatHold: TableMessage {
    /// The seats to hold on one flight.
    public struct Leg: FieldTable {
        /// The flight.
        public var flightID = ""
        /// 1 to 50.
        public var seats = 0

        /// A leg without fields.
        public init() {}

        /// Seats on a flight.
        public init(flightID: String, seats: Int) {
            self.flightID = flightID
            self.seats = seats
        }

        /// The fields of a leg.
        public static let fields = [
            MessageField("flight_id", required: \Self.flightID, Rules.flightID),
            MessageField("seats", required: \Self.seats, .integer(1...50)),
        ]
    }

    /// The duration of a hold without ``seconds``, unless `HOLD_MAX_SECONDS` is lower.
    public static let defaultSeconds = 900
    /// The durations that `HOLD_MAX_SECONDS` can allow.
    package static let durations = 1...604_800

    /// The idempotency key, unique for one publisher. It has the form of a `request_id`.
    public var holdID = ""
    /// 1 to 8 different flights.
    public var flights: [Leg] = []
    /// How long the seats are held: 1 to `HOLD_MAX_SECONDS`.
    public var seconds: Int?

    /// A message without fields.
    public init() {}

    /// A message to send.
    public init(holdID: String, flights: [Leg], seconds: Int? = nil) {
        self.holdID = holdID
        self.flights = flights
        self.seconds = seconds
    }

    /// The fields of the command.
    public static let fields = [
        MessageField("hold_id", required: \Self.holdID, Rules.requestID),
        MessageField("flights", list: \Self.flights, .objects(1...8, each: "with flight_id and seats")),
        MessageField("seconds", \Self.seconds, .integer(durations)),
    ]

    /// Reads a body, which must name each flight only once.
    public static func read(_ body: [UInt8]) throws(CommandError) -> SeatHold {
        try readFields(body) { hold, fields in
            let distinctIDs = Set(hold.flights.map { Array($0.flightID.utf8) })
            guard distinctIDs.count < hold.flights.count else { return }
            fields.report("flights", "must name each flight only once", .notAllowed)
        }
    }

    /// A stable hash that tells a duplicate from another hold with the same id. The order of the flights is ignored.
    package var contentHash: Int {
        let legs = flights.map { Array("\($0.seats) \($0.flightID)".utf8) }.sorted { $0.lexicographicallyPrecedes($1) }
        return ContentHash(of: legs + [Array("\(seconds ?? Self.defaultSeconds)".utf8)]).value
    }
}

/// The command `seats.release`: frees the unused seats of a hold.
public struct SeatRelease: TableMessage {
    /// The hold.
    public var holdID = ""

    /// A message without fields.
    public init() {}

    /// A message to send.
    public init(holdID: String) { self.holdID = holdID }

    /// The fields of the command.
    public static let fields = [MessageField("hold_id", required: \Self.holdID, Rules.requestID)]
}
