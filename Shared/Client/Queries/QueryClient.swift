import CarameloAMQP
import CarameloContract

/// Sends queries on behalf of a service or a command-line command. It applies a time limit, and reports every failure
/// as a ``QueryFailure``.
package struct QueryClient: Sendable {
    private enum Caller {
        case service(timeout: Duration)
        case command(deadline: ContinuousClock.Instant, scope: PublisherScope?)
    }

    package let connection: BookingClient
    private let caller: Caller
    private let breaker: CircuitBreaker?

    /// A client for a service, with its own connection.
    /// - Parameters:
    ///   - name: the name of the connection at the broker.
    ///   - timeout: applies to each query.
    package init(_ name: String, of service: some ConnectionFactory, timeout: Duration, breaker: CircuitBreaker? = nil)
    {
        connection = BookingClient(name, of: service)
        caller = .service(timeout: timeout)
        self.breaker = breaker
    }

    /// Creates a client for a command-line command, on the command's connection.
    /// - Parameters:
    ///   - deadline: applies to all queries together.
    ///   - scope: restricts the queries to one publisher's bookings.
    package init(_ connection: BookingClient, deadline: ContinuousClock.Instant, scope: PublisherScope?) {
        self.connection = connection
        caller = .command(deadline: deadline, scope: scope)
        breaker = nil
    }

    /// The result of a query; nil after any failure.
    package func read<Query: Answerable>(_ query: Query) async -> Query.Reply? { try? await ask(query).get() }

    /// - Parameter id: the message id, by which a command is deduplicated; by default a new id.
    package func ask<Query: Answerable>(_ query: Query, id: String? = nil) async -> Result<Query.Reply, QueryFailure> {
        await ask(Query.routingKey, query, as: Query.Reply.self, id: id)
    }

    /// - Parameter queue: the queue of an optional service. A command doesn't wait for a queue without a consumer.
    ///   Services skip this check, because their logins may not inspect the queue.
    package func ask<Reply: Decodable & Sendable>(
        _ key: String, _ query: some Encodable, as type: Reply.Type, id: String? = nil, servedFrom queue: String? = nil
    ) async -> Result<Reply, QueryFailure> {
        do throws(ClientError) {
            var sentKey = key
            if case .command(_, let scope) = caller {
                switch scope?.reach(of: key) {
                case .own(let own): sentKey = own
                case .everybody: return .failure(.outOfScope)
                case .catalog, nil: break
                }
                try await checkPermission(for: key)
                if let queue, try await !connection.isConsumed(queue, within: .zero) { return .failure(.notRunning) }
            }
            switch try await send(sentKey, JSON.encode(query), id: id, decode: Answer<Reply>.init(_:)) {
            case .answered(let reply): return .success(reply)
            case .failed(let reply): return .failure(.rejected(reply))
            }
        } catch {
            return .failure(.unanswered(error))
        }
    }

    /// Sends an encoded query with exactly this routing key, and passes the body of the reply to `decode`.
    package func send<Reply>(
        _ key: String, _ body: [UInt8], id: String? = nil, decode: ([UInt8]) throws(ClientError) -> Reply
    ) async throws(ClientError) -> Reply {
        let timeout =
            switch caller {
            case .service(let timeout): timeout
            case .command(let deadline, _): ContinuousClock.now.duration(to: deadline)
            }
        guard timeout > .zero else { throw .noAnswer("answer to \(key)", within: .zero) }
        try breaker?.check()
        do throws(ClientError) {
            let reply = try decode(await connection.ask(key, body, id: id, timeout: timeout))
            breaker?.recordReply()
            return reply
        } catch {
            if !Task.isCancelled { breaker?.recordFailure(error) }
            throw error
        }
    }

    /// Throws if the login is a publisher's or a clerk's, and may not send the query. Sending it would make the broker
    /// close the connection.
    private func checkPermission(for key: String) async throws(ClientError) {
        guard let senders = RouteTable.find(key)?.route.senders else { return }
        let isPermitted: Bool
        if try await connection.publisher() != nil {
            isPermitted = RoutingKey.hasPublisherForm(key) || senders.contains(.publisher)
        } else {
            isPermitted = senders.contains(.clerk) ? true : try await connection.maySend(key)
        }
        if !isPermitted { throw .refused("topic '\(key)' is refused for user '\(connection.sender.login)'") }
    }
}
