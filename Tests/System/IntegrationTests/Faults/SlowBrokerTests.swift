import CarameloAMQP
import CarameloSupport
import Foundation
import Testing

@Suite("A slow broker", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct SlowBrokerTests {
    @Test("a publisher keeps its connection while confirms arrive, although the batch outlasts the confirm timeout")
    func steadyConfirms() async throws {
        try await TestSystem.with([]) { system in
            var url = try #require(URLComponents(string: system.amqpURL))
            let address = try await MovingAddress(to: try #require(url.port), bytesPerSecond: 250_000)
            defer { address.close() }
            url.port = address.port
            let connection = BrokerConnection(
                "tests", to: try AMQPAddress.list(try #require(url.string)), role: PublishingRole(), report: { _ in })
            await connection.start()

            // The batch takes 12 s, which is twice the timeout.
            let message = AMQPMessage(body: [UInt8](repeating: 0, count: 10_000))
            let publication = Publication(message, to: "", routingKey: "nobody", isMandatory: false)
            let unconfirmed = try await connection.publish(Array(repeating: publication, count: 300))
            await connection.stop()
            #expect(unconfirmed.count == 0)
        }
    }
}
