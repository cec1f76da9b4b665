import CarameloClient
import CarameloContract
import CarameloLanguages

extension QueryClient {
    /// Fetches flights by id. A flight whose query fails is missing from the result.
    func flights(_ ids: [String]) async -> [String: Flight] {
        var flights: [String: Flight] = [:]
        for id in Set(ids) { flights[id] = await read(FlightQuery(flightID: id)) }
        return flights
    }
}

extension Broker {
    /// The timeout for optional queries, which only add details to a command's output. It is a tenth of `--timeout` (3
    /// s by default), and at least 1 s.
    var lookupTimeout: Duration { max(timeout / 10, .seconds(1)) }

    /// Returns a client for optional queries, whose failure never fails the command. All its queries share one deadline
    /// of ``lookupTimeout``.
    func lookups(on client: BookingClient) -> QueryClient {
        QueryClient(client, deadline: .now + lookupTimeout, scope: scope)
    }

    /// Returns a client for queries that the command depends on. They share the full timeout, which is long enough for
    /// a service to restart.
    func queries(on client: BookingClient) -> QueryClient {
        QueryClient(client, deadline: .now + timeout, scope: scope)
    }

    /// Connects, and runs optional queries.
    func lookUp<Value>(_ work: (QueryClient) async -> Value) async throws -> Value {
        try await withClient { client throws(ClientError) in await work(lookups(on: client)) }
    }
}

extension QueryFailure {
    /// The cause of the failure, worded to follow a colon in a message.
    var explanation: String {
        switch self {
        case .rejected(let reply): reply.detail ?? reply.reason
        case .outOfScope: "it can't be limited to one publisher"
        case .notRunning: "its service is not running"
        case .unanswered(.refused): "this login may not query it"
        case .unanswered(.noAnswer): "the query timed out"
        case .unanswered(.nobodyServes): "the services are too old for this query"
        case .unanswered(let error): error.description
        }
    }
}
