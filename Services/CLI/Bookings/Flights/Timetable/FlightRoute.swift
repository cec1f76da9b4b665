import CarameloClient
import CarameloContract

/// An origin and a destination.
struct FlightRoute: Hashable {
    var origin: String?
    var destination: String?
}

extension FlightRoute {
    init(_ terms: SaleTerms) { self.init(origin: terms.origin, destination: terms.destination) }
}

/// Looks up the stored flights with which new flights are compared.
extension BookingClient {
    /// Returns the next flights of each route, up to a page. A route without upcoming flights gets past flights.
    func flights(on routes: Set<FlightRoute>, timeout: Duration) async throws(ClientError) -> [FlightRoute: [Flight]] {
        let today = Day(of: .now)
        var found: [FlightRoute: [Flight]] = [:]
        for days in [today...today.advanced(by: 100 * 365), nil] {
            let open = routes.filter { found[$0, default: []].isEmpty }
            for (route, flights) in try await search(open, days: days, timeout: timeout) {
                found[route] = flights.filter { FlightRoute($0.terms) == route && $0.status != .cancelled }
            }
        }
        return found
    }

    /// Returns the spelling that stored flights use for each route's origin, whatever its case and accents. The flights
    /// of the route itself count first. Among several stored spellings, the registered name is preferred.
    func storedOrigins(of routes: Set<FlightRoute>, registered: [String], timeout: Duration) async throws(ClientError)
        -> [FlightRoute: String]
    {
        let names = Dictionary(registered.map { ($0.folded, $0) }) { first, _ in first }
        var searches: [FlightRoute: [FlightRoute]] = [:]
        for route in routes {
            guard let origin = route.origin else { continue }
            let spellings = [registered.contains(origin) ? origin : names[origin.folded] ?? origin, origin]
            searches[route] =
                [route.destination, nil].flatMap { destination in
                    spellings.map { FlightRoute(origin: $0, destination: destination) }
                }.distinct
        }
        var origins: [FlightRoute: String] = [:]
        while !searches.isEmpty {
            // A search ignores case and accents if no flight has the exact name, so only its flights show the spelling.
            let found = try await search(Set(searches.values.map { $0[0] }), days: nil, timeout: timeout)
            for (route, remaining) in searches {
                origins[route] = found[remaining[0]]?.first?.origin
                searches[route] = origins[route] == nil && remaining.count > 1 ? Array(remaining.dropFirst()) : nil
            }
        }
        return origins
    }

    /// Returns the first page of a search for each route.
    private func search(_ routes: Set<FlightRoute>, days: ClosedRange<Day>?, timeout: Duration)
        async throws(ClientError) -> [FlightRoute: [Flight]]
    {
        let queries = routes.map { route in
            var query = FlightsQuery(destination: route.destination, days: days)
            query.origin = route.origin
            return query
        }
        var found: [FlightRoute: [Flight]] = [:]
        for (route, answer) in zip(routes, try await askAll(queries, timeout: timeout)) {
            switch answer {
            case .answered(let page): found[route] = page.flights
            // No flight has an invalid name.
            case .failed(let reply) where reply.code == .invalidRequest: break
            case .failed(let reply): throw .unreadable(reply.reason)
            }
        }
        return found
    }
}
