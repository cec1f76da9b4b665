import CarameloAMQP
import CarameloConnections
import CarameloContract
import CarameloSupport
import Testing

@testable import CarameloDeadLetter
@testable import CarameloRuntime

@Suite("Reconnection to the log", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct ReconnectionTests {
    /// Recovery appends its own probe before the lost records, and does not restore a lost probe.
    @Test("a replica rereads a recovered stream in which only the last record has kept its offset")
    func shiftedRecords() async throws {
        try await withLog { log, broker in
            let stream = try log.withState { $0.generation.stream }
            _ = try await log.append(LogRecord(.marker))
            _ = try await log.append(letter("first"))
            _ = try await blocking(broker) { try $0.end(of: stream) }
            _ = try await log.append(letter("second"))
            let before = try log.withState { $0.letters.map(\.position) }

            try await reconnect(log, broker) { $0.swapAt(before[0], before[0] + 1) }
            #expect(try log.withState { $0.letters.map(\.position) } == [before[0] + 1, before[1]])
        }
    }

    @Test("a replica does not reread the records before a marker that the stream still has")
    func intactStream() async throws {
        try await withLog { log, broker in
            _ = try await log.append(letter("first"))
            _ = try await log.append(LogRecord(.marker))
            _ = try await log.append(letter("second"))
            let before = try log.withState { $0.letters.map(\.position) }

            // A replica that reread the stream would notice this change.
            try await reconnect(log, broker) { $0.swapAt(before[0] - 1, before[0]) }
            #expect(try log.withState { $0.letters.map(\.position) } == before)
        }
    }

    private func letter(_ body: String) -> LogRecord {
        .letter(Letter(AMQPMessage(body: Array(body.utf8)), exchange: "", routingKey: ""), isRedelivered: false)
    }

    private func withLog(_ body: (ReplicatedLog, [AMQPAddress]) async throws -> Void) async throws {
        try await TestSystem.with([], hasBrokerUsers: false) { system in
            let settings = try Settings { system.environment[$0] }
            let service = ServiceContext(
                "tests", settings, PrometheusRegistry(), TracingSettings(settings, service: "tests"))
            let log = ReplicatedLog(service: service, memoryLimit: 1 << 20)
            try await attempt {
                try await log.start()
                try await body(log, settings.broker)
            } finally: {
                await log.stop()
            }
        }
    }

    /// Disconnects the log, replaces its stream with a changed copy, and connects the log again.
    private func reconnect(
        _ log: ReplicatedLog, _ broker: [AMQPAddress], change: @escaping @Sendable (inout [AMQPMessage]) -> Void
    ) async throws {
        let stream = try log.withState { $0.generation.stream }
        await log.stop()
        try await blocking(broker) { connection in
            var messages: [AMQPMessage] = []
            try connection.read(stream) { message, _ in
                messages.append(message)
                messages[messages.count - 1].headers["x-stream-offset"] = nil
            }
            change(&messages)
            try connection.use { try $0.deleteQueue(stream, channel: $1) }
            try connection.declare(stream)
            try connection.send(messages, to: stream)
            try connection.waitForConfirms()
        }
        await log.maintain()
        // An append fails unless the log is connected.
        _ = try await log.append(LogRecord(.marker))
    }

    /// Runs `body` on a separate thread, because the store's connections block.
    private func blocking<T: Sendable>(
        _ broker: [AMQPAddress], _ body: @escaping @Sendable (StoreConnection) throws -> T
    ) async throws -> T {
        let thread = ConnectionThread(name: "log")
        defer { thread.stop() }
        return try await Task(executorPreference: thread) { try StoreConnection.with(broker, body) }.value
    }
}
