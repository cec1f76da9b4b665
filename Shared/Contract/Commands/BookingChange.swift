/// The command `booking.change`: corrects a confirmed booking. Its number, price, points and day of sale stay.
public struct BookingChange: TableMessage {
    /// The booking.
    public var requestID = ""
    /// The corrected name.
    public var passengerName: String?
    /// The corrected address.
    public var email: String?
    /// Another flight to the same destination.
    public var flightID: String?
    /// Orders the changes. A change is superseded unless its revision is greater than the stored one.
    public var revision: Int?
    /// The passenger's phone number, up to 32 characters. An unusable value is ignored.
    public var phone: String?
    /// The language of the passenger's mails: `es` or `en`. An unusable value is ignored.
    public var language: String?

    /// A change without fields.
    public init() {}

    /// A change of one booking.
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

    /// Its fields.
    public static let fields = [
        MessageField("request_id", required: \Self.requestID, Rules.requestID),
        MessageField("passenger_name", \Self.passengerName, Rules.passengerName),
        MessageField("email", \Self.email, Rules.email),
        MessageField("flight_id", \Self.flightID, Rules.flightID),
        MessageField("revision", \Self.revision, Rules.revision),
        MessageField("phone", lenient: \Self.phone, Rules.phone),
        MessageField("language", lenient: \Self.language, Rules.mailLanguage),
    ]

    /// Reads a body, which must change something.
    public static func read(_ body: [UInt8]) throws(CommandError) -> BookingChange {
        try readFields(body) { change, fields in change.requireValue(&fields) }
    }

    /// Reports a change that sets no field.
    func requireValue(_ fields: inout Fields) {
        guard [passengerName, email, flightID, phone, language].allSatisfy({ $0 == nil }) else { return }
        fields.report("passenger_name", "is missing, as are email and flight_id: nothing would change", .missing)
    }
}

/// The event `booking.changed`: all fields of `booking.confirmed` with their current values, and what has changed.
public struct BookingChanged: Event {
    /// Why a confirmed booking has changed. Later reasons get no case: see ``BookingChanged/rawReason``.
    public enum Reason: String, Codable, Sendable, CaseIterable {
        /// By `booking.change`.
        case requested
        /// Its flight has another departure.
        case flightRescheduled = "flight_rescheduled"
        /// Its flight was cancelled, and it has a seat on another one.
        case flightCancelled = "flight_cancelled"
    }

    /// What was there before; only what has changed.
    public struct Before: Codable, Sendable, Equatable {
        /// The passenger's name.
        public var passengerName: String?
        /// The address.
        public var email: String?
        /// The flight.
        public var flightID: String?
        /// The flight's departure.
        public var departsAt: Timestamp?
        /// The phone number. Only a booking's history has the value; the event only names the field.
        public var phone: String?
        /// The language of the mails.
        public var language: String?

        /// Nothing.
        public init() {}

        private enum CodingKeys: String, CodingKey {
            case passengerName = "passenger_name"
            case email
            case flightID = "flight_id"
            case departsAt = "departs_at"
            case phone, language
        }
    }

    /// The booking as it is now.
    public private(set) var booking: BookingOutcome
    /// When its flight departs; nil without a flight.
    public let departsAt: Timestamp?
    /// Grows with each change of a booking, from 1. Gaps are possible.
    public let change: Int
    /// The names of the fields that have changed.
    public let changed: [String]
    /// Why, as on the wire.
    public let rawReason: String
    /// ``rawReason`` as a case. An unknown reason reads as `requested`, the only case that says nothing about the
    /// flight.
    public var reason: Reason { Reason(rawValue: rawReason) ?? .requested }
    /// Their former values.
    public let before: Before

    /// A change of a booking.
    /// - Parameter booking: its booking.confirmed, with the present values.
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

    /// The event with the id that it has in that epoch: see ``BookingEvent``.
    package func inEpoch(_ epoch: Int?) -> BookingChanged {
        var event = self
        event.booking = booking.inEpoch(epoch)
        return event
    }

    /// `booking.changed`
    public var event: String { booking.event }
    /// Of the request and the number of the change.
    public var eventID: String { booking.eventID }
    /// When it was changed.
    public var occurredAt: Timestamp { booking.occurredAt }
    /// Whether its numbers are within their bounds.
    public var isInRange: Bool { booking.isInRange && change > 0 }

    private enum CodingKeys: String, CodingKey {
        case departsAt = "departs_at"
        case change, changed, reason, before
    }

    /// Reads the booking's fields and its own from one object.
    public init(from decoder: any Decoder) throws {
        booking = try BookingOutcome(from: decoder)
        let container = try decoder.container(keyedBy: CodingKeys.self)
        departsAt = try container.decodeIfPresent(Timestamp.self, forKey: .departsAt)
        change = try container.decode(Int.self, forKey: .change)
        changed = try container.decode([String].self, forKey: .changed)
        rawReason = try container.decode(String.self, forKey: .reason)
        before = try container.decodeIfPresent(Before.self, forKey: .before) ?? Before()
    }

    /// Writes the booking's fields and its own into one object.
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
