/// The query `query.bookings`, which lists bookings in pages, sorted by booking number. The reply is a ``BookingList``.
public struct BookingsQuery: TableMessage {
    /// Selects the bookings of this publisher; nil selects all. A publisher name in the routing key overrides it.
    public var publisher: String?
    /// Selects the bookings that were requested on this day or later, in the installation's `REPORT_TIME_ZONE`. Set it
    /// together with ``to``, or leave both nil.
    public var from: Day?
    /// The last day of the range that begins with ``from``. This day is included.
    public var to: Day?
    /// Selects the bookings that currently have this status; nil selects all.
    public var status: BookingLine.Status?
    /// The cursor of the page to fetch: ``BookingList/next`` from the previous reply, or nil for the first page.
    public var after: String?

    /// Creates a query for the first page of all bookings.
    public init() {}

    /// Creates a query for a page of bookings. A filter that is nil selects all bookings.
    public init(
        publisher: String? = nil, days: ClosedRange<Day>? = nil, status: BookingLine.Status? = nil, after: String? = nil
    ) {
        self.publisher = publisher
        from = days?.lowerBound
        to = days?.upperBound
        self.status = status
        self.after = after
    }

    /// The days from ``from`` to ``to``; nil if either is nil, or if they are in the wrong order.
    public var days: ClosedRange<Day>? { Day.range(from, to) }

    package static let fields = [
        MessageField(
            "publisher", \Self.publisher, Rules.publisher,
            "Only the bookings of this publisher. A publisher's name in the routing key overrides it."),
        MessageField(from: \Self.from, to: \.to, "Only the bookings that were requested on this day or later."),
        MessageField("status", \Self.status, .oneOf(), "Only the bookings with this status."),
        MessageField("after", \Self.after, Rules.numericCursor),
    ]
}

/// The summary of a booking in a ``BookingList``. Use a ``BookingQuery`` for the details.
public struct BookingLine: Codable, Sendable, Equatable {
    /// The status of a booking, which is `pending` until the request is confirmed or rejected.
    public enum Status: String, Codable, Sendable, CaseIterable { case pending, confirmed, rejected, cancelled }

    /// The request id, which identifies the booking in commands and queries.
    public let requestID: String
    /// The booking's current status.
    public let status: Status
    /// The total price in minor units; nil unless the booking was confirmed.
    public let totalPrice: Int?
    /// The time at which the booking reached its current status.
    public let occurredAt: Timestamp
    /// The ``BookingChanged/change`` of the booking's latest change; nil if the booking has not changed.
    public var change: Int?

    /// Creates a line in which ``change`` is nil.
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

/// The reply to `query.bookings`: one page of bookings.
public struct BookingList: Codable, Sendable, Equatable {
    /// The bookings of this page, sorted by booking number. A page may be empty although further pages follow.
    public let bookings: [BookingLine]
    /// The cursor of the next page. Repeat the query with this value in `after`. Nil on the last page.
    public let next: String?

    /// Creates a page. Pass nil as `next` for the last page.
    public init(bookings: [BookingLine], next: String?) {
        self.bookings = bookings
        self.next = next
    }
}

/// The query `query.flights`, which searches for flights by route, dates and free seats. The reply is a ``FlightList``.
public struct FlightsQuery: TableMessage {
    /// Selects the flights to this destination; nil selects all destinations.
    public var destination: String?
    /// Selects the flights from this origin; nil selects all origins.
    public var origin: String?
    /// Selects the flights that are on sale and have at least this many free seats; nil applies neither condition.
    public var seats: Int?
    /// Selects the flights that depart on this day or later. Set it together with ``to``, or leave both nil.
    ///
    /// The days are in the time zone of ``origin``, or in the installation's `REPORT_TIME_ZONE` if the query has no
    /// origin with a zone.
    public var from: Day?
    /// The last day of the range that begins with ``from``. This day is included.
    public var to: Day?
    /// The cursor of the page to fetch: ``FlightList/next`` from the previous reply, or nil for the first page.
    public var after: String?

    /// Creates a query for the first page of all flights.
    public init() {}

    /// Creates a query for a page of flights. Set ``origin`` and ``seats`` afterwards to narrow the search.
    public init(destination: String? = nil, days: ClosedRange<Day>? = nil, after: String? = nil) {
        self.destination = destination
        from = days?.lowerBound
        to = days?.upperBound
        self.after = after
    }

