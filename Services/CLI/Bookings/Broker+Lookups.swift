import CarameloClient
import CarameloContract
import CarameloLanguages

extension QueryClient {
    /// The flights that could be looked up, by id.
    func flights(_ ids: [String]) async -> [String: Flight] {
        var flights: [String: Flight] = [:]
        for id in Set(ids) { flights[id] = await read(FlightQuery(flightID: id)) }
        return flights
    }
}

extension Broker {
    /// The time for the queries that only add details to a command's output: a tenth of `--timeout`, which is 3 s by
    /// default, and at least 1 s.
    var lookupTimeout: Duration { max(timeout / 10, .seconds(1)) }

    /// A client for such queries, which never fail the command. Together they get ``lookupTimeout``.
    func lookups(on client: BookingClient) -> QueryClient {
        QueryClient(client, deadline: .now + lookupTimeout, scope: scope)
    }

    /// A client for queries that a command depends on. Together they get the whole timeout, which lets a service restart.
    func queries(on client: BookingClient) -> QueryClient {
        QueryClient(client, deadline: .now + timeout, scope: scope)
    }

    /// Connects, and runs queries that only add details.
    func lookUp<Value>(_ work: (QueryClient) async -> Value) async throws -> Value {
        try await withClient { client throws(ClientError) in await work(lookups(on: client)) }
    }
}

extension QueryFailure {
    /// The cause, as the end of a sentence.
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
