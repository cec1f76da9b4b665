/// The command `flight.schedule`, which registers or changes a flight. Only operators may send it.
///
/// A new flight needs a destination, a departure and seats. For a registered flight, a property that is nil or `.keep`
/// keeps its stored value, so set only what you want to change.
public struct FlightSchedule: TableMessage {
    /// The id of the flight, 1 to 100 code points. An unknown id registers a new flight.
    public var flightID = ""
    /// The name of a registered destination. Changing it while seats are taken or held is refused with `seats_taken`.
    public var destination: String?
    /// The departure time. Changing it publishes `booking.changed` for the flight's confirmed bookings.
    public var departsAt: Timestamp?
    /// The capacity, 0 to 1,000,000. A number below the taken and held seats is refused with `seats_below_taken`.
    public var seats: Int?
    /// The sender's version number of this change, from 0. The command has no effect unless this number is greater than
    /// the stored revision, and is refused if it repeats the stored revision with other values.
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
    /// The flight's own pet tax in minor units, which replaces the destination's pet tax.
    public var petTax = FieldUpdate<Int>.keep
    /// The end of the sale. From this time on, requests without a valid hold, new holds and publishers' changes to this
    /// flight get `sale_closed`. With `.keep`, a stored time within the last day before the departure moves by as much
    /// as the departure.
    public var saleEndsAt = FieldUpdate<Timestamp>.keep
    /// All values of the flight as the sender has read them, or no values for a flight that is not registered. If the
    /// stored flight differs, a command that would change it is refused with `flight_changed`.
    public var replaces: SaleTerms?
    /// The removable fields that the message has as `null` without removing them. Such a field must have no stored
    /// value, because the sender may mean either to keep or to remove that value.
    package private(set) var nullFields: [String] = []

    /// Creates an empty command. Set ``flightID`` before you send it.
    public init() {}

    /// Creates a command that schedules a flight. The origin, arrival, fare, taxes and end of sale are `.keep`.
    public init(
        flightID: String, destination: String? = nil, departsAt: Timestamp? = nil, seats: Int? = nil,
        revision: Int? = nil
    ) {
        self.flightID = flightID
        self.destination = destination
        self.departsAt = departsAt
        self.seats = seats
        self.revision = revision
    }

    package static let fields = values + removable + [removal(of: removable), condition]

    /// The fields of `flight.reschedule`.
    static var timeFields: [MessageField<Self>] {
        let times = removable.filter { ["arrives_at", "sale_ends_at"].contains($0.name) }
        return values.filter { !["destination", "seats"].contains($0.name) } + times + [removal(of: times)]
    }

    private static let values = [
        MessageField("flight_id", required: \Self.flightID, Rules.flightID),
        MessageField("destination", neverNull: \Self.destination, Rules.destination),
        MessageField("departs_at", neverNull: \Self.departsAt, Rules.time),
        MessageField("seats", neverNull: \Self.seats, Rules.seats),
        MessageField("revision", \Self.revision, Rules.revision),
        MessageField(
            "force", \Self.force, Rules.flag,
            "Allow a flight with passengers to move by more than a day from the past to the future, or the reverse."),
    ]

    private static let removable = routeFields + FlightAmount.all.map(field(of:)) + [saleEnd]

    private static let routeFields = [
        MessageField(
            "origin", update: \Self.origin, Rules.destination,
            """
            Where the flight departs, written like a destination. An origin need not be registered. While seats are \
            taken or held, only its letter case and accents can change.
            """),
        MessageField(
            "arrives_at", update: \Self.arrivesAt, Rules.time, "The arrival time, which must be after departs_at."),
    ]

    private static func field(of amount: FlightAmount) -> MessageField<Self> {
        MessageField(amount.name, update: amount.inSchedule, Rules.amount, "Replaces the destination's \(amount.name).")
    }

    private static let saleEnd = MessageField(
        "sale_ends_at", update: \Self.saleEndsAt, Rules.time,
        """
        From this time on, requests without a valid hold, new holds, and publishers' changes to this flight get \
        sale_closed. If omitted, a stored time within the last day before the departure moves with the departure.
        """)

