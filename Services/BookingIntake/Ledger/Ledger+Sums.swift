import CarameloContract
import CarameloPostgres

/// Sums the entries in the database, because reading them would take as long as an export.
extension Ledger {
    /// The routes with the highest revenue.
    func revenue(in database: Database) async throws -> RevenueList {
        let rows = try await database.run(
            """
            SELECT *, count(*) OVER () AS routes FROM \(sums(by: .route))
            ORDER BY sold - refunded DESC, destination, origin LIMIT \(constant: Listing.maxPageSize)
            """)
        let routes = try rows.map(RouteRevenue.init)
        let count = Page.count(of: routes)
        return RevenueList(routes: Array(routes.prefix(count)), omitted: (try rows.first?.int("routes") ?? 0) - count)
    }

    /// A page of all lines. They are ordered by a hash of their subject, which further sales do not change.
    func subtotals(by grouping: RevenueQuery.Grouping, after cursor: String?, in database: Database) async throws
        -> LedgerSubtotals
    {
        let rows = try await database.run(
            """
            SELECT * FROM \(sums(by: grouping)),
                encode(sha256(convert_to(ROW(origin, destination, publisher)::text, 'UTF8')), 'hex') AS place
            WHERE place > \(cursor ?? "") ORDER BY place LIMIT \(constant: Listing.maxPageSize + 1)
            """)
        let lines = try rows.prefix(Listing.maxPageSize).map { try LedgerSubtotal($0) }
        let count = Page.count(of: lines)
        return LedgerSubtotals(
            lines: Array(lines.prefix(count)), currency: database.currency.code,
            next: count < rows.count ? try rows[count - 1].string("place") : nil)
    }

    /// The table `sums`. The entries are summed by flight first, so that each flight's origin is looked up once.
    private func sums(by grouping: RevenueQuery.Grouping) -> PostgresStatement {
        let subject: PostgresStatement =
            grouping == .route
            ? "flight_id, destination, NULL::text AS publisher"
            : "NULL::text AS flight_id, ''::text AS destination, publisher"
        func sum(_ value: PostgresStatement, where condition: PostgresStatement) -> PostgresStatement {
            "coalesce(sum(\(value)) FILTER (WHERE \(condition)), 0)::bigint"
        }
        func net(_ part: PostgresStatement) -> PostgresStatement {
            "sum(CASE WHEN is_refund THEN -\(part) ELSE \(part) END)::bigint AS \(part)"
        }
        let parts: [PostgresStatement] = ["base_fare", "discount", "tax", "pet_tax"]
        let isExchange: PostgresStatement = "is_refund AND is_exchanged"
        return """
            (SELECT (SELECT origin FROM flights f WHERE f.flight_id = subtotals.flight_id), destination, publisher,
                \(sum("count", where: "NOT is_refund")) AS sales, \(sum("count", where: "is_refund")) AS refunds,
                \(sum("total", where: "NOT is_refund")) AS sold, \(sum("total", where: "is_refund")) AS refunded,
                \(sum("count", where: isExchange)) AS exchanges, \(sum("total", where: isExchange)) AS exchanged,
                \(PostgresStatement(list: parts.map(net)))
            FROM (
                SELECT \(subject), is_refund, reason = 'exchanged' AS is_exchanged, count(*), sum(total_price) AS total,
                    \(PostgresStatement(list: parts.map { "sum(\($0)) AS \($0)" }))
                FROM \(entries()) WHERE \(matchesFilters) GROUP BY 1, 2, 3, 4, 5) subtotals
            GROUP BY 1, 2, 3) sums
            """
    }
}

extension LedgerSubtotal {
    init(_ row: PostgresRow) throws(PostgresError) {
        try self.init(
            route: RouteRevenue(row), publisher: row.optionalString("publisher"), fare: row.int("base_fare"),
            discount: row.int("discount"), tax: row.int("tax"), pets: row.int("pet_tax"))
    }
}

extension RouteRevenue {
    fileprivate init(_ row: PostgresRow) throws(PostgresError) {
        try self.init(
            origin: row.optionalString("origin"), destination: row.string("destination"), sales: row.int("sales"),
            refunds: row.int("refunds"), sold: row.int("sold"), refunded: row.int("refunded"))
        exchanges = try row.int("exchanges")
        exchanged = try row.int("exchanged")
    }
}
