/// The event `booking.changed`, which reports a change to a confirmed booking. It has all fields of `booking.confirmed`
/// with their current values, and the previous values of the changed fields.
public struct BookingChanged: Event {
    /// The cause of a change.
    public struct Reason: Keyword {
        /// The word as messages spell it.
        public let rawValue: String

        /// Creates the value for a word as messages spell it.
        public init(rawValue: String) { self.rawValue = rawValue }

        /// A `booking.change` or `trip.change` has requested the change.
        public static let requested: Self = "requested"
        /// The booking's flight has a new departure or arrival time.
        public static let flightRescheduled: Self = "flight_rescheduled"
        /// The booking's flight was cancelled, and the passenger was moved to another flight.
        public static let flightCancelled: Self = "flight_cancelled"

        /// The reasons that this release knows.
        package static let known: [Self] = [.requested, .flightRescheduled, .flightCancelled]
    }

    /// The values of a booking before a change. A property is nil if its value has not changed.
    public struct Before: Codable, Sendable, Equatable {
        /// The passenger's previous name.
        public var passengerName: String?
        /// The previous e-mail address.
        public var email: String?
        /// The id of the previous flight.
        public var flightID: String?
        /// The previous departure time.
        public var departsAt: Timestamp?
        /// The previous arrival time of a rescheduled flight; also nil if the flight had none.
        public var arrivesAt: Timestamp?
        /// The previous phone number. Only a booking's history has this value; the event lists `phone` in
        /// ``BookingChanged/changed`` without it.
        public var phone: String?
        /// The previous language of the passenger's mails.
        public var language: String?

        /// Creates a value in which all properties are nil.
        public init() {}

        private enum CodingKeys: String, CodingKey {
            case passengerName = "passenger_name"
            case email
            case flightID = "flight_id"
            case departsAt = "departs_at"
            case arrivesAt = "arrives_at"
            case phone, language
        }
    }

    /// The booking after the change.
    public private(set) var booking: BookingOutcome
    /// The current departure time of the booking's flight; nil if the booking has no flight.
    public let departsAt: Timestamp?
    /// The sequence number of the change. It starts at 1 for each booking and increases, possibly with gaps.
    public let change: Int
    /// The JSON names of the changed fields, such as `flight_id`.
    public let changed: [String]
    /// The cause of the change.
    public let reason: Reason
    /// The previous values of the changed fields.
    public let before: Before

    /// Creates the event for a change. `booking` is the booking's confirmation, updated with the new values.
    /// ``changed`` is derived from the properties of `before` that are not nil.
    public init(
        _ booking: BookingOutcome, at time: Timestamp, departsAt: Timestamp?, change: Int, reason: Reason,
        before: Before
    ) {
        self.init(
            booking, at: time, departsAt: departsAt, change: change, reason: reason, before: before, addsArrival: false)
    }

    /// - Parameter addsArrival: whether the flight has got an arrival time that it lacked, which `before` cannot show.
    package init(
        _ booking: BookingOutcome, at time: Timestamp, departsAt: Timestamp?, change: Int, reason: Reason,
        before: Before, addsArrival: Bool
    ) {
        self.booking = booking.changed(at: time, change)
        self.departsAt = departsAt
        self.change = change
        self.reason = reason
        var published = before
        published.phone = nil
        self.before = published
        changed = [
            ("passenger_name", before.passengerName != nil), ("email", before.email != nil),
            ("flight_id", before.flightID != nil), ("departs_at", before.departsAt != nil),
            ("arrives_at", before.arrivesAt != nil || addsArrival), ("phone", before.phone != nil),
            ("language", before.language != nil),
        ].filter(\.1).map(\.0)
    }

    /// Returns the event with the id that it has in `epoch`: see `BookingEvent`.
    package func inEpoch(_ epoch: Int?) -> BookingChanged {
        var event = self
        event.booking = booking.inEpoch(epoch)
        return event
    }

    /// The event's name, `booking.changed`.
    public var event: String { booking.event }
    /// The id by which listeners deduplicate the event. It derives from the request id and the number of the change.
    public var eventID: String { booking.eventID }
    /// The time of the change.
    public var occurredAt: Timestamp { booking.occurredAt }
    /// Whether the booking's numbers are within their limits, and ``change`` is positive.
    public var isInRange: Bool { booking.isInRange && change > 0 }

    private enum CodingKeys: String, CodingKey {
        case departsAt = "departs_at"
        case change, changed, reason, before
    }

    /// Decodes the event from a single object that also has the booking's fields.
    public init(from decoder: any Decoder) throws {
        booking = try BookingOutcome(from: decoder)
        let container = try decoder.container(keyedBy: CodingKeys.self)
        departsAt = try container.decodeIfPresent(Timestamp.self, forKey: .departsAt)
        change = try container.decode(Int.self, forKey: .change)
        changed = try container.decode([String].self, forKey: .changed)
        reason = try container.decode(Reason.self, forKey: .reason)
        before = try container.decodeIfPresent(Before.self, forKey: .before) ?? Before()
    }

    /// Encodes the event as a single object that also has the booking's fields.
    public func encode(to encoder: any Encoder) throws {
        try booking.encode(to: encoder)
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encodeIfPresent(departsAt, forKey: .departsAt)
        try container.encode(change, forKey: .change)
        try container.encode(changed, forKey: .changed)
        try container.encode(reason, forKey: .reason)
        try container.encode(before, forKey: .before)
    }
}
