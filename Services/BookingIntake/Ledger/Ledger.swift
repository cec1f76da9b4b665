import CarameloContract
import CarameloPostgres
import CarameloRuntime
import CarameloTime

/// Reads the ledger entries that a query selects. The ledger is not stored: each confirmed booking is a sale at
/// `settled_at`, and each cancelled booking is also a refund at `cancelled_at`. Neither time changes, and neither do
/// the amounts.
struct Ledger {
    private let query: SalesQuery
    private let period: Range<Timestamp>?
    private var travel: TravelPeriod?

    /// The maximum number of entries that are scanned for one page, because only a few of very many entries may match
    /// the filters.
    private static let maxScan = 10_000
    /// Approximately the number of entries that fit into a message.
    private static let maxPageSize = 200

    private init(_ query: SalesQuery, _ clock: LocalClock) {
        self.query = query
        period = query.days.map { clock.time(of: $0) }
    }

    /// Handles `query.sales`, `query.revenue` and `query.loads`.
    static func handlers(database: Database, clock: LocalClock) -> [Handler] {
        [
            Handler(\.querySales) { query in
                var filter = query.message
                if let publisher = query.publisher { filter.publisher = publisher }
                var ledger = Ledger(filter, clock)
                ledger.travel = try await TravelPeriod.read(filter.departureDays, clock: clock, in: database)
                return query.reply(try await ledger.page(in: database, for: query.publisher))
            },
            Loads.handler(database: database, clock: clock),
            Handler(\.queryRevenue) { query in
                let ledger = Ledger(query.message.ledger, clock)
                guard let by = query.message.by else { return query.reply(try await ledger.revenue(in: database)) }
                return query.reply(try await ledger.subtotals(by: by, after: query.message.after, in: database))
            },
        ]
    }

    /// The page after the query's cursor.
    /// - Parameter publisher: the publisher that sent the query; nil for an operator.
    private func page(in database: Database, for publisher: String?) async throws -> SalesList {
        // The entry at the scan's limit is returned even if it does not match the filters, because the next page begins
        // there.
        let rows = try await database.run(
            """
            SELECT e.*, \(milliseconds: "e.at") AS at_ms, f.*,
                CASE WHEN e.is_refund THEN e.cancelled_by ELSE \(.requestAuthor(of: "e")) END AS author
            FROM (
                SELECT * FROM (
                    SELECT *, \(matchesFilters) AS is_wanted,
                        row_number() OVER (ORDER BY at, number, is_refund ROWS UNBOUNDED PRECEDING) AS place
                    FROM \(entries(limit: "ORDER BY 1, 2 LIMIT \(constant: Self.maxScan)"))
                    ORDER BY at, number, is_refund LIMIT \(constant: Self.maxScan)) scanned
                WHERE is_wanted OR place = \(constant: Self.maxScan)
                ORDER BY at, number, is_refund LIMIT \(constant: Self.maxPageSize)) e
            LEFT JOIN LATERAL (
                SELECT origin, \(milliseconds: "departs_at") AS departs_ms,
                    (SELECT time_zone FROM destinations d WHERE d.destination = origin) AS origin_zone
                FROM flights WHERE flight_id = e.flight_id LIMIT 1) f ON true
            ORDER BY e.at, e.number, e.is_refund
            """)
        let matching = try rows.filter { try $0.bool("is_wanted") }.map { row in
            var entry = try LedgerEntry(row)
            entry.by = AuthorName.shown(try row.optionalString("author"), to: publisher)
            return entry
        }
        let page = Array(matching.prefix(Page.count(of: matching)))
        var end: LedgerEntry?
        if page.count < matching.count {
            end = page.last
        } else if let last = rows.last, try rows.count == Self.maxPageSize || last.int("place") == Self.maxScan {
            end = try LedgerEntry(last)
        }
        let next = end.map { LedgerCursor(at: $0.at, bookingNumber: $0.bookingNumber, kind: $0.kind).text }
        return SalesList(sales: page, currency: database.currency.code, next: next)
    }

    /// The table `entries`: the sales and refunds of the period that follow the cursor.
    /// - Parameter limit: a clause that is applied separately to the sales and to the refunds.
    func entries(limit: PostgresStatement = "") -> PostgresStatement {
        let cursor = query.after.flatMap { LedgerCursor($0) }
        func select(at time: PostgresStatement, kind: LedgerEntry.Kind, where exists: PostgresStatement)
            -> PostgresStatement
        {
            var condition = exists
            // Only one lower bound is used. With both the cursor and the period's start, the index scan might begin at
            // the period's start on every page.
            if let cursor, period.map({ cursor.at >= $0.lowerBound }) ?? true {
                // A booking's refund follows its sale, even in the same millisecond.
                let includesCursorBooking = kind == .refund && cursor.kind == .sale
                let number = cursor.bookingNumber - (includesCursorBooking ? 1 : 0)
                condition = "\(condition) AND (\(time), number) > (\(time: cursor.at), \(number)::bigint)"
            } else if let period {
                condition = "\(condition) AND \(time) >= \(time: period.lowerBound)"
            }
            if let period { condition = "\(condition) AND \(time) < \(time: period.upperBound)" }
            let isRefund: PostgresStatement = kind == .refund ? "true" : "false"
            return """
                (SELECT \(time) AS at, number, \(isRefund) AS is_refund, request_id, destination, base_fare, discount,
                    tax, pet_tax, total_price, publisher, group_id, flight_id, replaces, reason, replaced_by,
                    requested_by, cancelled_by, is_record
                FROM bookings WHERE \(condition) \(limit))
                """
        }
        let sales = select(at: "settled_at", kind: .sale, where: "total_price IS NOT NULL")
        let refunds = select(at: "cancelled_at", kind: .refund, where: "cancelled_at IS NOT NULL")
        return "(\(sales) UNION ALL \(refunds)) entries"
    }

    /// The query's filters. As in the report, a test destination counts only if the query names that destination.
    var matchesFilters: PostgresStatement {
        var filter: PostgresStatement =
            query.destination.map { "destination = \($0)" } ?? Listing.isNotForTests("destination")
        if let publisher = query.publisher { filter = "\(filter) AND publisher = \(publisher)" }
        if let travel {
            filter = "\(filter) AND flight_id IN (SELECT f.flight_id FROM flights f WHERE \(travel.includesFlight))"
        }
        return query.publisher == nil && travel == nil ? "(\(filter))" : "(\(filter)) IS TRUE"
    }
}

extension LedgerEntry {
    fileprivate init(_ row: PostgresRow) throws(PostgresError) {
        self.init(
            at: try row.time("at_ms"), kind: try row.bool("is_refund") ? .refund : .sale,
            bookingNumber: try row.int("number"), requestID: try row.string("request_id"),
            destination: try row.string("destination"),
            price: Price(
                baseFare: try row.int("base_fare"), discount: try row.int("discount"), tax: try row.int("tax"),
                petTax: try row.int("pet_tax")))
        publisher = try row.optionalString("publisher")
        groupID = try row.optionalString("group_id")
        flightID = try row.optionalString("flight_id")
        origin = try row.optionalString("origin")
        departsAt = try row.optionalTime("departs_ms")
        originTimeZone = try row.optionalString("origin_zone")
        switch kind {
        case .sale:
            replaces = try row.optionalString("replaces")
            recorded = try row.bool("is_record") ? true : nil
        case .refund:
            reason = try row.optionalString("reason").map(BookingOutcome.Reason.init(rawValue:))
            replacedBy = try row.optionalString("replaced_by")
        }
    }
}
