/// The query `query.loads`, from stats and `bookings` to booking-intake: the sums of the ledger for the flights of a
/// period of travel, with the loads of these flights. The reply is a ``LoadList``.
package struct LoadsQuery: TableMessage {
    package enum Grouping: String, Codable, CaseIterable, Sendable { case route, flight, publisher }

    package var by = Grouping.route
    package var departsFrom: Day?
    package var departsTo: Day?
    package var from: Day?
    package var to: Day?
    package var publisher: String?
    package var destination: String?
    package var after: String?

    package init() {}

    package init(by: Grouping, departing days: ClosedRange<Day>) {
        self.by = by
        departsFrom = days.lowerBound
        departsTo = days.upperBound
    }

    package var departureDays: ClosedRange<Day>? { Day.range(departsFrom, departsTo) }
    package var saleDays: ClosedRange<Day>? { Day.range(from, to) }

    /// Whether the lines have loads. A part of a flight's bookings says nothing about how full the flight is.
    package var hasLoads: Bool { by != .publisher && publisher == nil && from == nil }

    package static let fields = [
        MessageField("by", withDefault: \Self.by, .oneOf(), "What a line is; by default a route."),
        MessageField(
            prefix: "departs_", from: \Self.departsFrom, to: \.departsTo,
            "Only the flights that depart on this day or later, in the time zone of their origin."),
        MessageField(from: \Self.from, to: \.to, "Only the sales and refunds of this day or later, without loads."),
        MessageField(
            "publisher", \Self.publisher, Rules.publisher, "Only the bookings of this publisher, without loads."),
        MessageField("destination", \Self.destination, Rules.destination, "Only the flights to this destination."),
        MessageField("after", \Self.after, Rules.textCursor),
    ]
}

/// The seats that a set of flights offers and has sold. Cancelled flights do not count.
package struct SeatLoad: Codable, Sendable, Equatable {
    package let flights: Int
    package let seats: Int
    /// The number of confirmed bookings.
    package let sold: Int
    /// The fares of these bookings after discounts, without taxes and pet fees.
    package let fares: Int

    package init(flights: Int, seats: Int, sold: Int, fares: Int) {
        self.flights = flights
        self.seats = seats
        self.sold = sold
        self.fares = fares
    }
}

/// The reply to `query.loads`: one page of lines, in no particular order.
package struct LoadList: Codable, Sendable, Equatable {
    /// A route, a flight or a publisher.
    package struct Line: Codable, Sendable, Equatable {
        package let sums: LedgerSubtotal
        /// Nil unless the query ``LoadsQuery/hasLoads``.
        package var load: SeatLoad?
        /// This property and the next two are nil unless the line is a flight.
        package var flightID: String?
        package var departsAt: Timestamp?
        package var originTimeZone: String?

        package init(sums: LedgerSubtotal) { self.sums = sums }

        private enum CodingKeys: String, CodingKey {
            case sums, load
            case flightID = "flight_id"
            case departsAt = "departs_at"
            case originTimeZone = "origin_time_zone"
        }
    }

    package let lines: [Line]
    package let currency: String
    package let next: String?

    package init(lines: [Line], currency: String, next: String?) {
        self.lines = lines
        self.currency = currency
        self.next = next
    }
}
