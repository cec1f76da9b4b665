/// The query `query.revenue`, from stats to booking-intake: the sums of the ledger for each route.
package struct RevenueQuery: TableMessage {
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
        MessageField(from: \Self.from, to: \.to),
        MessageField("publisher", \Self.publisher, Rules.publisher),
        MessageField("destination", \Self.destination, Rules.destination),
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
    /// The share of `refunds` that belongs to exchanges; nil in the replies of release 0.6.
    package var exchanges: Int?
    /// The share of `refunded` that belongs to exchanges; nil in the replies of release 0.6.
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

/// The reply to `query.revenue`.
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
