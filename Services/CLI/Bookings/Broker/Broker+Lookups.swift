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

    /// Sends a query on which a warning depends. Unlike `read`, it tells a failure from a negative reply.
    /// - Returns: nil if the services reply that nothing has that name.
    func find<Query: Answerable>(_ query: Query) async throws(QueryFailure) -> Query.Reply? {
        switch await ask(query) {
        case .success(let reply): return reply
        case .failure(let failure) where failure.code == .notFound || failure.code == .invalidRequest: return nil
        case .failure(let failure): throw failure
        }
    }
}

extension Broker {
    /// Returns a client whose queries share the full timeout, which is long enough for a service to restart. A shorter
    /// limit would let a slow reply change a command's checks and output.
    func queries(on client: BookingClient) -> QueryClient {
        QueryClient(client, deadline: .now + timeout, scope: scope)
    }

    /// Connects, and runs queries without which the command can continue.
    func lookUp<Value>(_ work: (QueryClient) async -> Value) async throws -> Value {
        try await withClient { client throws(ClientError) in await work(queries(on: client)) }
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
