import CarameloAMQP
import CarameloContract
import FoundationEssentials
import Synchronization

/// A connection to Caramelo's broker, through which a program sends commands and queries, and receives events.
///
/// The client reconnects automatically, and republishes unconfirmed messages with the same ids. Any number of tasks may
/// use one client concurrently.
///
/// Commands and queries carry the login as their AMQP `user_id`. With a publisher's login, they cover only that
/// publisher's bookings; see ``publisher()``.
public final class BookingClient: Sendable {
    private typealias Observer = @Sendable (ConnectionEvent) -> Void

    /// RabbitMQ's direct reply-to: replies arrive on the channel that sent the query.
    private static let replyTo = "amq.rabbitmq.reply-to"

    let addresses: [AMQPAddress]
    let name: String
    let sender: Sender
    let connection: BrokerConnection<PublishingRole>
    private let pendingQueries = PendingQueries()
    /// The connection's current problem, which is reported as the cause if a call times out.
    private let connectionProblem = ConnectionProblem()

    /// Creates a client that connects when it is first used.
    /// - Parameters:
    ///   - addresses: the nodes of one cluster; at least one.
    ///   - name: your program's name, which the broker shows to operators. It is also the `app_id` of your messages.
    public convenience init(addresses: [AMQPAddress], name: String) {
        self.init(addresses: addresses, name: name, as: .program)
    }

    /// Creates a client for a person, whose login the ledger records with each sale.
    /// - Parameter publisher: the owner of the sales, whose terms also apply to quotes; nil for the program's name.
    package convenience init(addresses: [AMQPAddress], name: String, sellingFor publisher: String?) {
        self.init(addresses: addresses, name: publisher ?? name, as: .clerk(publisher.map(PublisherScope.init)))
    }

    private convenience init(addresses: [AMQPAddress], name: String, as user: Sender.Role) {
        self.init(addresses: addresses, name: name, as: user) { role, observer in
            BrokerConnection(name, to: addresses, role: role, maxBackoff: .seconds(2), report: observer)
        }
    }

    /// Creates a client for one of Caramelo's services. The service opens, monitors and closes the connection.
    package convenience init(_ name: String, of service: some ConnectionFactory) {
        self.init(addresses: service.brokerAddresses, name: name, as: .service) { role, observer in
            service.connection(name, role, observer: observer)
        }
    }

    private init(
        addresses: [AMQPAddress], name: String, as user: Sender.Role,
        makeConnection: (sending PublishingRole, @escaping Observer) -> BrokerConnection<PublishingRole>
    ) {
        self.addresses = addresses
        self.name = name
        sender = Sender(login: addresses.first?.user ?? "", name: name, role: user)
        let role = PublishingRole { connection throws(AMQPError) in
            // The broker refuses a message with direct reply-to unless its channel is already consuming the replies.
            try connection.consume(Self.replyTo, prefetch: 0, channel: PublishingRole.channel, noAck: true)
        } deliver: { [pendingQueries] message in
            pendingQueries.receive(message)
        }
        connection = makeConnection(role) { [pendingQueries, connectionProblem] event in
            connectionProblem.record(event)
            // The replies to the messages that were sent on a lost connection never arrive.
            if case .lost = event { pendingQueries.resendAll() }
        }
    }

    deinit { Task { [connection] in await connection.stop() } }

    /// Connects to the first node that accepts the login. The other methods connect automatically, so call this method
    /// only to detect a wrong URL or login early.
    /// - Throws: ``ClientError/refused(_:)`` immediately if the last node refuses the login, or
    ///   ``ClientError/unreachable(_:)`` after `timeout`.
    public func connect(timeout: Duration = .seconds(10)) async throws(ClientError) {
        try await connect(timeout: timeout, retries: true)
    }

    /// - Parameter retries: whether to keep trying until `timeout` after each node has failed once.
    package func connect(timeout: Duration, retries: Bool) async throws(ClientError) {
        let promise = Promise<Void>()
        Task { [connection] in
            repeat {
                do throws(AMQPError) {
                    try await connection.connect()
                    promise.finish(.success(()))
                } catch {
                    let error = ClientError(error)
                    // Keep trying: the broker may be starting, or the network may not admit a new program yet.
                    if retries, case .unreachable = error, await !connection.isStopping { continue }
                    promise.finish(.failure(error))
                }
            } while !promise.isFinished
        }
        try await promise.value(within: timeout) { [addresses, connectionProblem] in
            if let error = connectionProblem.error { return error }
            let nodes = addresses.map(\.authority).joined(separator: ", ")
            return .unreachable("no answer from \(nodes) within \(timeout.seconds) s")
        }
    }

    /// Closes the connection. Pending calls throw ``ClientError/closed``.
    public func close() async {
        await connection.stop()
        pendingQueries.failAll(.closed)
    }

