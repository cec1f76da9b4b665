/// The command `flight.schedule`: registers or changes a flight.
public struct FlightSchedule: TableMessage {
    /// 1 to 100 code points.
    public var flightID = ""
    /// In NFC, 1 to 100 code points as it was sent. Changing it while seats are taken is refused with `seats_taken`.
    public var destination = ""
    /// The departure.
    public var departsAt = Timestamp(milliseconds: 0)
    /// 0 to 1000000. Fewer seats than are taken are refused with `seats_below_taken`.
    public var seats = 0
    /// Orders the changes, from 0 to the largest Int64; nil if none was sent. A change is superseded unless its
    /// revision is greater than the stored one.
    public var revision: Int?
    /// Whether a flight with passengers may move by more than a day from the past to the future, or back. Without it
    /// such a move is refused with `flight_departed`.
    public var force: Bool?
    /// Where the flight departs. While seats are taken or held, only its letter case and accents can change.
    public var origin = FieldUpdate<String>.keep
    /// The arrival, after the departure. If it is kept, it moves by as much as the departure.
    public var arrivesAt = FieldUpdate<Timestamp>.keep
    /// Replaces the destination's fare, in minor units.
    public var baseFare = FieldUpdate<Int>.keep
    /// Replaces the destination's tax, in minor units.
    public var tax = FieldUpdate<Int>.keep
    /// From this time on, requests, holds and publishers' changes onto the flight get `sale_closed`. If the time is
    /// kept and lies within the last day before the departure, it moves by as much as the departure.
    public var saleEndsAt = FieldUpdate<Timestamp>.keep

    /// A message without fields.
    public init() {}

    /// A message to send.
    public init(flightID: String, destination: String, departsAt: Timestamp, seats: Int, revision: Int? = nil) {
        self.flightID = flightID
        self.destination = destination
        self.departsAt = departsAt
        self.seats = seats
        self.revision = revision
    }

    /// Its fields.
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

    /// Reads a body, whose arrival must be after its departure.
    public static func read(_ body: [UInt8]) throws(CommandError) -> FlightSchedule {
        try readFields(body) { command, fields in
            guard case .set(let arrival) = command.arrivesAt, arrival <= command.departsAt else { return }
            fields.report("arrives_at", "must be after departs_at", .outOfRange)
        }
    }

    /// The terms of the flight after this command.
    /// - Parameter stored: nil for a new flight.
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

    /// Whether moving a flight with passengers from its `former` departure needs ``force``. A shorter move is a delay
    /// or an early departure that is entered late.
    package func needsForce(from former: Timestamp, now: Timestamp) -> Bool {
        let crossesPresent = (former <= now) != (departsAt <= now)
        return crossesPresent && abs(departsAt.milliseconds - former.milliseconds) > 24 * 3_600_000
    }
}

extension Flight {
    /// The end of the sale, if it lies within the last day before the departure. An earlier end is a fixed date.
    fileprivate var saleCutoff: Timestamp? {
        guard let saleEndsAt else { return nil }
        let lastDay = departsAt.advanced(bySeconds: -86_400)...departsAt
        return lastDay.contains(saleEndsAt) ? saleEndsAt : nil
    }
}
