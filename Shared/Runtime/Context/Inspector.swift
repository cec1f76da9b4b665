import CarameloAMQP
import CarameloConnections
import CarameloContract
import CarameloLocking

/// The role of a connection that only inspects and declares the topology. It neither publishes nor consumes, so a
/// broker alarm does not block the connection.
struct InspectionRole: ConnectionRole {
    let topology: TopologyDeclaration
    var mustDeclare = false

    func open(on connection: inout AMQPConnection) throws(AMQPError) {
        try topology.prepare(&connection, declares: mustDeclare)
    }

    func receive(_: AMQPIncoming, on _: inout AMQPConnection) {}

    mutating func connectionClosed(_ error: AMQPError?) { mustDeclare = error?.isAboutTopology == true }
}

/// Inspects queues and the topology on a separate connection, so that a slow call delays no message.
final class Inspector: Sendable {
    let connection: BrokerConnection<InspectionRole>
    private let topology: TopologyDeclaration
    private let latest = Locked<[String: (counts: QueueCounts, at: ContinuousClock.Instant)]>([:])

    /// How long ``allQueueCounts(within:)`` reports cached counts while the broker is too slow to provide new counts.
    private static let maxAge = Duration.seconds(ServiceHealth.stallSeconds)

    init(_ service: ServiceContext) {
        topology = service.topology
        connection = service.connection("inspection", .auxiliary, InspectionRole(topology: topology))
    }

    /// The current counts of a queue; `nil` if they are unknown.
    @discardableResult
    func queueCounts(of queue: String) async -> QueueCounts? {
        let counts = await connection.perform { [topology] _, connection throws(AMQPError) in
            try topology.queueCounts(of: queue, on: &connection)
        }
        guard let counts = counts ?? nil else { return nil }
        latest.withLock { $0[queue] = (counts, .now) }
        return counts
    }

    /// The counts of all queues. The oldest cached counts are refreshed first, so that repeated calls cover all queues
    /// even if the broker is too slow for a single call to do so.
    func allQueueCounts(within timeout: Duration) async -> [ServiceHealth.Queue] {
        let queues = topology.topology.queues.map(\.name).filter { !Topology.isStorage($0) }
        let expiry = ContinuousClock.now - Self.maxAge
        let before = latest.withLock { $0 }
        // The health queues have a head start, because an outdated count of replicas would look like a lost replica.
        let healthQueues = Set(HealthReporter.allCases.map(QueueName.health))
        func rank(_ queue: String) -> ContinuousClock.Instant {
            (before[queue]?.at ?? expiry) - (healthQueues.contains(queue) ? Self.maxAge / 4 : .zero)
        }
        let order = queues.sorted { rank($0) < rank($1) }
        try? await withTimeout(timeout) {
            for queue in order where !Task.isCancelled { await self.queueCounts(of: queue) }
        }
        let known = latest.withLock { $0 }.filter { $0.value.at > expiry && topology.missing.queue($0.key) == nil }
        return queues.map {
            ServiceHealth.Queue($0, messages: known[$0]?.counts.messages, consumers: known[$0]?.counts.consumers)
        }
    }

    /// Whether the broker confirms that a queue outside the topology does not exist.
    func isMissing(_ queue: String) async -> Bool {
        let isMissing = await connection.perform { _, connection throws(AMQPError) -> Bool in
            let channel = TopologyDeclaration.channel
            do throws(AMQPError) {
                try connection.declareQueueWithoutCounts(queue, isPassive: true, arguments: [:], channel: channel)
                return false
            } catch {
                guard error.isAboutTopology else { throw error }
                try connection.reopenChannel(channel)
                return error.code == .server(404)
            }
        }
        return isMissing ?? false
    }

    /// Checks or redeclares a part of the topology.
    func refresh(_ part: TopologyDeclaration.Part) async {
        await connection.perform { [topology] _, connection throws(AMQPError) in
            try topology.refresh(part, on: &connection)
        }
    }

    /// A job that makes the connection move to the next broker node if its node is cut off from the cluster. RabbitMQ 4
    /// can keep such a node running, and the node's counts then hide waiting messages from ``ConsumerWatch``. The job
    /// tries a fetch, which succeeds only on a node that belongs to the cluster's majority.
    /// - Parameter queue: a queue that is usually empty, and whose order does not matter.
    func majorityJob(fetchingFrom queue: String) -> BackgroundJob {
        BackgroundJob("majority check", every: .seconds(15)) { [connection, topology] in
            await connection.perform { _, connection throws(AMQPError) in
                guard connection.majorVersion >= 4, topology.missing.queue(queue) == nil else { return }
                try connection.expectEmpty(queue, channel: TopologyDeclaration.channel)
            }
        }
    }
}
