/// The query `query.bookings`: bookings by their number, in pages.
public struct BookingsQuery: TableMessage {
    /// Only those of this publisher; nil for all.
    public var publisher: String?
    /// Only bookings whose requests were stored on this day or later. It is set exactly when ``to`` is.
    public var from: Day?
    /// Only up to this day, which is included.
    public var to: Day?
    /// Only those that have this status now; nil for all.
    public var status: BookingLine.Status?
    /// ``BookingList/next`` of the page before; nil for the first page.
    public var after: String?

    /// A message without fields.
    public init() {}

    /// A message to send.
    public init(
        publisher: String? = nil, days: ClosedRange<Day>? = nil, status: BookingLine.Status? = nil, after: String? = nil
    ) {
        self.publisher = publisher
        from = days?.lowerBound
        to = days?.upperBound
        self.status = status
        self.after = after
    }

    /// The days asked for; nil for all.
    public var days: ClosedRange<Day>? { Day.range(from, to) }

    /// Its fields.
    public static let fields = [
        MessageField("publisher", \Self.publisher, Rules.publisher),
        MessageField(from: \Self.from, to: \.to),
        MessageField("status", \Self.status, .oneOf()),
        MessageField("after", \Self.after, Rules.numericCursor),
    ]
}

/// A booking in a list.
public struct BookingLine: Codable, Sendable, Equatable {
    /// What became of the request so far.
    public enum Status: String, Codable, Sendable, CaseIterable { case pending, confirmed, rejected, cancelled }

    /// The request.
    public let requestID: String
    /// Its status now.
    public let status: Status
    /// In minor units; absent unless it was confirmed.
    public let totalPrice: Int?
    /// Since when it has this status.
    public let occurredAt: Timestamp
    /// The number of its latest `booking.changed`; absent if it has not changed.
    public var change: Int?

    /// A booking as it is now.
    public init(requestID: String, status: Status, totalPrice: Int?, occurredAt: Timestamp) {
        self.requestID = requestID
        self.status = status
        self.totalPrice = totalPrice
        self.occurredAt = occurredAt
    }

    private enum CodingKeys: String, CodingKey {
        case requestID = "request_id"
        case status
        case totalPrice = "total_price"
        case occurredAt = "occurred_at"
        case change
    }
}

/// The reply to `query.bookings`.
public struct BookingList: Codable, Sendable, Equatable {
    /// By booking number; a page may be empty although further ones follow.
    public let bookings: [BookingLine]
    /// Asks for the next page, as `after`; absent on the last page.
    public let next: String?

    /// A page.
    public init(bookings: [BookingLine], next: String?) {
        self.bookings = bookings
        self.next = next
    }
}

/// The query `query.flights`: flights by their departure, in pages.
public struct FlightsQuery: TableMessage {
    /// Only those to this destination, in NFC; nil for all.
    public var destination: String?
    /// Only flights from this origin, in NFC; nil for all.
    public var origin: String?
    /// Only flights that are on sale and have at least this many free seats.
    public var seats: Int?
    /// Only flights that depart on this day or later. It is set exactly when ``to`` is.
    public var from: Day?
    /// Only up to this day, which is included.
    public var to: Day?
    /// ``FlightList/next`` of the page before; nil for the first page.
    public var after: String?

    /// A message without fields.
    public init() {}

    /// A message to send.
    public init(destination: String? = nil, days: ClosedRange<Day>? = nil, after: String? = nil) {
        self.destination = destination
        from = days?.lowerBound
        to = days?.upperBound
        self.after = after
    }

    /// The days asked for; nil for all.
    public var days: ClosedRange<Day>? { Day.range(from, to) }

    /// Its fields.
    public static let fields = [
        MessageField("destination", \Self.destination, Rules.destination),
        MessageField(from: \Self.from, to: \.to),
        MessageField("after", \Self.after, FlightCursor.rule),
        MessageField("origin", \Self.origin, Rules.destination),
        MessageField("seats", \Self.seats, Rules.seats),
    ]
}

/// The reply to `query.flights`.
public struct FlightList: Codable, Sendable, Equatable {
    /// By departure, then by id.
    public let flights: [Flight]
    /// Asks for the next page, as `after`; absent on the last page.
    public let next: String?

    /// A page.
    public init(flights: [Flight], next: String?) {
        self.flights = flights
        self.next = next
    }
}

/// The query `query.destinations`. Without `after` the reply has all of them, however long it is.
public struct DestinationsQuery: TableMessage {
    /// ``DestinationList/next`` of the page before, empty for the first page; nil for all destinations at once.
    public var after: String?

    /// A message without fields.
    public init() {}

    /// A message to send.
    public init(after: String? = nil) { self.after = after }

    /// Its fields.
    public static let fields = [MessageField("after", \Self.after, Rules.textCursor)]
}

/// The reply to `query.destinations`.
public struct DestinationList: Codable, Sendable, Equatable {
    /// By name.
    public let destinations: [Destination]
    /// Asks for the next page, as `after`; absent on the last page, and where all were asked for at once.
    public let next: String?
    /// The installation's currency. Releases up to 0.5 send neither this field nor the next.
    public var currency: String?
    /// The installation's `REPORT_TIME_ZONE`, which also applies to places without a time zone.
    public var timeZone: String?

    /// A page, or all of them.
    public init(destinations: [Destination], next: String? = nil) {
        self.destinations = destinations
        self.next = next
    }

    private enum CodingKeys: String, CodingKey {
        case destinations, next, currency
        case timeZone = "time_zone"
    }
}

/// The pages of lists, which fit a message.
public enum Page {
    /// How many bytes of lines a page has. The rest of the message has some 16 KiB.
    public static let size = 48 << 10

    /// How many lines fit a page, at least one.
    public static func count<Line: Encodable>(of lines: some Sequence<Line>, size limit: Int = size) -> Int {
        var count = 0
        var size = 0
        for line in lines {
            size += JSON.encode(line).count + 1
            if size > limit, count > 0 { break }
            count += 1
        }
        return count
    }

    /// Encodes a reply with as many lines as fit a page. If all fit, each line is encoded only once.
    /// - Parameter reply: makes the reply from the first lines.
    package static func encode<Line: Encodable>(_ lines: [Line], as reply: ([Line]) -> some Encodable) -> [UInt8] {
        let whole = JSON.encode(reply(lines))
        return whole.count <= size ? whole : JSON.encode(reply(Array(lines.prefix(count(of: lines)))))
    }
}
