import CarameloContract
import CarameloPostgres
import CarameloRuntime
import CarameloTime

/// Handles `query.flights`, which returns pages of flights ordered by departure. A batch of searches needs two round
/// trips to the database, and one statement for each combination of filters.
struct FlightSearch: Sendable {
    let database: Database
    /// Defines the time zone of the dates in a search, unless the origin has its own zone.
    let clock: LocalClock

    /// A query with its index in the batch, and with its dates converted to a time range.
    private struct Search {
        let index: Int
        let query: FlightsQuery
        let time: Range<Timestamp>?
        let after: FlightCursor?

        /// Which filters the search has.
        var filters: [Bool] {
            [query.origin != nil, query.destination != nil, time != nil, after != nil, query.seats != nil]
        }
    }

    func handle(_ batch: [Received<FlightsQuery>]) async throws -> [Disposition] {
        let queries = batch.map(\.message)
        var found = try await rows(for: queries)
        // Only a search that finds nothing can have another spelling of a place, so the others need no further work.
        let empty = queries.indices.filter { found[$0].isEmpty }
        let respelled = try await PlaceNames(database: database).respelled(empty.map { queries[$0] })
        let repeated = zip(empty, respelled).filter { queries[$0] != $1 }
        for (search, rows) in zip(repeated, try await rows(for: repeated.map(\.1))) { found[search.0] = rows }
        return try zip(batch, found).map { query, rows in query.reply(json: try Self.page(of: rows, for: query.message))
        }
    }

    private func rows(for queries: [FlightsQuery]) async throws -> [[PostgresRow]] {
        if queries.isEmpty { return [] }
        let origins = try await DestinationRows.find(
            queries.compactMap { $0.days == nil ? nil : $0.origin }, in: database)
        let searches = queries.enumerated().map { index, query in
            let clock = clock.forAirport(in: query.origin.flatMap { origins[$0]?.timeZone })
            return Search(
                index: index, query: query, time: query.days.map(clock.time),
                after: query.after.flatMap { FlightCursor($0) })
        }
        let statements = Dictionary(grouping: searches, by: \.filters).values.map(Self.statement)
        var found = [[PostgresRow]](repeating: [], count: queries.count)
        for row in try await database.run(together: statements).joined() { found[try row.int("place")].append(row) }
        return found
    }

    /// Selects a page of flights for each search, plus one flight that shows whether another page follows.
    /// - Parameter searches: must all have the same filters, so that the statement's plan can use the matching index.
    private static func statement(for searches: [Search]) -> PostgresStatement {
        let inputs = [
            InputColumn("place", "int", .ints(searches.map(\.index))),
            InputColumn("origin", "text", .texts(searches.map(\.query.origin))),
            InputColumn("destination", "text", .texts(searches.map(\.query.destination))),
            InputColumn("from_ms", "bigint", .times(searches.map(\.time?.lowerBound))),
            InputColumn("until_ms", "bigint", .times(searches.map(\.time?.upperBound))),
            InputColumn("after_ms", "bigint", .times(searches.map(\.after?.departsAt))),
            InputColumn("after_id", "text", .texts(searches.map(\.after?.flightID))),
            InputColumn("seats", "int", .ints(searches.map(\.query.seats))),
        ]
        let limit = Listing.maxPageSize + 1
        let flights = SeatedFlight.select(
            where: "\(filter(of: searches[0])) ORDER BY f.departs_at, f.flight_id LIMIT \(constant: limit)")
        return """
            SELECT r.place, found.* FROM \(inputs.allRows), LATERAL (\(flights)) found
            ORDER BY r.place, found.departs_ms, found.flight_id
            """
    }

    /// The condition for a flight `f` and a search `r`.
    private static func filter(of search: Search) -> PostgresStatement {
        var filter: PostgresStatement =
            search.query.destination == nil ? Listing.isNotForTests("f.destination") : "f.destination = r.destination"
        if search.query.origin != nil { filter = "\(filter) AND f.origin = r.origin" }
        if search.time != nil {
            filter = """
                \(filter) AND f.departs_at >= \(timeOf: "r.from_ms") AND f.departs_at < \(timeOf: "r.until_ms")
                """
        }
        if search.after != nil {
            filter = "\(filter) AND (f.departs_at, f.flight_id) > (\(timeOf: "r.after_ms"), r.after_id)"
        }
        if search.query.seats != nil {
            filter = """
                \(filter) AND f.departs_at > now() AND f.cancelled_at IS NULL AND (f.sale_ends_at <= now()) IS NOT TRUE
                    AND f.seats - f.seats_taken - \(SeatedFlight.heldSeats) >= r.seats
                    AND \(SeatedFlight.presentSteps) IS DISTINCT FROM ''
                """
        }
        return filter
    }

    private static func page(of rows: [PostgresRow], for query: FlightsQuery) throws -> [UInt8] {
        let party = max(1, query.seats ?? 1)
        let flights = try rows.prefix(Listing.maxPageSize).map { try SeatedFlight($0).reply(forSeats: party) }
        return Page.encode(flights) { page in
            FlightList(
                flights: page, next: page.count < rows.count ? page.last.map { FlightCursor(after: $0).text } : nil)
        }
    }
}
