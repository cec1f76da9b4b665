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
        let condition: PostgresStatement = "destination > \(name) AND \(isListed) ORDER BY destination LIMIT \(limit)"
        return try await database.run(DestinationRows.select(where: condition)).map(Destination.init)
    }

    /// A page of destinations, by name.
    private func destinationPage(after name: String, includesTests: Bool) async throws -> DestinationList {
        let found = try await destinations(after: name, limit: Listing.maxPageSize + 1, includesTests: includesTests)
        let page = Array(found.prefix(Page.count(of: found.prefix(Listing.maxPageSize))))
        return DestinationList(destinations: page, next: page.count < found.count ? page.last?.destination : nil)
    }
}