    /// The days from ``from`` to ``to``; nil if either is nil, or if they are in the wrong order.
    public var days: ClosedRange<Day>? { Day.range(from, to) }

    package static let fields = [
        MessageField("destination", \Self.destination, Rules.destination, "Only flights to this destination."),
        MessageField(from: \Self.from, to: \.to, "Only flights that depart on this day or later."),
        MessageField("after", \Self.after, FlightCursor.rule),
        MessageField("origin", \Self.origin, Rules.destination, "Only flights from this origin."),
        MessageField(
            "seats", \Self.seats, Rules.seats, "Only flights that are on sale and have at least this many free seats."),
    ]
}

/// The reply to `query.flights`: one page of flights.
public struct FlightList: Codable, Sendable, Equatable {
    /// The flights of this page, sorted by departure time, and then by id.
    public let flights: [Flight]
    /// The cursor of the next page. Repeat the query with this value in `after`. Nil on the last page.
    public let next: String?

    /// Creates a page. Pass nil as `next` for the last page.
    public init(flights: [Flight], next: String?) {
        self.flights = flights
        self.next = next
    }
}

/// The query `query.destinations`, which lists the destinations with their fares and taxes. The reply is a
/// ``DestinationList``.
public struct DestinationsQuery: TableMessage {
    /// The cursor of the page to fetch: ``DestinationList/next`` from the previous reply, or an empty string for the
    /// first page. Nil requests all destinations in one reply, however large it is.
    public var after: String?
    /// Whether to include the destinations for tests, whose names begin with ``Contract/testPrefix``.
    public var includesTests: Bool?

    /// Creates a query for all destinations in one reply.
    public init() {}

    /// Creates a query for the page at this cursor. An empty string means the first page, and nil all destinations.
    public init(after: String? = nil) { self.after = after }

    /// Creates a query that includes the destinations for tests.
    package static func includingTests(after: String? = nil) -> Self {
        var query = Self(after: after)
        query.includesTests = true
        return query
    }

    package static let fields = [
        MessageField(
            "after", \Self.after, Rules.textCursor,
            """
            The value of `next` in the previous page; empty for the first page. Without this field, the reply is not \
            paginated, and may be larger than other messages.
            """),
        MessageField(
            "include_tests", \Self.includesTests, Rules.flag,
            "Also list the destinations for tests, whose names begin with `caramelo-test-`."),
    ]
}

/// The reply to `query.destinations`, with one page or all of the destinations.
public struct DestinationList: Codable, Sendable, Equatable {
    /// The destinations, sorted by name.
    public let destinations: [Destination]
    /// The cursor of the next page. Repeat the query with this value in `after`. Nil on the last page, and if the query
    /// asked for all destinations.
    public let next: String?
    /// The ISO 4217 code of the installation's currency.
    public var currency: String?
    /// The installation's `REPORT_TIME_ZONE`, which also applies to origins and destinations without a time zone. It is
    /// nil if an installation in another currency than `COP` has not chosen a zone.
    public var timeZone: String?

    /// Creates a reply without a currency and a time zone. Omit `next` for the last page.
    public init(destinations: [Destination], next: String? = nil) {
        self.destinations = destinations
        self.next = next
    }

    private enum CodingKeys: String, CodingKey {
        case destinations, next, currency
        case timeZone = "time_zone"
    }
}

/// Limits the pages of lists, so that each reply fits into a message.
package enum Page {
    /// The maximum size of a page's encoded lines, in bytes. It leaves 16 KiB for the rest of the reply.
    package static let size = 48 << 10

    /// Returns how many of the first lines fit into `limit` bytes of JSON. The first line counts even if it is larger.
    package static func count<Line: Encodable>(of lines: some Sequence<Line>, size limit: Int = size) -> Int {
        var count = 0
        var size = 0
        for line in lines {
            size += JSON.encode(line).count + 1
            if size > limit, count > 0 { break }
            count += 1
        }
        return count
    }

    /// Encodes a reply with as many lines as fit into a page. If all lines fit, each is encoded only once.
    /// - Parameter reply: builds the reply from a prefix of `lines`.
    package static func encode<Line: Encodable>(_ lines: [Line], as reply: ([Line]) -> some Encodable) -> [UInt8] {
        let whole = JSON.encode(reply(lines))
        return whole.count <= size ? whole : JSON.encode(reply(Array(lines.prefix(count(of: lines)))))
    }
}
