/// An event. It is published at least once, each time with the same id and the same bytes.
public protocol Event: Codable, Sendable, Equatable {
    /// Its name, which is the routing key and the message's `type`.
    var event: String { get }
    /// The `message_id`; see ``EventID``.
    var eventID: String { get }
    /// When it happened, as stored at that time; never the time of publishing.
    var occurredAt: Timestamp { get }
    /// Whether its numbers are within their bounds, so that sums can't overflow.
    var isInRange: Bool { get }
}

extension JSON {
    /// Reads an event's body.
    /// - Throws: as ``decode(_:from:limit:)``, and for numbers that are out of range.
    public static func decode<T: Event>(_ type: T.Type, from body: [UInt8]) throws(Unreadable) -> T {
        let event = try decodeAny(type, from: body)
        guard event.isInRange else { throw Unreadable(.unexpectedFields, "a figure is out of range") }
        return event
    }
}

/// The ids of events. They derive from the request's id, so consumers can deduplicate an event that is published twice.
/// After a restore or a failover of the database they have one more part, so compare the ids that events carry.
public enum EventID {
    /// The kind of event. A request has at most one event of each kind.
    public enum Kind: String, Sendable, CaseIterable {
        case accepted, priced, confirmed, rejected, cancelled, candy, loyalty, customer, recorded
    }

    /// The request's id, a dot and the kind: at most 74 ASCII characters.
    public static func of(_ requestID: String, _ kind: Kind) -> String { requestID + ("." + kind.rawValue) }

    /// The id of a change of a confirmed booking, of which there may be several.
    public static func of(_ requestID: String, change: Int) -> String { "\(requestID).changed.\(change)" }
}

/// The event `candy.accounted`: the candies of a confirmed booking.
public struct CandyAccounted: Event {
    /// `candy.accounted`.
    public private(set) var event = RoutingKey.candyAccounted
    /// See ``EventID``.
    public package(set) var eventID: String
    /// When the booking was confirmed, so that accounting it again makes the same bytes.
    public let occurredAt: Timestamp
    /// Grows with every stored request.
    public let bookingNumber: Int
    /// The request.
    public let requestID: String
    /// In NFC.
    public let destination: String
    /// How many candies.
    public let count: Int
    /// What they cost, in minor units.
    public let cost: Int
    /// When the booking was confirmed: the statistics belong to that day.
    public let confirmedAt: Timestamp
    /// ISO 4217.
    public package(set) var currency: String

    /// The candies of a booking that was confirmed at `confirmedAt`.
    public init(
        requestID: String, bookingNumber: Int, destination: String, count: Int, cost: Int, confirmedAt: Timestamp
    ) {
        eventID = EventID.of(requestID, .candy)
        occurredAt = confirmedAt
        self.bookingNumber = bookingNumber
        self.requestID = requestID
        self.destination = destination
        self.count = count
        self.cost = cost
        self.confirmedAt = confirmedAt
        currency = Contract.currency
    }

    /// Whether the statistics are possible.
    public var isInRange: Bool {
        bookingNumber > 0 && Contract.amounts.contains(count) && Contract.amounts.contains(cost)
    }

    /// Reads its members by ``JSONMembers``.
    public init(from decoder: any Decoder) throws {
        let members = try JSONMembers(decoder, keyedBy: CodingKeys.self)
        event = try members[.event]
        eventID = try members[.eventID]
        occurredAt = try members[.occurredAt]
        bookingNumber = try members[.bookingNumber]
        requestID = try members[.requestID]
        destination = try members[.destination]
        count = try members[.count]
        cost = try members[.cost]
        confirmedAt = try members[.confirmedAt]
        currency = try members[.currency]
    }

    private enum CodingKeys: String, CodingKey {
        case event
        case eventID = "event_id"
        case occurredAt = "occurred_at"
        case bookingNumber = "booking_number"
        case requestID = "request_id"
        case destination
        case count
        case cost
        case confirmedAt = "confirmed_at"
        case currency
    }
}

/// The event `loyalty.awarded`: the points of a confirmed booking.
public struct LoyaltyAwarded: Event {
    /// `loyalty.awarded`.
    public private(set) var event = RoutingKey.loyaltyAwarded
    /// See ``EventID``.
    public package(set) var eventID: String
    /// When the booking was confirmed.
    public let occurredAt: Timestamp
    /// Grows with every stored request.
    public let bookingNumber: Int
    /// The request.
    public let requestID: String
    /// The address that gets them, trimmed.
    public let email: String
    /// How many, those of a first booking included.
    public let points: Int

    /// The points of a booking.
    public init(requestID: String, bookingNumber: Int, occurredAt: Timestamp, email: String, points: Int) {
        eventID = EventID.of(requestID, .loyalty)
        self.occurredAt = occurredAt
        self.bookingNumber = bookingNumber
        self.requestID = requestID
        self.email = email
        self.points = points
    }

    /// Whether the points are possible.
    public var isInRange: Bool { Contract.amounts.contains(points) }

    private enum CodingKeys: String, CodingKey {
        case event
        case eventID = "event_id"
        case occurredAt = "occurred_at"
        case bookingNumber = "booking_number"
        case requestID = "request_id"
        case email
        case points
    }
}

/// The event `customer.registered`: an e-mail address has its first confirmed booking.
public struct CustomerRegistered: Event {
    /// `customer.registered`.
    public private(set) var event = RoutingKey.customerRegistered
    /// See ``EventID``.
    public package(set) var eventID: String
    /// When the booking was confirmed.
    public let occurredAt: Timestamp
    /// The address, trimmed.
    public let email: String
    /// The passenger of that first booking.
    public let passengerName: String
    /// The request.
    public let requestID: String
    /// Grows with every stored request.
    public let bookingNumber: Int
    /// The `language` of that booking.
    public var language: String?

    /// The registration with a first booking.
    public init(
        requestID: String, bookingNumber: Int, occurredAt: Timestamp, email: String, passengerName: String
    ) {
        eventID = EventID.of(requestID, .customer)
        self.occurredAt = occurredAt
        self.email = email
        self.passengerName = passengerName
        self.requestID = requestID
        self.bookingNumber = bookingNumber
    }

    /// It has no numbers.
    public var isInRange: Bool { true }

    private enum CodingKeys: String, CodingKey {
        case event
        case eventID = "event_id"
        case occurredAt = "occurred_at"
        case email
        case passengerName = "passenger_name"
        case requestID = "request_id"
        case bookingNumber = "booking_number"
        case language
    }
}
