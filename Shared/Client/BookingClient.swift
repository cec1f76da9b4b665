import CarameloAMQP
import CarameloContract
import FoundationEssentials
import Synchronization

/// An upstream system's connection to the broker. It publishes messages with confirms, and sends queries.
///
/// It reconnects by itself, and republishes unconfirmed messages with the same ids. The caller sets the timeout of each
/// wait. Any number of tasks may use a client at a time.
///
/// Commands and queries carry the login as `user_id`. With a publisher's login they cover only that publisher's
/// bookings; see ``publisher()``.
public final class BookingClient: Sendable {
    private typealias Observer = @Sendable (ConnectionEvent) -> Void

    /// RabbitMQ's direct reply-to: replies arrive on the channel that sent the query.
    private static let replyTo = "amq.rabbitmq.reply-to"

    let addresses: [AMQPAddress]
    let name: String
    let sender: Sender
    let connection: BrokerConnection<PublishingRole>
    private let pendingQueries = PendingQueries()
    /// The reason for a time-out.
    private let connectionProblem = ConnectionProblem()

    /// A client that is not connected yet.
    /// - Parameters:
    ///   - addresses: the nodes of one cluster; at least one.
    ///   - name: the name on the broker's management page. It is also the `app_id` of the client's messages.
    public convenience init(addresses: [AMQPAddress], name: String) {
        self.init(addresses: addresses, name: name, isService: false) { role, observer in
            BrokerConnection(name, to: addresses, role: role, maxBackoff: .seconds(2), report: observer)
        }
    }

    /// A client of one of our services, which opens, monitors and closes the connection.
    package convenience init(_ name: String, of service: some ConnectionFactory) {
        self.init(addresses: service.brokerAddresses, name: name, isService: true) { role, observer in
            service.connection(name, role, observer: observer)
        }
    }

    /// - Parameter isService: whether the client belongs to one of our services, whose login is never a publisher's.
    private init(
        addresses: [AMQPAddress], name: String, isService: Bool,
        makeConnection: (sending PublishingRole, @escaping Observer) -> BrokerConnection<PublishingRole>
    ) {
        self.addresses = addresses
        self.name = name
        sender = Sender(login: addresses.first?.user ?? "", name: name, isService: isService)
        let role = PublishingRole { connection throws(AMQPError) in
            // Consume first: the broker refuses a query whose sender does not consume replies yet.
            try connection.consume(Self.replyTo, prefetch: 0, channel: PublishingRole.channel, noAck: true)
        } deliver: { [pendingQueries] message in
            pendingQueries.receive(message)
        }
        connection = makeConnection(role) { [pendingQueries, connectionProblem] event in
            connectionProblem.record(event)
            // Answers to a lost connection never arrive.
            if case .lost = event { pendingQueries.resendAll() }
        }
    }

    deinit { Task { [connection] in await connection.stop() } }

    /// Connects to the first node that accepts the login. Other methods connect by themselves if needed.
    /// - Throws: ``ClientError/refused(_:)`` at once when the last node refuses; after `timeout`
    ///   ``ClientError/unreachable(_:)``.
    public func connect(timeout: Duration = .seconds(10)) async throws(ClientError) {
        let promise = Promise<Void>()
        Task { [connection] in
            repeat {
                do throws(AMQPError) {
                    try await connection.connect()
                    promise.finish(.success(()))
                } catch {
                    let error = ClientError(error)
                    // The broker may be starting, or the network may need a moment to let a new program through.
                    if case .unreachable = error, await !connection.isStopping { continue }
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

    /// Publishes messages (persistent, mandatory) and returns when the broker has confirmed each.
    ///
    /// Refused or unconfirmed messages are republished with the same ids until `timeout`. After an error some may have
    /// arrived. It is safe to publish all of them again with the same ids.
    /// - Throws: ``ClientError/nobodyServes(_:)`` at once if no queue takes one of them. After `timeout`, the reason.
    public func publish(_ messages: [ClientMessage], timeout: Duration) async throws(ClientError) {
        for message in messages { if let problem = message.problem { throw .unsendable(problem) } }
        let promise = Promise<Void>()
        let sending = Task { promise.finish(await send(messages, for: promise)) }
        defer { sending.cancel() }
        try await promise.value(within: timeout) { [connectionProblem] in
            connectionProblem.error ?? .noAnswer("confirmation by the broker", within: timeout)
        }
    }

    /// Publishes one message; see ``publish(_:timeout:)``.
    public func publish(_ message: ClientMessage, timeout: Duration) async throws(ClientError) {
        try await publish([message], timeout: timeout)
    }

    /// Sends a query or a command and waits for its reply. The message is resent until a reply comes.
    /// - Parameters:
    ///   - routingKey: its key on the exchange `bookings`.
    ///   - body: a JSON object.
    ///   - id: the message id, by which commands are deduplicated; by default a new one.
    ///   - timeout: how long to wait for the reply.
    ///   - takes: whether a reply is the awaited one; by default the first is.
    /// - Returns: the reply's body.
    /// - Throws: ``ClientError/nobodyServes(_:)`` at once if no queue takes it. After `timeout`, the reason.
    public func ask(
        _ routingKey: String, _ body: [UInt8], id: String? = nil, timeout: Duration,
        takes: @escaping @Sendable ([UInt8]) -> Bool = { _ in true }
    ) async throws(ClientError) -> [UInt8] {
        let correlationID = UUID().uuidString.lowercased()
        let message = ClientMessage(routingKey, body, messageID: id ?? correlationID, correlationID: correlationID)
        return try await reply(to: PendingQuery(message, isAwaited: takes), timeout: timeout)
    }

    /// Sends a query or a command, and decodes the reply; see ``ask(_:_:id:timeout:takes:)``.
    /// - Throws: as ``ask(_:_:id:timeout:takes:)``, and ``ClientError/unreadable(_:)``.
    public func ask<Value: Decodable & Sendable>(
        _ routingKey: String, _ question: some Encodable, as type: Value.Type, id: String? = nil, timeout: Duration
    ) async throws(ClientError) -> Answer<Value> {
        let body = try await ask(routingKey, JSON.encode(question), id: id, timeout: timeout)
        do {
            return try JSON.decode(Answer<Value>.self, from: body, limit: .max)
        } catch {
            throw .unreadable("\(error)")
        }
    }

    func reply(to pending: PendingQuery, timeout: Duration) async throws(ClientError) -> [UInt8] {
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
            while (try? await Task.sleep(for: delay)) != nil {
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
