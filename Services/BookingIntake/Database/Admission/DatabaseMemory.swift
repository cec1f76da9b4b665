import CarameloAMQP
import CarameloContract
import CarameloLocking
import CarameloRuntime

/// The installation's ``KnownDatabase``, which the broker stores in a stream.
///
/// All replicas read the records in the same order, so they agree without a leader: a replica appends a record with the
/// next version, and reads on to learn whether its record was the first with that version.
final class DatabaseMemory: Sendable {
    /// What this process has read from the stream.
    final class Reading: Sendable {
        let state = Locked<(known: KnownDatabase?, hasReachedEnd: Bool)>((nil, false))
    }

    private static let timeout = Duration.seconds(10)

    private let reading = Reading()
    private let connection: BrokerConnection<DatabaseMemoryRole>

    init(_ service: ServiceContext) {
        let role = DatabaseMemoryRole(topology: service.topology, reading: reading)
        connection = service.connection("database record", role) { _ in }
    }

    /// The latest record that this process has read. It follows the stream, and stays valid while the broker is away.
    var latest: KnownDatabase? { reading.state.withLock(\.known) }

    /// Returns ``latest`` once this process has read the whole stream; nil if the installation has no database yet.
    func read() async throws -> KnownDatabase? {
        try await wait { reading.state.withLock(\.hasReachedEnd) }
        return latest
    }

    /// Appends a record.
    /// - Returns: false if another record has taken its version.
    @discardableResult
    func append(_ record: KnownDatabase) async throws -> Bool {
        try await connect()
        await connection.perform { role, connection throws(AMQPError) in try role.append(record, on: &connection) }
        try await wait { latest?.version ?? 0 >= record.version }
        return latest == record
    }

    private func wait(until isDone: () -> Bool) async throws {
        if isDone() { return }
        // The timeout excludes the connection's setup, because declaring the topology can take longer.
        try await connect()
        let deadline = ContinuousClock.now + Self.timeout
        while !isDone() {
            try await connect()
            if .now > deadline { throw Self.explain(await giveUp()) }
            try await Task.sleep(for: .milliseconds(5))
        }
    }

    private func connect() async throws {
        do { try await connection.connect() } catch { throw Self.explain(error) }
    }

    private func giveUp() async -> AMQPError {
        let isBlocked = await connection.perform { role, _ in !role.isReady } ?? false
        if isBlocked { return AMQPError(.timedOut, "the broker has an alarm") }
        let error = AMQPError(.timedOut, "\(ServiceHealth.Database.unreadableRecord): it does not respond")
        await connection.end(because: error)
        return error
    }

    private static func explain(_ error: AMQPError) -> DependencyUnavailable {
        let advice = [.server(403), .server(404)].contains(error.code) ? "; run `bookings broker setup`" : ""
        let text = "cannot use the record of the database in \(QueueName.intakeDatabase): \(error)\(advice)"
        return DependencyUnavailable("RabbitMQ", AMQPError(error.code, text))
    }
}