    private static let condition = MessageField(
        "replaces", object: \Self.replaces, empty: SaleTerms(), termFields,
        """
        All values of the flight as the sender has read them with query.flight, or {} for a flight that is not \
        registered. If the stored flight differs, a command that would change it is refused with flight_changed.
        """)

    private static var termFields: [MessageField<SaleTerms>] {
        let schedule = [
            MessageField("origin", \SaleTerms.origin, Rules.destination),
            MessageField("destination", \SaleTerms.destination, Rules.destination),
            MessageField("departs_at", \SaleTerms.departsAt, Rules.anyTime),
            MessageField("arrives_at", \SaleTerms.arrivesAt, Rules.anyTime),
            MessageField("seats", \SaleTerms.seats, Rules.seats),
        ]
        let amounts = FlightAmount.all.map { MessageField($0.name, $0.inTerms, Rules.amount) }
        return schedule + amounts + [MessageField("sale_ends_at", \SaleTerms.saleEndsAt, Rules.anyTime)]
    }

    private static func removal(of fields: [MessageField<Self>]) -> MessageField<Self> {
        MessageField("remove", removing: fields, nulls: \Self.nullFields)
    }

    /// The names of the flight's values that the command sets or removes.
    package var changedFields: [String] {
        givenFields.filter { !["flight_id", "revision", "force", "remove", "replaces"].contains($0) }
            + Self.removable.filter { $0.isRemoved(by: self) }.map(\.name)
    }

    /// Returns the values that the flight has after this command.
    /// - Parameter stored: the flight before the command; nil for a new flight.
    package func terms(after stored: Flight?) -> SaleTerms {
        var delay: Int64 = 0
        if let departsAt, let stored { delay = departsAt.milliseconds - stored.departsAt.milliseconds }
        func delayed(_ time: Timestamp) -> Timestamp { Timestamp(milliseconds: time.milliseconds + delay) }
        var terms = SaleTerms()
        terms.destination = destination ?? stored?.destination
        terms.departsAt = departsAt ?? stored?.departsAt
        terms.seats = seats ?? stored?.seats
        terms.origin = origin.applied(to: stored?.origin)
        terms.arrivesAt = arrivesAt.applied(to: stored?.arrivesAt.map(delayed))
        for amount in FlightAmount.all {
            terms[amount] = self[keyPath: amount.inSchedule].applied(to: stored?[keyPath: amount.inFlight])
        }
        terms.saleEndsAt = saleEndsAt.applied(to: stored?.saleCutoff.map(delayed) ?? stored?.saleEndsAt)
        return terms
    }

    /// Returns the problems that depend on the stored flight, which is nil for a new flight.
    package func problems(after stored: Flight?) -> [Problem] {
        let terms = terms(after: stored)
        let given = Self.names(in: terms)
        var problems = ["destination", "departs_at", "seats"].filter { !given.contains($0) }.map {
            Problem(field: $0, problem: "is missing, and the flight is not registered yet", code: .missing)
        }
        problems += nullFields.filter(given.contains).map(Problem.nullOverStoredValue)
        if let arrival = terms.arrivesAt, let departure = terms.departsAt, arrival <= departure {
            problems.append(Problem(field: "arrives_at", problem: "must be after departs_at", code: .outOfRange))
        }
        return problems
    }

    /// The names of the fields that have a value.
    private static func names(in terms: SaleTerms) -> [String] { (try? JSON.object(JSON.encode(terms)))?.names ?? [] }

    /// Whether the command replaces or removes the flight's origin, rather than correcting letter case or accents.
    package func replacesOrigin(of stored: Flight) -> Bool {
        guard let former = stored.origin else { return false }
        return origin.applied(to: former).map(Text.withoutCaseAndAccents) != Text.withoutCaseAndAccents(former)
    }

    /// Whether moving a flight with passengers from its `former` departure needs ``force``. A move of up to a day never
    /// does, because it may be a delay or an early departure that is entered afterwards.
    package func needsForce(from former: Timestamp, now: Timestamp) -> Bool {
        guard let departsAt else { return false }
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
