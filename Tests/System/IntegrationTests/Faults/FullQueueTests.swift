import CarameloAMQP
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("A queue at its size limit", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct FullQueueTests {
    @Test("refuses further requests, and keeps every confirmed message")
    func requests() async throws {
        try await TestSystem.with([], hasBrokerUsers: true) { system in
            func limit() async throws -> Int? {
                let queue =
                    try await system.broker("GET", "queues/\(system.name)/booking-intake.requests") as? [String: Any]
                return (queue?["effective_policy_definition"] as? [String: Any])?["max-length-bytes"] as? Int
            }
            try await eventually("the shipped limit") { try await limit() == 1 << 30 }
            // An operator policy lowers the limit, and leaves the rest of the shipped policy in force.
            try await system.broker(
                "PUT", "operator-policies/\(system.name)/small",
                #"{"pattern": "^booking-intake.requests$", "apply-to": "queues", "definition": {"max-length-bytes": 10000}}"#
            )
            try await eventually("the lower limit") { try await limit() == 10_000 }

            let address = try AMQPAddress(url: system.amqpURL)
            var connection = try AMQPConnection(to: address, name: "tests", rpcSeconds: Int(hangSeconds))
            try connection.openChannel(1)
            try connection.selectConfirms(channel: 1)
            var confirmed = 0
            try await eventually("a request is refused") {
                for _ in 1...20 {
                    try connection.publish(
                        AMQPMessage(body: SampleRequest().body), to: "bookings", routingKey: "booking.request",
                        isMandatory: true, channel: 1)
                    switch try connection.next(before: .now + .hang) {
                    case .confirmed: confirmed += 1
                    case .refused: return true
                    case let other: throw TestFailure("\(String(describing: other))")
                    }
                }
                return false
            }
            #expect(confirmed * SampleRequest().body.count >= 10_000)

            // The client resends a refused request until the queue accepts it.
            async let outcome = system.book()
            for service in ["booking-intake", "pricing"] { try system.start(service) }
            #expect(try await outcome.status == .confirmed)
            try await eventually("all are booked") {
                try await system.bookings("status = 'confirmed'") >= confirmed + 1
            }
        }
    }
}
