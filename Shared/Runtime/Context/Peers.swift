import CarameloAMQP
import CarameloConnections
import CarameloContract
import CarameloLocking

/// The replies of a service's other replicas to a health query.
package struct PeerReplies: Sendable {
    package let replies: [ServiceHealth]
    /// Whether every consumer of the health queue has replied.
    package let isComplete: Bool

    package init(replies: [ServiceHealth], isComplete: Bool) {
        self.replies = replies
        self.isComplete = isComplete
    }
}

/// Sends health queries to the other replicas of this service.
///
/// The queries go through the default exchange, because a service's broker user may not publish their routing key.
package struct Peers: Sendable {
    let service: ServiceContext

    private static let replyTo = "amq.rabbitmq.reply-to"
    /// The broker distributes queries round-robin, so a replica is missed if somebody else sends queries at the same
    /// time. The queries are then repeated at this interval.
    private static let repeatInterval = Duration.milliseconds(300)
    private static let pollInterval = Duration.milliseconds(10)

    private var inspector: Inspector? { service.inspector.current.withLock { $0 } }
    private var reporter: HealthReporter? { HealthReporter(rawValue: service.name) }

    /// Returns when this replica is connected to the broker.
    package func waitForBroker() async throws {
        while await inspector?.connection.perform({ _, _ in true }) == nil {
            try await Task.sleep(for: Self.pollInterval * 5)
        }
    }

    /// The number of replicas that consume the health queue, usually including this replica; `nil` if it is unknown.
    package func count() async -> Int? {
        guard let reporter, let inspector else { return nil }
        let queue = QueueName.health(of: reporter)
        // The job that looks for missing queues begins only after the startup, which may be waiting for this count.
        if let part = service.topology.missing.queue(queue) { await inspector.refresh(part) }
        return await inspector.queueCounts(of: queue)?.consumers
    }

    /// Queries the other replicas. Each call opens a temporary connection, so do not call this method frequently.
    /// - Parameter isEnough: whether a reply makes further replies unnecessary.
    /// - Returns: `nil` if the broker has delivered no reply within `timeout`, not even this replica's own reply.
    package func ask(
        timeout: Duration = .seconds(3), until isEnough: (ServiceHealth) -> Bool = { _ in false }
    ) async -> PeerReplies? {
        guard let reporter, let count = await count() else { return nil }
        if count == 0 { return PeerReplies(replies: [], isComplete: true) }
        let received = Locked<[String: ServiceHealth]>([:])
        let connection = connection { health in received.withLock { $0[health.replica?.id ?? ""] = health } }
        let sending = Task {
            await connection.start()
            while true {
                _ = try await connection.publish((0..<count).map { _ in Self.query(to: reporter) })
                try await Task.sleep(for: Self.repeatInterval)
            }
        }
        defer {
            sending.cancel()
            Task { await connection.stop() }
        }
        let deadline = ContinuousClock.now + timeout
        var all: [String: ServiceHealth] = [:]
        var others: [ServiceHealth] { all.filter { $0.key != service.health.id }.map(\.value) }
        var isComplete = false
        while !isComplete, !others.contains(where: isEnough), .now < deadline {
            guard (try? await Task.sleep(for: Self.pollInterval)) != nil else { return nil }
            all = received.withLock { $0 }
            // A replica that has subscribed since the first count, such as this replica, can reply in another's place.
            if all.count >= count { isComplete = await all.count >= self.count() ?? 0 }
        }
        return all.isEmpty ? nil : PeerReplies(replies: others, isComplete: isComplete)
    }

    /// A connection without a ``ConnectionMonitor``, because its failure does not affect the replica's work.
    private func connection(receive: @escaping @Sendable (ServiceHealth) -> Void) -> BrokerConnection<PublishingRole> {
        let role = PublishingRole { connection throws(AMQPError) in
            _ = try connection.consume(Self.replyTo, prefetch: 0, channel: PublishingRole.channel, noAck: true)
        } deliver: { message in
            if let health = try? JSON.decode(ServiceHealth.self, from: message.body, limit: .max) { receive(health) }
        }
        return BrokerConnection("\(service.name) peers", to: service.settings.broker, role: role) { _ in }
    }

    private static func query(to reporter: HealthReporter) -> Publication {
        var query = HealthQuery()
        query.omitsQueues = true
        var message = AMQPMessage(
            json: JSON.encode(query), type: reporter.routingKey, id: MessageID.random(), time: Timestamp.now.unixSeconds
        )
        message.replyTo = replyTo
        message.appID = reporter.rawValue
        message.headers[FailureHeader.routingKey] = .text(reporter.routingKey)
        return Publication(message, to: "", routingKey: QueueName.health(of: reporter))
    }
}

extension ServiceContext {
    package var peers: Peers { Peers(service: self) }
}
