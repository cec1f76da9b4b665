/// The command `booking.change`, which corrects a confirmed booking.
///
/// Set at least one of the name, e-mail address, flight, phone number and language. The booking keeps its number,
/// price, loyalty points and date of sale. To change a field that affects the price, use ``TripExchange``.
public struct BookingChange: TableMessage {
    /// The request id of the booking to change.
    public var requestID = ""
    /// The new name of the passenger, 1 to 200 code points; nil keeps the current name.
    public var passengerName: String?
    /// The new e-mail address; nil keeps the current address.
    public var email: String?
    /// The id of a flight to which the booking moves; nil keeps the current flight. Both flights must have the same
    /// destination.
    public var flightID: String?
    /// The publisher's version number of this change, which keeps a delayed change from overwriting a newer change. A
    /// field is changed only if this number is greater than the field's stored revision. Nil skips that check.
    public var revision: Int?
    /// The new phone number, up to 32 characters; nil keeps the current number. An unusable value is ignored.
    public var phone: String?
    /// The new language of the passenger's mails, `es` or `en`; nil keeps the current language. An unusable value is
    /// ignored.
    public var language: String?

    /// Creates an empty change. Set ``requestID`` and at least one new value before you send the change.
    public init() {}

    /// Creates a change of the booking with this request id. A nil argument leaves that field of the booking as it is.
    public init(
        requestID: String, passengerName: String? = nil, email: String? = nil, flightID: String? = nil,
        revision: Int? = nil
    ) {
        self.requestID = requestID
        self.passengerName = passengerName
        self.email = email
        self.flightID = flightID
        self.revision = revision
    }

    /// The name and validation rule of each JSON field, in the order in which the fields are encoded.
    public static let fields = [
        MessageField("request_id", required: \Self.requestID, Rules.requestID),
        MessageField("passenger_name", \Self.passengerName, Rules.passengerName),
        MessageField("email", \Self.email, Rules.email),
        MessageField("flight_id", \Self.flightID, Rules.flightID),
        MessageField("revision", \Self.revision, Rules.revision),
        MessageField("phone", lenient: \Self.phone, Rules.phone),
        MessageField("language", lenient: \Self.language, Rules.mailLanguage),
    ]

    /// Parses and validates a message body.
    /// - Throws: ``CommandError`` if a field is invalid, or if the change sets no field.
    public static func read(_ body: [UInt8]) throws(CommandError) -> BookingChange {
        try readFields(body) { change, fields in change.requireValue(&fields) }
    }

    /// Adds a problem to `fields` if the change sets no field.
    func requireValue(_ fields: inout Fields) {
        guard [passengerName, email, flightID, phone, language].allSatisfy({ $0 == nil }) else { return }
        fields.reportIgnored()
        guard fields.problems.isEmpty else { return }
        fields.report("passenger_name", "is missing, as are email and flight_id: nothing would change", .missing)
    }
}

/// The event `booking.changed`, which reports a change to a confirmed booking. It has all fields of `booking.confirmed`
/// with their current values, and the previous values of the changed fields.
public struct BookingChanged: Event {
    /// The cause of a change. Reasons that later releases add have no case: see ``BookingChanged/rawReason``.
    public enum Reason: String, Codable, Sendable, CaseIterable {
        /// A `booking.change` or `trip.change` has requested the change.
        case requested
        /// The booking's flight has a new departure time.
        case flightRescheduled = "flight_rescheduled"
        /// The booking's flight was cancelled, and the passenger was moved to another flight.
        case flightCancelled = "flight_cancelled"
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
    /// The `reason` field as it was received. Compare it with the constants of `RawReason` in CarameloClient.
    public let rawReason: String
    /// The cause of the change. An unknown ``rawReason`` maps to `requested`, because the other cases would claim that
    /// something has happened to the flight.
    public var reason: Reason { Reason(rawValue: rawReason) ?? .requested }
    /// The previous values of the changed fields.
    public let before: Before

    /// Creates the event for a change. `booking` is the booking's confirmation, updated with the new values.
    /// ``changed`` is derived from the properties of `before` that are not nil.
    public init(
        _ booking: BookingOutcome, at time: Timestamp, departsAt: Timestamp?, change: Int, reason: Reason,
        before: Before
    ) {
        self.booking = booking.changed(at: time, change)
        self.departsAt = departsAt
        self.change = change
        rawReason = reason.rawValue
        var published = before
        published.phone = nil
        self.before = published
        changed = [
            ("passenger_name", before.passengerName != nil), ("email", before.email != nil),
            ("flight_id", before.flightID != nil), ("departs_at", before.departsAt != nil),
            ("phone", before.phone != nil), ("language", before.language != nil),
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
        rawReason = try container.decode(String.self, forKey: .reason)
        before = try container.decodeIfPresent(Before.self, forKey: .before) ?? Before()
    }

    /// Encodes the event as a single object that also has the booking's fields.
    public func encode(to encoder: any Encoder) throws {
        try booking.encode(to: encoder)
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encodeIfPresent(departsAt, forKey: .departsAt)
        try container.encode(change, forKey: .change)
        try container.encode(changed, forKey: .changed)
        try container.encode(rawReason, forKey: .reason)
        try container.encode(before, forKey: .before)
    }
}
