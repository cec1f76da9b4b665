import CarameloContract
import CarameloPostgres
import CarameloRuntime
import CarameloTime

/// Sums the ledger by date of travel. The statement begins with the period's flights and looks up their bookings, so
/// its duration does not depend on the size of the ledger, and flights without a sale count. It locks no rows.
struct Loads {
    let query: LoadsQuery
    let travel: TravelPeriod?
    let salePeriod: Range<Timestamp>?

    /// Approximately the number of lines that fit into a message.
    private static let maxPageSize = 150

    /// Handles `query.loads`.
    static func handler(database: Database, clock: LocalClock) -> Handler {
        Handler(\.queryLoads) { received in
            let query = received.message
            let travel = try await TravelPeriod.read(query.departureDays, clock: clock, in: database)
            let loads = Loads(query: query, travel: travel, salePeriod: query.saleDays.map { clock.time(of: $0) })
            return received.reply(try await loads.page(in: database))
        }
    }

    private func page(in database: Database) async throws -> LoadList {
        let rows = try await database.run(statement)
        let lines = try rows.prefix(Self.maxPageSize).map { try line($0) }
        let count = Page.count(of: lines)
        let listed = lines.prefix(count).filter { line in
            line.sums.route.sales + line.sums.route.refunds > 0 || (line.load?.flights ?? 0) > 0
        }
        return LoadList(
            lines: Array(listed), currency: database.currency.code,
            next: count < rows.count ? try rows[count - 1].string("place") : nil)
    }

    private func line(_ row: PostgresRow) throws(PostgresError) -> LoadList.Line {
        var line = LoadList.Line(sums: try LedgerSubtotal(row))
        if query.by == .flight {
            line.flightID = try row.string("flight_id")
            line.departsAt = try row.time("departs_ms")
            line.originTimeZone = try row.optionalString("origin_zone")
        }
        if query.hasLoads {
            line.load = try SeatLoad(
                flights: row.int("flights"), seats: row.int("seats"), sold: row.int("seats_sold"),
                fares: row.int("fares"))
        }
        return line
    }

    /// Selects the lines of a page, and one more. They are ordered by their `place`, which neither a sale nor a new
    /// departure time changes: a flight's id, or a hash of the route or publisher.
    var statement: PostgresStatement {
        let noFlight: PostgresStatement = "NULL::text AS flight_id, NULL::timestamptz AS departs_at"
        let subject: PostgresStatement =
            switch query.by {
            case .flight: "f.flight_id, f.departs_at, f.origin, f.destination"
            case .route: "\(noFlight), f.origin, f.destination"
            case .publisher: "\(noFlight), NULL::text AS origin, ''::text AS destination"
            }
        func sum(_ column: PostgresStatement) -> PostgresStatement {
            "coalesce(sum(e.\(column)), 0)::bigint AS \(column)"
        }
        func sumUnlessCancelled(_ value: PostgresStatement) -> PostgresStatement {
            "coalesce(sum(\(value)) FILTER (WHERE f.cancelled_at IS NULL), 0)::bigint"
        }
        let columns: [PostgresStatement] = [
            "sales", "refunds", "sold", "refunded", "exchanges", "exchanged", "base_fare", "discount", "tax", "pet_tax",
        ]
        return """
            SELECT *, \(milliseconds: "departs_at") AS departs_ms,
                (SELECT time_zone FROM destinations d WHERE d.destination = origin) AS origin_zone
            FROM (
                SELECT \(subject), e.publisher, \(PostgresStatement(list: columns.map(sum))),
                    \(sumUnlessCancelled("1")) AS flights, \(sumUnlessCancelled("f.seats")) AS seats,
                    \(sumUnlessCancelled("e.sales - e.refunds")) AS seats_sold,
                    \(sumUnlessCancelled("e.base_fare - e.discount")) AS fares
                FROM (\(flights)) f LEFT JOIN LATERAL (\(sumsOfFlight)) e ON true
                GROUP BY 1, 2, 3, 4, 5) sums,
                sha256(convert_to(ROW(origin, destination, publisher)::text, 'UTF8')) AS hash,
                coalesce(flight_id, encode(hash, 'hex')) AS place
            WHERE place > \(query.after ?? "") ORDER BY place LIMIT \(constant: Self.maxPageSize + 1)
            """
    }

    /// Selects the flights of the period; if each flight is a line, only those of the page.
    private var flights: PostgresStatement {
        let departure: PostgresStatement = travel?.includesFlight ?? "f.departs_at > '-infinity'"
        let destination: PostgresStatement =
            query.destination.map { "f.destination = \($0)" } ?? Listing.isNotForTests("f.destination")
        let all: PostgresStatement = "SELECT * FROM flights f WHERE \(departure) AND \(destination)"
        guard query.by == .flight else { return all }
        return """
            \(all) AND f.flight_id > \(query.after ?? "") ORDER BY f.flight_id LIMIT \(constant: Self.maxPageSize + 1)
            """
    }

    /// Sums the sales and refunds of a flight `f`: in one row, or in a row for each publisher. `sale` and `refund` are
    /// 1 if the ledger has that entry for the booking, and otherwise 0. The ids of flights have the collation "C", with
    /// which the comparison could not use the index of bookings.
    private var sumsOfFlight: PostgresStatement {
        func isInPeriod(_ time: PostgresStatement) -> PostgresStatement {
            guard let salePeriod else { return "\(time) IS NOT NULL" }
            return "\(time) >= \(time: salePeriod.lowerBound) AND \(time) < \(time: salePeriod.upperBound)"
        }
        func net(_ part: PostgresStatement) -> PostgresStatement { "sum((sale - refund) * \(part)) AS \(part)" }
        let parts: [PostgresStatement] = ["base_fare", "discount", "tax", "pet_tax"]
        let publisher: PostgresStatement = query.by == .publisher ? "publisher" : "NULL::text AS publisher"
        let isWanted: PostgresStatement = query.publisher.map { "publisher = \($0)" } ?? "true"
        return """
            SELECT \(publisher), sum(sale) AS sales, sum(refund) AS refunds,
                sum(sale * total_price) AS sold, sum(refund * total_price) AS refunded,
                sum(refund) FILTER (WHERE reason = 'exchanged') AS exchanges,
                sum(refund * total_price) FILTER (WHERE reason = 'exchanged') AS exchanged,
                \(PostgresStatement(list: parts.map(net)))
            FROM bookings b, LATERAL (
                SELECT ((total_price IS NOT NULL AND \(isInPeriod("settled_at"))) IS TRUE)::int AS sale,
                    ((\(isInPeriod("cancelled_at"))) IS TRUE)::int AS refund) entries
            WHERE b.flight_id = f.flight_id COLLATE "default" AND \(isWanted) GROUP BY 1
            """
    }
}
