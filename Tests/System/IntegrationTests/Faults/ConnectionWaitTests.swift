import CarameloAMQP
import CarameloConnections
import CarameloSupport
import Foundation
import Testing

@Suite("A task that waits for a connection", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct ConnectionWaitTests {
    @Test("continues if the connection opens just as the wait begins")
    func opened() async throws {
        try await TestSystem.with([]) { system in
            let connection = BrokerConnection(
                "tests", to: try AMQPAddress.list(system.amqpURL), role: PublishingRole(), report: { _ in })
            await connection.start()
            try await connection.ready()
            await connection.end(because: AMQPError(.connectionLost, "the test has closed the connection"))

            // The backoff ends while the thread is busy, so the reconnection directly follows the call.
            Task(executorPreference: connection.thread) { usleep(1_000_000) }
            try await withTimeout(.hang) { try await connection.connect() }
            #expect(await connection.perform { _, _ in true } == true)
            await connection.stop()
        }
    }
}