    /// Publishes messages as persistent and mandatory, and returns when the broker has confirmed all of them. It does
    /// not wait for replies.
    ///
    /// Messages that the broker has not confirmed are republished with the same ids until `timeout`. After an error,
    /// some messages may have arrived; it is safe to publish all of them again with the same ids.
    /// - Throws: ``ClientError/nobodyServes(_:)`` immediately if no queue is bound for a message. After `timeout`, the
    ///   error that explains why the confirms have not arrived.
    public func publish(_ messages: [ClientMessage], timeout: Duration) async throws(ClientError) {
        for message in messages { if let problem = message.problem { throw .unsendable(problem) } }
        let promise = Promise<Void>()
        let sending = Task { promise.finish(await send(messages, for: promise)) }
        defer { sending.cancel() }
        try await promise.value(within: timeout) { [connectionProblem] in
            connectionProblem.error ?? .noAnswer("confirmation by the broker", within: timeout)
        }
    }

    /// Publishes one message, and returns when the broker has confirmed it. Retries and errors are the same as for an
    /// array of messages.
    public func publish(_ message: ClientMessage, timeout: Duration) async throws(ClientError) {
        try await publish([message], timeout: timeout)
    }

    /// Sends an encoded command or query, and waits for its reply. The client resends the message until a reply
    /// arrives.
    /// - Parameters:
    ///   - routingKey: the message's routing key on the exchange `bookings`.
    ///   - body: the message as a JSON object.
    ///   - id: the message id, by which commands are deduplicated; nil generates a new id.
    ///   - timeout: how long to wait for the reply.
    ///   - takes: returns whether a reply ends the wait. By default, the first reply does.
    /// - Returns: the body of the reply, which may be a refusal.
    /// - Throws: ``ClientError/nobodyServes(_:)`` immediately if no queue is bound for the message. After `timeout`,
    ///   the error that explains why no reply has arrived.
    public func ask(
        _ routingKey: String, _ body: [UInt8], id: String? = nil, timeout: Duration,
        takes: @escaping @Sendable ([UInt8]) -> Bool = { _ in true }
    ) async throws(ClientError) -> [UInt8] {
        try await reply(to: PendingQuery(Self.message(routingKey, body, id: id), isAwaited: takes), timeout: timeout)
    }

    /// Encodes and sends a command or query with an explicit routing key, and decodes the reply as `type`. Use it to
    /// choose the message id, or for a message that does not conform to ``Answerable``.
    /// - Throws: the errors of ``ask(_:_:id:timeout:takes:)``, and ``ClientError/unreadable(_:)``.
    public func ask<Value: Decodable & Sendable>(
        _ routingKey: String, _ question: some Encodable, as type: Value.Type, id: String? = nil, timeout: Duration
    ) async throws(ClientError) -> Answer<Value> {
        try await ask(routingKey, question, as: type, id: id, timeout: timeout, resends: true)
    }

    /// - Parameter resends: if false, the message is sent again only after the loss of the connection.
    package func ask<Value: Decodable & Sendable>(
        _ routingKey: String, _ question: some Encodable, as type: Value.Type, id: String? = nil, timeout: Duration,
        resends: Bool
    ) async throws(ClientError) -> Answer<Value> {
        let pending = PendingQuery(Self.message(routingKey, JSON.encode(question), id: id)) { _ in true }
        let body = try await reply(to: pending, timeout: timeout, resends: resends)
        do {
            return try JSON.decode(Answer<Value>.self, from: body, limit: .max)
        } catch {
            throw .unreadable("\(error)")
        }
    }

    private static func message(_ routingKey: String, _ body: [UInt8], id: String?) -> ClientMessage {
        let correlationID = UUID().uuidString.lowercased()
        return ClientMessage(routingKey, body, messageID: id ?? correlationID, correlationID: correlationID)
    }

    /// Sends a pending message, and by default resends it at doubling intervals until the awaited reply arrives.
    func reply(to pending: PendingQuery, timeout: Duration, resends: Bool = true) async throws(ClientError) -> [UInt8] {
        if let problem = pending.message.problem { throw .unsendable(problem) }
        pendingQueries.add(pending)
        let sending = Task {
            for await _ in pending.sendSignals {
                if case .failure(let error) = await send(
                    [pending.message], replyTo: Self.replyTo, for: pending.promise)
                {
                    pending.promise.finish(.failure(error))
                }
            }
        }
        let resendTimer = Task {
            // A language model may take 20 s to reply, and each resent copy of the query costs that much again.
            var delay = Duration.seconds(pending.message.routingKey == RoutingKey.queryAsk ? 25 : 2)
            while resends, (try? await Task.sleep(for: delay)) != nil {
                pending.resend()
                delay *= 2
            }
        }
        defer {
            sending.cancel()
            resendTimer.cancel()
            pendingQueries.remove(pending)
        }
        return try await pending.promise.value(within: timeout) { [connectionProblem] in
            connectionProblem.error ?? .noAnswer("answer to \(pending.message.routingKey)", within: timeout)
        }
    }
}
