/// The query `query.alike`, which finds the stored bookings that may be for the same passengers as some tickets.
/// `bookings` sends it before it books, so that nobody gets a second seat.
package struct AlikeQuery: Codable, Sendable, Equatable {
    package static let maxRows = 100
    static let maxIDsPerRow = 10

    /// A ticket that is about to be booked.
    package struct Row: Codable, Sendable, Equatable {
        package let ticket: Ticket
        /// The request ids under which the ticket may be stored.
        package let ids: [String]
        /// The number of equal tickets before this one. If too many bookings match, the reply skips those that the
        /// earlier tickets account for.
        package let rank: Int

        package init(_ ticket: Ticket, ids: [String], rank: Int = 0) {
            self.ticket = ticket
            self.ids = ids
            self.rank = rank
        }
    }

    package let rows: [Row]
    /// Limits the search to the bookings up to this number. Bookings are found by their ids regardless.
    package let lastBooking: Int?
    /// In a query without rows: ``AlikeAnswer/Progress/since`` of the previous reply.
    package let since: Timestamp?

    package init(_ rows: [Row], upTo lastBooking: Int? = nil) {
        self.rows = rows
        self.lastBooking = lastBooking
        since = nil
    }

    /// Creates a query for ``AlikeAnswer/progress``.
    package init(progressSince since: Timestamp?) {
        rows = []
        lastBooking = nil
        self.since = since
    }

    /// Parses and validates a message body.
    /// - Throws: ``CommandError`` for an unknown field, and ``Unreadable`` for an invalid value.
    package static func read(_ body: [UInt8]) throws -> AlikeQuery {
        var fields = try Fields.of(body, named: CodingKeys.allCases.map(\.rawValue))
        for row in fields["rows"]?.array?.compactMap(\.object) ?? [] {
            fields.report(Fields(row, named: ["ticket", "ids", "rank"]).unknown, in: "rows")
        }
        try fields.result(())
        return try decodeInRange(body)
    }

    private enum CodingKeys: String, CodingKey, CaseIterable {
        case rows, since
        case lastBooking = "last_booking"
    }
}

/// The reply to `query.alike`.
package struct AlikeAnswer: Codable, Sendable, Equatable {
    /// A stored request with any status.
    package struct Booking: Codable, Sendable, Equatable {
        package let requestID: String
        package let number: Int
        package let status: BookingLine.Status
        package let storedAt: Timestamp
        package let ticket: Ticket
        /// The ticket as it was requested; nil unless it has been changed since.
        package var original: Ticket?
        /// Of all values that the booking and its replacements have had, those that are closest to the row's ticket.
        /// Nil if they are the present values.
        package var closest: Ticket?
        /// The phone number and the language. Each is empty if the booking has none, and nil if it is unknown.
        package var phone: String?
        package var language: String?
        package var currency: String?
        package var reason: BookingOutcome.Reason?
        package var problems: [Problem]?

        package init(requestID: String, number: Int, status: BookingLine.Status, storedAt: Timestamp, ticket: Ticket) {
            self.requestID = requestID
            self.number = number
            self.status = status
            self.storedAt = storedAt
            self.ticket = ticket
        }

        /// Whether the booking is pending or confirmed, and so has a seat if it has a flight.
        package var isActive: Bool { status == .pending || status == .confirmed }

        private enum CodingKeys: String, CodingKey {
            case number, status, ticket, original, closest, phone, language, currency, reason, problems
            case requestID = "request_id"
            case storedAt = "stored_at"
        }
    }

    /// The bookings of one row.
    package struct Result: Codable, Sendable, Equatable {
        /// The bookings that have one of the row's ids.
        package var named: [Booking] = []
        /// The row's ids that belong to bookings which the sender may not see.
        package var foreign: [String] = []
        /// The bookings that the row's ticket resembles, without rejected requests, closest first. Nil if they were not
        /// searched, because an active booking in ``named`` equals the ticket.
        package var similar: [Booking]?
        /// The bookings that the ticket resembled before they were changed or moved, and those that its passenger has
        /// under its address on a flight that overlaps in time. Searched together with ``similar``.
        package var related: [Booking]?
        /// For each of these bookings that has been exchanged, its latest replacement, by the exchanged booking's id.
        package var replacements: [String: Booking]?
        /// The times of the ticket's flight. Set together with ``similar``, if the flight exists.
        package var leg: TripLeg?

        package init() {}
    }

    /// Tells whether the requests that were published before a certain time have been stored.
    package struct Progress: Codable, Sendable, Equatable {
        /// That time, by the database's clock.
        package let since: Timestamp
        package let isStored: Bool
        /// The highest booking number.
        package let lastBooking: Int

        package init(since: Timestamp, isStored: Bool, lastBooking: Int) {
            self.since = since
            self.isStored = isStored
            self.lastBooking = lastBooking
        }

        private enum CodingKeys: String, CodingKey {
            case since
            case isStored = "is_stored"
            case lastBooking = "last_booking"
        }
    }

    /// The results of the first rows, as many as fit into the reply.
    package let results: [Result]
    /// Set only in the reply to a query without rows.
    package let progress: Progress?

    package init(_ results: [Result], progress: Progress? = nil) {
        self.results = results
        self.progress = progress
    }
}
