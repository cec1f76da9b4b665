/// The command `flight.reschedule`, which changes the times of a registered flight, as for a delay. It is
/// ``FlightSchedule`` without the route, the seats and the amounts, so that clerks may send it.
public struct FlightReschedule: TableMessage {
    /// The `flight.schedule` that has the same effect.
    package private(set) var schedule = FlightSchedule()

    /// The id of the flight. An unknown id is refused with `unknown_flight`.
    public var flightID: String {
        get { schedule.flightID }
        set { schedule.flightID = newValue }
    }

    /// See ``FlightSchedule/departsAt``.
    public var departsAt: Timestamp? {
        get { schedule.departsAt }
        set { schedule.departsAt = newValue }
    }

    /// See ``FlightSchedule/arrivesAt``.
    public var arrivesAt: FieldUpdate<Timestamp> {
        get { schedule.arrivesAt }
        set { schedule.arrivesAt = newValue }
    }

    /// See ``FlightSchedule/saleEndsAt``.
    public var saleEndsAt: FieldUpdate<Timestamp> {
        get { schedule.saleEndsAt }
        set { schedule.saleEndsAt = newValue }
    }

    /// See ``FlightSchedule/revision``. Both commands share a flight's revisions.
    public var revision: Int? {
        get { schedule.revision }
        set { schedule.revision = newValue }
    }

    /// See ``FlightSchedule/force``.
    public var force: Bool? {
        get { schedule.force }
        set { schedule.force = newValue }
    }

    /// Creates an empty command. Set ``flightID`` before you send it.
    public init() {}

    /// Creates a command that moves a flight's departure.
    public init(flightID: String, departsAt: Timestamp? = nil) {
        schedule = FlightSchedule(flightID: flightID, departsAt: departsAt)
    }

    /// The same change as a `flight.schedule`; nil if that command changes more than a flight's times, or has a
    /// condition.
    package init?(_ schedule: FlightSchedule) {
        guard schedule.replaces == nil, Set(schedule.changedFields).isSubset(of: Self.fieldNames) else { return nil }
        self.schedule = schedule
    }

    package static let fields = FlightSchedule.timeFields.map { MessageField($0, in: \Self.schedule) }
}
