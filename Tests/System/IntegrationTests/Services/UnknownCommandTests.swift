import CarameloAMQP
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("Commands of a later release", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct UnknownCommandTests {
    @Test("wait in a queue and in the inbox without delaying other commands, and then become dead letters")
    func waits() async throws {
        let services = ["booking-intake", "pricing", "dead-letter"]
        try await TestSystem.with(services, hasBrokerUsers: false, isLong: true) { system in
            let queues = [QueueName.intakeAftersales, QueueName.intakeRequests]
            for queue in queues {
                let binding = #"{"routing_key": "booking.upgrade"}"#
                try await system.broker("POST", "bindings/\(system.name)/e/bookings/q/\(queue)", binding)
            }
            let start = ContinuousClock.now
            var channel = try RawChannel(system.amqpURL)
            try channel.publish(SampleRequest().body, key: "booking.upgrade")
            #expect(try await system.book(SampleRequest()).status == .confirmed)
            try await eventually("the first dead letter") { try await !system.deadLetters().isEmpty }
            #expect(ContinuousClock.now - start > .seconds(59))
            try await eventually("both dead letters") { try await system.deadLetters().count == 2 }
            let letters = try await system.deadLetters()
            #expect(letters.compactMap { $0["queue"] as? String }.sorted() == queues)
            #expect(letters.allSatisfy { $0["reason"] as? String == "unknown_command" })
            #expect(try await system.bookings("true") == 1)
        }
    }
}
