import CarameloAMQP
import CarameloContract
import CarameloPostgres
import CarameloRuntime
import CarameloTime

/// Handles `query.destination` and `query.destinations`.
struct DestinationQueries: Sendable {
    let database: Database
    /// Defines the time zone that the list reports.
    let clock: LocalClock

    var handlers: [Handler] { [Handler(batches: \.queryDestination, lookUp), Handler(\.queryDestinations, list)] }

    private func lookUp(_ batch: [Received<DestinationQuery>]) async throws -> [Disposition] {
        let destinations = try await DestinationRows.find(batch.map(\.message.destination), in: database)
        return batch.map { $0.reply(ifFound: destinations[$0.message.destination]) }
    }

    private func list(_ query: Received<DestinationsQuery>) async throws -> Disposition {
        let includesTests = query.message.includesTests == true
        var list =
            if let after = query.message.after {
                try await destinationPage(after: after, includesTests: includesTests)
            } else {
                DestinationList(destinations: try await destinations(includesTests: includesTests))
            }
        list.currency = database.currency.code
        list.timeZone = clock.isChosen ? clock.name : nil
        return query.reply(list)
    }

    /// The destinations whose names follow `name`, sorted by name. Without a name and a limit, returns all of them.
    private func destinations(after name: String = "", limit: Int? = nil, includesTests: Bool) async throws
        -> [Destination]
    {
        let isListed: PostgresStatement = includesTests ? "true" : Listing.isNotForTests("destination")
        return try await DestinationRows.select(
            where: "destination > \(name) AND \(isListed) ORDER BY destination LIMIT \(limit)", in: database)
    }

    /// A page of destinations, by name.
    private func destinationPage(after name: String, includesTests: Bool) async throws -> DestinationList {
        let found = try await destinations(after: name, limit: Listing.maxPageSize + 1, includesTests: includesTests)
        let page = Array(found.prefix(Page.count(of: found.prefix(Listing.maxPageSize))))
        return DestinationList(destinations: page, next: page.count < found.count ? page.last?.destination : nil)
    }
}

/// Reads the table `destinations`.
enum DestinationRows {
    /// The registered destinations among `names`, by name.
    static func find(_ names: [String], in database: Database) async throws -> [String: Destination] {
        if names.isEmpty { return [:] }
        let found = try await select(where: "destination = ANY(\(names)::text[])", in: database)
        return Dictionary(found.map { ($0.destination, $0) }) { first, _ in first }
    }

    fileprivate static func select(where condition: PostgresStatement, in database: Database) async throws
        -> [Destination]
    {
        let rows = try await database.run(
            """
            SELECT destination, base_fare, tax, pet_tax, time_zone, \(.currency) AS currency FROM destinations
            WHERE \(condition)
            """)
        return try rows.map { row in
            var destination = Destination(
                destination: try row.string("destination"), baseFare: try row.int("base_fare"),
                tax: try row.int("tax"), petTax: try row.int("pet_tax"), currency: try row.string("currency"))
            destination.timeZone = try row.optionalString("time_zone")
            return destination
        }
    }
}
