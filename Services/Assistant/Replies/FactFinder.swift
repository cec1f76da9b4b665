import CarameloClient
import CarameloContract
import CarameloLocking

/// Collects the facts for an answer from the other services.
final class FactFinder: Sendable {
    private static let maxConcurrentQueries = 8

    private let client: QueryClient
    /// The cached list of destinations, and when it was fetched.
    private let cache = Locked<(fact: Fact, at: ContinuousClock.Instant)?>(nil)

    init(_ client: QueryClient) { self.client = client }

    /// Sends several queries, up to ``maxConcurrentQueries`` at a time.
    func ask(_ queries: [ServiceQuery]) async throws(ClientError) -> [Fact] {
        var facts: [Fact] = []
        while facts.count < queries.count {
            let batch = queries[facts.count...].prefix(Self.maxConcurrentQueries)
            let results = await withTaskGroup { group in
                for (index, query) in batch.enumerated() {
                    group.addTask { () async -> (Int, Result<Fact, ClientError>) in (index, await self.ask(query)) }
                }
                return await group.reduce(into: []) { $0.append($1) }
            }
            for (_, result) in results.sorted(by: { $0.0 < $1.0 }) { facts.append(try result.get()) }
        }
        return facts
    }

    private func ask(_ query: ServiceQuery) async -> Result<Fact, ClientError> {
        if case .destinations = query, let cachedDestinations { return .success(cachedDestinations) }
        let (key, body) = query.message
        do throws(ClientError) {
            let fact = try await client.send(key, body) { Fact(query: query, reply: $0) }
            if case .destinations = query { cache.withLock { $0 = (fact, .now) } }
            return .success(fact)
        } catch {
            // The default message recommends another login, which would not help the user.
            if case .refused(let reason) = error, reason.contains("'\(key)'") {
                return .failure(.refused("the assistant may not ask \(key). Import this version's definitions"))
            }
            return .failure(error)
        }
    }

    /// The destinations are cached for 30 s: nearly every question needs them, and they rarely change.
    private var cachedDestinations: Fact? {
        cache.withLock { cache in cache.flatMap { $0.at + .seconds(30) > .now ? $0.fact : nil } }
    }

    /// Finds the booking with this id or, failing that, with this booking number. If the booking was exchanged, the
    /// facts of the bookings that replaced it follow.
    /// - Parameter first: the reply to the query by id.
    func followBooking(_ id: String, from first: Fact) async throws(ClientError) -> [Fact] {
        var facts = [first]
        if first.isNotFound, let number = Int(id),
            let found = try await ask([.find(FindQuery(text: id))])[0].value(FindQuery.Reply.self)?.bookings.first(
                where: { $0.number == number })
        {
            facts = try await ask([.booking(BookingQuery(requestID: found.id))])
        }
        while facts.count < Request.maxQueries, let next = facts.last?.value(BookingStatus.self)?.outcome?.replacedBy {
            facts += try await ask([.booking(BookingQuery(requestID: next))])
        }
        return facts
    }

    /// Returns the fare to quote for each destination.
    /// - Parameter today: the date at the origin, if there is an origin.
    func fareBases(of price: Request.Price, today: Day) async throws(ClientError) -> [String: FareBasis] {
        let searches = price.places.map { place in
            var query = FlightsQuery(destination: place, days: today...Period.end)
            query.origin = price.origin
            return ServiceQuery.flights(query)
        }
        var bases: [String: FareBasis] = [:]
        for (place, fact) in zip(price.places, try await ask(searches)) {
            bases[place] = FareBasis(price, fact.value(FlightList.self))
        }
        return bases
    }

    /// The registered destinations, with the installation's currency; nil if the query is refused.
    func destinations() async throws(ClientError) -> DestinationList? {
        try await ask([.destinations]).first?.value(DestinationList.self)
    }
}
