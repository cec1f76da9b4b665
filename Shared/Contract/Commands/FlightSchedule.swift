/// The command `flight.schedule`, which registers or changes a flight. Only operators may send it.
///
/// The properties of the type ``FieldUpdate`` keep their stored values unless you assign `.set` or `.remove`.
public struct FlightSchedule: TableMessage {
    /// The id of the flight, 1 to 100 code points. An unknown id registers a new flight.
    public var flightID = ""
    /// The name of a registered destination. Changing it while seats are taken or held is refused with `seats_taken`.
    public var destination = ""
    /// The departure time. Changing it publishes `booking.changed` for the flight's confirmed bookings.
    public var departsAt = Timestamp(milliseconds: 0)
    /// The capacity, 0 to 1,000,000. A number below the taken and held seats is refused with `seats_below_taken`.
    public var seats = 0
    /// The sender's version number of this change, from 0. The command has no effect unless this number is greater than
    /// the stored revision. With nil, a redelivered older command can overwrite a newer command.
    public var revision: Int?
    /// If true, a flight with passengers may move by more than a day from the past to the future, or the reverse.
    /// Otherwise such a command is refused with `flight_departed`.
    public var force: Bool?
    /// The place of departure, 1 to 100 code points. While seats are taken or held, only its letter case and accents
    /// can change.
    public var origin = FieldUpdate<String>.keep
    /// The arrival time, which must be after the departure. With `.keep`, the stored arrival moves by as much as the
    /// departure.
    public var arrivesAt = FieldUpdate<Timestamp>.keep
    /// The flight's own fare in minor units, which replaces the destination's fare.
    public var baseFare = FieldUpdate<Int>.keep
    /// The flight's own tax in minor units, which replaces the destination's tax.
    public var tax = FieldUpdate<Int>.keep
    /// The end of the sale. From this time on, requests without a valid hold, new holds and publishers' changes to this
    /// flight get `sale_closed`. With `.keep`, a stored time within the last day before the departure moves by as much
    /// as the departure.
    public var saleEndsAt = FieldUpdate<Timestamp>.keep

    /// Creates an empty command. Set ``flightID``, ``destination``, ``departsAt`` and ``seats`` before you send it.
    public init() {}

    /// Creates a command that schedules a flight. The origin, arrival, fare, tax and end of sale are `.keep`.
    public init(flightID: String, destination: String, departsAt: Timestamp, seats: Int, revision: Int? = nil) {
        self.flightID = flightID
        self.destination = destination
        self.departsAt = departsAt
        self.seats = seats
        self.revision = revision
    }

    /// The name and validation rule of each JSON field, in the order in which the fields are encoded.
    public static let fields = [
        MessageField("flight_id", required: \Self.flightID, Rules.flightID),
        MessageField("destination", required: \Self.destination, Rules.destination),
        MessageField("departs_at", required: \Self.departsAt, Rules.time),
        MessageField("seats", required: \Self.seats, Rules.seats),
        MessageField("revision", \Self.revision, Rules.revision),
        MessageField("force", \Self.force, Rules.flag),
        MessageField("origin", update: \Self.origin, Rules.destination),
        MessageField("arrives_at", update: \Self.arrivesAt, Rules.time),
        MessageField("base_fare", update: \Self.baseFare, Rules.amount),
        MessageField("tax", update: \Self.tax, Rules.amount),
        MessageField("sale_ends_at", update: \Self.saleEndsAt, Rules.time),
    ]

    /// Parses and validates a message body.
    /// - Throws: ``CommandError`` if a field is invalid, or if the arrival is not after the departure.
    public static func read(_ body: [UInt8]) throws(CommandError) -> FlightSchedule {
        try readFields(body) { command, fields in
            guard case .set(let arrival) = command.arrivesAt, arrival <= command.departsAt else { return }
            fields.report("arrives_at", "must be after departs_at", .outOfRange)
        }
    }

    /// Returns the values that the flight has after this command.
    /// - Parameter stored: the flight before the command; nil for a new flight.
    package func terms(after stored: Flight?) -> SaleTerms {
        let delay = departsAt.milliseconds - (stored?.departsAt ?? departsAt).milliseconds
        func delayed(_ time: Timestamp) -> Timestamp { Timestamp(milliseconds: time.milliseconds + delay) }
        var terms = SaleTerms()
        terms.destination = destination
        terms.departsAt = departsAt
        terms.seats = seats
        terms.origin = origin.applied(to: stored?.origin)
        terms.arrivesAt = arrivesAt.applied(to: stored?.arrivesAt.map(delayed))
        terms.baseFare = baseFare.applied(to: stored?.baseFare)
        terms.tax = tax.applied(to: stored?.tax)
        terms.saleEndsAt = saleEndsAt.applied(to: stored?.saleCutoff.map(delayed) ?? stored?.saleEndsAt)
        return terms
    }

    /// Whether the command replaces or removes the flight's origin, rather than correcting letter case or accents.
    package func replacesOrigin(of stored: Flight) -> Bool {
        guard let former = stored.origin else { return false }
        return origin.applied(to: former).map(Text.withoutCaseAndAccents) != Text.withoutCaseAndAccents(former)
    }

    /// Whether moving a flight with passengers from its `former` departure needs ``force``. A move of up to a day never
    /// does, because it may be a delay or an early departure that is entered afterwards.
    package func needsForce(from former: Timestamp, now: Timestamp) -> Bool {
        let crossesPresent = (former <= now) != (departsAt <= now)
        return crossesPresent && abs(departsAt.milliseconds - former.milliseconds) > 24 * 3_600_000
    }
}

extension Flight {
    /// The end of the sale if it lies within the last day before the departure, and therefore moves with the departure.
    /// Nil for any other end, which is treated as a fixed date.
    fileprivate var saleCutoff: Timestamp? {
        guard let saleEndsAt else { return nil }
        let lastDay = departsAt.advanced(bySeconds: -86_400)...departsAt
        return lastDay.contains(saleEndsAt) ? saleEndsAt : nil
    }
}
