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
    ]

    /// Whether moving a flight with passengers from its `former` departure needs ``force``. A shorter move is a delay
    /// or an early departure that is entered late.
    package func needsForce(from former: Timestamp, now: Timestamp) -> Bool {
        (former <= now) != (departsAt <= now) && abs(departsAt.milliseconds - former.milliseconds) > 24 * 3_600_000
    }
}
