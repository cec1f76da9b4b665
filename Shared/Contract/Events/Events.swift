/// A message that reports something that has happened. An event is published at least once, each time with the same id
/// and the same bytes, so listeners must deduplicate by ``eventID``.
package protocol Event: Codable, Sendable, Equatable {
    /// The event's name, such as `booking.confirmed`, which is also its routing key and its AMQP `type`.
    var event: String { get }
    /// The id by which listeners deduplicate the event. It is also the AMQP `message_id`.
    var eventID: String { get }
    /// The time at which the event happened, not the time at which it was published.
    var occurredAt: Timestamp { get }
    /// Whether the event's numbers are within their limits, so that sums of them cannot overflow.
    var isInRange: Bool { get }
}

extension JSON {
    /// Decodes the body of an event, and checks that its numbers are within their limits.
    /// - Throws: ``Unreadable`` if the body is not a JSON object, or if a field is missing, has the wrong type or is
    ///   out of range.
    package static func decode<T: Event>(_ type: T.Type, from body: [UInt8]) throws(Unreadable) -> T {
        let event = try decodeAny(type, from: body)
        guard event.isInRange else { throw Unreadable(.unexpectedFields, "a figure is out of range") }
        return event
    }
}

/// Builds the ids of events from the request id, so that an event that is published twice has the same id.
///
/// After a restore or a failover of the database, ids have an additional suffix. Compare the ids that events carry
/// instead of building the expected id.
package enum EventID {
    /// The kind of event. A request has at most one event of each kind.
    package enum Kind: String, Sendable, CaseIterable {
        case accepted, priced, confirmed, rejected, cancelled, candy, loyalty, customer, recorded
    }

    /// Returns the id `REQUEST_ID.KIND`, which has at most 74 ASCII characters.
    package static func of(_ requestID: String, _ kind: Kind) -> String { requestID + ("." + kind.rawValue) }

    /// Returns the id `REQUEST_ID.changed.NUMBER` of one of a booking's changes.
    package static func of(_ requestID: String, change: Int) -> String { "\(requestID).changed.\(change)" }
}

/// The event `candy.accounted`, which reports the candies that a child receives with a confirmed booking.
public struct CandyAccounted: Event {
    /// The event's name, `candy.accounted`.
    public private(set) var event = RoutingKey.candyAccounted
    /// The id by which listeners deduplicate the event. It is also the AMQP `message_id`.
    public package(set) var eventID: String
    /// The time of the booking's confirmation. Using that time gives a repeated event the same bytes.
    public let occurredAt: Timestamp
    /// The number that Caramelo has assigned to the booking. Numbers increase with each request, and may have gaps.
    public let bookingNumber: Int
    /// The request id, which identifies the booking in commands and queries.
    public let requestID: String
    /// The destination's name, normalised to Unicode NFC.
    public let destination: String
    /// The number of candies for the passenger.
    public let count: Int
    /// The cost of all these candies, in minor units.
    public let cost: Int
    /// The time of the booking's confirmation. Reports count the candies on that day.
    public let confirmedAt: Timestamp
    /// The ISO 4217 code of the amounts' currency.
    public package(set) var currency: String

    /// Creates the event in the default currency. Its id derives from the request id, and `cost` is in minor units.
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

    /// Whether the booking number is positive, and the count and the cost are within ``Contract/amounts``.
    public var isInRange: Bool {
        bookingNumber > 0 && Contract.amounts.contains(count) && Contract.amounts.contains(cost)
    }

    /// Decodes the event.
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

/// The event `loyalty.awarded`, which reports the loyalty points that a confirmed booking has earned.
public struct LoyaltyAwarded: Event {
    /// The event's name, `loyalty.awarded`.
    public private(set) var event = RoutingKey.loyaltyAwarded
    /// The id by which listeners deduplicate the event. It is also the AMQP `message_id`.
    public package(set) var eventID: String
    /// The time of the booking's confirmation.
    public let occurredAt: Timestamp
    /// The number that Caramelo has assigned to the booking. Numbers increase with each request, and may have gaps.
    public let bookingNumber: Int
    /// The request id, which identifies the booking in commands and queries.
    public let requestID: String
    /// The e-mail address that receives the points, trimmed and in its original letter case.
    public let email: String
    /// The number of points, including the bonus for a first booking.
    public let points: Int

    /// Creates the event. Its id derives from the request id.
    public init(requestID: String, bookingNumber: Int, occurredAt: Timestamp, email: String, points: Int) {
        eventID = EventID.of(requestID, .loyalty)
        self.occurredAt = occurredAt
        self.bookingNumber = bookingNumber
        self.requestID = requestID
        self.email = email
        self.points = points
    }

    /// Whether the points are within ``Contract/amounts``.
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

/// The event `customer.registered`, which reports the first confirmed booking of an e-mail address.
public struct CustomerRegistered: Event {
    /// The event's name, `customer.registered`.
    public private(set) var event = RoutingKey.customerRegistered
    /// The id by which listeners deduplicate the event. It is also the AMQP `message_id`.
    public package(set) var eventID: String
    /// The time at which the first booking was confirmed.
    public let occurredAt: Timestamp
    /// The new customer's e-mail address, trimmed and in its original letter case.
    public let email: String
    /// The name of the first booking's passenger, who need not be the customer.
    public let passengerName: String
    /// The request id of the first booking.
    public let requestID: String
    /// The number that Caramelo has assigned to the booking. Numbers increase with each request, and may have gaps.
    public let bookingNumber: Int
    /// The language of the first booking's mails, `es` or `en`; nil if the booking has none.
    public var language: String?

    /// Creates the event without a language. Its id derives from the request id.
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

    /// Always true, because the event has no amounts.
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
