/// The query `query.revenue`, from stats and `bookings` to booking-intake: the sums of the ledger.
package struct RevenueQuery: TableMessage {
    package enum Grouping: String, Codable, CaseIterable, Sendable { case route, publisher }

    /// Selects all lines of this grouping, in pages. Without it, the reply has the routes with the highest revenue.
    package var by: Grouping?
    package var after: String?
    package var from: Day?
    package var to: Day?
    package var publisher: String?
    package var destination: String?

    package init() {}

    /// The query for the ledger entries that are summed.
    package var ledger: SalesQuery {
        var query = SalesQuery(days: Day.range(from, to))
        query.publisher = publisher
        query.destination = destination
        return query
    }

    package static let fields = [
        MessageField(from: \Self.from, to: \.to, "Only the sales and refunds of this day or later."),
        MessageField(
            "publisher", \Self.publisher, Rules.publisher,
            "Only the bookings of this publisher. A publisher's name in the routing key overrides it."),
        MessageField("destination", \Self.destination, Rules.destination, "Only the bookings to this destination."),
        MessageField("by", \Self.by, .oneOf(), "Selects all lines of this grouping, in pages."),
        MessageField("after", \Self.after, Rules.textCursor),
    ]
}

/// The sales and refunds of one route. The amounts are not negative.
package struct RouteRevenue: Codable, Sendable, Equatable {
    /// Nil for the bookings without a flight, and for the flights without an origin.
    package let origin: String?
    package let destination: String
    package let sales: Int
    package let refunds: Int
    package let sold: Int
    package let refunded: Int
    /// The share of `refunds` that belongs to exchanges.
    package var exchanges: Int?
    /// The share of `refunded` that belongs to exchanges.
    package var exchanged: Int?

    package init(origin: String?, destination: String, sales: Int, refunds: Int, sold: Int, refunded: Int) {
        self.origin = origin
        self.destination = destination
        self.sales = sales
        self.refunds = refunds
        self.sold = sold
        self.refunded = refunded
    }
}

/// One line of the ledger's sums. The parts of the price are net of refunds.
package struct LedgerSubtotal: Codable, Sendable, Equatable {
    /// By publisher, the destination is empty.
    package let route: RouteRevenue
    package let publisher: String?
    package let fare: Int
    package let discount: Int
    package let tax: Int
    package let pets: Int

    package init(route: RouteRevenue, publisher: String?, fare: Int, discount: Int, tax: Int, pets: Int) {
        self.route = route
        self.publisher = publisher
        self.fare = fare
        self.discount = discount
        self.tax = tax
        self.pets = pets
    }
}

/// The reply to `query.revenue` with `by`.
package struct LedgerSubtotals: Codable, Sendable, Equatable {
    package let lines: [LedgerSubtotal]
    package let currency: String
    package let next: String?

    package init(lines: [LedgerSubtotal], currency: String, next: String?) {
        self.lines = lines
        self.currency = currency
        self.next = next
    }
}

/// The reply to `query.revenue` without `by`.
package struct RevenueList: Codable, Sendable, Equatable {
    /// The routes in descending order of `sold − refunded`, as many as fit into a message.
    package let routes: [RouteRevenue]
    /// The number of routes that did not fit.
    package let omitted: Int

    package init(routes: [RouteRevenue], omitted: Int) {
        self.routes = routes
        self.omitted = omitted
    }
}

extension Report {
    /// The total of the ledger: the sales minus the refunds of the period. Later cancellations change
    /// ``totalCollected``, but not this value. In a report without dates, both values are equal.
    package var revenue: Int {
        guard let sold, let refunded else { return totalCollected }
        return sold.amount - refunded.amount
    }
}
