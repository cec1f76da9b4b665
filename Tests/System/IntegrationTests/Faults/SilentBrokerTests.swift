import CarameloAMQP
import CarameloClient
import CarameloSupport
import Foundation
import Testing

@Suite("A silent broker", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct SilentBrokerTests {
    @Test("a client that keeps publishing drops its connection, and continues when the broker is back")
    func steadyPublisher() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            var url = try #require(URLComponents(string: system.amqpURL))
            let address = try await MovingAddress(to: try #require(url.port))
            defer { address.setSilent(false) }
            url.port = address.port
            let client = BookingClient(addresses: try AMQPAddress.list(try #require(url.string)), name: "tests")
            try await client.connect(timeout: .hang)

            address.setSilent(true)
            let request = SampleRequest()
            let message = ClientMessage("booking.request", request.body, messageID: request.id)
            try await eventually("the client has noticed") {
                do throws(ClientError) {
                    try await client.publish(message, timeout: .milliseconds(50))
                } catch {
                    if case .unreachable = error { return true }
                }
                return false
            }

            address.setSilent(false)
            try await client.publish(message, timeout: .hang)
            try await eventually("it is booked once") { try await system.bookings("status = 'confirmed'") == 1 }
            await client.close()
        }
    }
}
