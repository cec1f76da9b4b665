import CarameloAMQP

/// The broker operations that a service's background work can use. Tests implement it with an in-memory broker.
package protocol BackgroundBroker: Sendable {
    /// Publishes messages and returns when the broker has confirmed them. There is no timeout.
    /// - Throws: `CancellationError` if the service stops first.
    func publish(_ messages: [OutgoingMessage]) async throws(CancellationError)
    /// The number of messages ready in one of our queues; `nil` if it is unknown.
    func waiting(in queue: String) async -> Int?
    /// Whether the broker reports fewer than `limit` ready messages in one of our queues. Use this for flow control
    /// only: a queue without a leader seems to have room, but publishing to that queue waits for a leader.
    func hasRoom(in queue: String, limit: Int) async -> Bool
    /// Whether one of our queues is certainly empty: it has a consumer and no message is ready.
    func isIdle(_ queue: String) async -> Bool
}

/// Gives background jobs access to the connections and consumers of a running service.
package struct BrokerAccess: BackgroundBroker {
    let service: ServiceContext
    let publisher: Publisher
    let replier: Replier
    let consumers: [Consumer]
    let quarantine: Quarantine
    let watchdog = Watchdog()
    let inspector: Inspector
    /// A separate connection for calls that may block or close their connection.
    let auxiliary: BrokerConnection<InspectionRole>

    /// Creates the connections, without opening them.
    init(_ subscriptions: [Subscription], service: ServiceContext) {
        self.service = service
        publisher = Publisher("publish", service: service)
        consumers = subscriptions.enumerated().map { [publisher] index, subscription in
            Consumer(subscription, isFirst: index == 0, shared: publisher, service: service)
        }
        replier = Replier(service: service)
        quarantine = Quarantine(service: service)
        inspector = Inspector(service)
        auxiliary = service.connection("auxiliary", .auxiliary, InspectionRole(topology: service.topology))
    }

    package var health: Health { service.health }

    package func publish(_ messages: [OutgoingMessage]) async throws(CancellationError) {
        try await publisher.publish(messages)
        for message in messages { await message.afterConfirm?() }
    }

    /// Queues replies for sending. Like all replies, they are best effort.
    package func send(_ replies: [Reply]) { replier.send(replies) }

    package func waiting(in queue: String) async -> Int? {
        guard let counts = await inspector.queueCounts(of: queue), AMQPConnection.isFromLeader(counts) else {
            return nil
        }
        return counts.messages
    }

    package func hasRoom(in queue: String, limit: Int) async -> Bool {
        await inspector.queueCounts(of: queue).map { $0.messages < limit } ?? false
    }

    package func isIdle(_ queue: String) async -> Bool { await waiting(in: queue) == 0 }
}
