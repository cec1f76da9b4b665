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

    @Test("a slow declaration of the topology does not count as an unreadable record of the database")
    func slowDeclaration() async throws {
        try await TestSystem.with([], hasBrokerUsers: false) { system in
            var url = try #require(URLComponents(string: system.amqpURL))
            // The declaration takes longer than the 10 s within which the stream must respond.
            let address = try await MovingAddress(to: try #require(url.port), bytesPerSecond: 1_000)
            defer { address.close() }
            url.port = address.port
            let intake = try system.start("booking-intake", environment: ["AMQP_URL": try #require(url.string)])
            func time(of pattern: String) throws -> Date? {
                let regex = try Regex(pattern)
                let line = intake.logged.split(separator: "\n").first { $0.contains(regex) }
                return try line.map { try Date(String($0.prefix { $0 != " " }), strategy: .iso8601) }
            }
            let connection = #"connected .* connection="database record""#
            try await eventually("the stream's connection opens") { try time(of: connection) != nil }
            try await Task.sleep(for: .seconds(2))

            // On a slow machine the stream itself can time out, but only after its full timeout.
            let opened = try #require(try time(of: connection))
            #expect(try time(of: "is unreadable") ?? .distantFuture > opened + 9)
        }
    }
}
