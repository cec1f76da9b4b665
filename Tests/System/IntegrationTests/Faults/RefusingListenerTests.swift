import CarameloAMQP
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("A listener whose queue is full", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct RefusingListenerTests {
    private static let bookings = 30

    /// Binds the queue `full`, which refuses messages until the policy `full` is deleted.
    private func bindFullQueue(_ system: TestSystem, type: String, to exchange: String, key: String) async throws {
        try await system.broker(
            "PUT", "policies/\(system.name)/full",
            #"{"pattern": "^full$", "priority": 99, "definition": {"max-length": 1, "overflow": "reject-publish"}}"#)
        try await system.broker(
            "PUT", "queues/\(system.name)/full", #"{"durable": true, "arguments": {"x-queue-type": "\#(type)"}}"#)
        try await system.broker("POST", "bindings/\(system.name)/e/\(exchange)/q/full", #"{"routing_key": "\#(key)"}"#)
    }

    @Test(
        "blocks nothing, is reported, causes few duplicates for others, and receives every event later",
        arguments: [
            ("classic", "booking_outcomes", "tests.confirmed", "booking-intake"),
            ("quorum", "booking_notifications", "booking.confirmed", "booking-intake"),
            ("classic", "bookings", "booking.priced", "pricing"),
        ])
    func events(type: String, exchange: String, key: String, publisher: String) async throws {
        try await TestSystem.with(hasBrokerUsers: true) { system in
            try await bindFullQueue(system, type: type, to: exchange, key: key)
            var other = try RawChannel(system.amqpURL)
            try other.listen("other", to: exchange, key: key)
            var received: [AMQPDelivery] = []
            for _ in 1...Self.bookings {
                #expect(try await system.book().status == .confirmed)
                received += try other.take(.max, within: 0.01)
            }
            try await eventually("our services have every booking, and health names the key") {
                received += try other.take(.max, within: 0.01)
                let health = try await system.health()
                return try await system.report().bookingsConfirmed == Self.bookings && health.isWell
                    && health.text.contains("\(exchange) with the key \(key)")
            }
            let service = try #require(system.replicas(of: publisher).first)
            let metric = #"caramelo_publishes_refused_total{exchange="\#(exchange)",routing_key="\#(key)"}"#
            #expect(try await service.get("metrics").body.contains(metric))
            let line = service.logged.split(separator: "\n").first { $0.contains("the broker refuses messages") }
            #expect(line?.contains(exchange) == true && line?.contains(key) == true)

            try system.crash("booking-intake")
            try await system.broker("DELETE", "policies/\(system.name)/full")
            var listener = try RawChannel(system.amqpURL)
            try listener.consume("full")
            var late: Set<[UInt8]> = []
            try await eventually("the listener has every event") {
                received += try other.take(.max, within: 0.01)
                late.formUnion(try listener.take(.max, within: 0.1).map(\.message.body))
                return late.count == Self.bookings && late == Set(received.map(\.message.body))
            }
            #expect(received.count <= 4 * Self.bookings)
            try await eventually("nothing is left") {
                try await system.stored("SELECT count(*) FROM refused_keys") == 0
            }
            #expect(try await system.deadLetters().isEmpty)
        }
    }

    @Test("blocks neither the messages between services nor dead letters")
    func internalMessages() async throws {
        try await TestSystem.with(["booking-intake", "pricing", "dead-letter"]) { system in
            try await bindFullQueue(system, type: "classic", to: "bookings", key: "customer.forgotten")
            try await bindFullQueue(system, type: "classic", to: "dead-letters", key: "#")
            let shop = try Shop(system)
            for number in 1...4 {
                try shop.send("booking.change", "unreadable \(number)", .bare)
                let erasure = try shop.send("customer.forget", #"{"email": "p\#(number)@example.com"}"#)
                #expect(try await shop.answers(to: [erasure]).map(\.code) == [nil])
            }
            try await shop.wait("four letters") {
                let letters = try await system.deadLetters().filter {
                    $0["queue"] as? String == QueueName.intakeAftersales
                }
                return Set(letters.compactMap { $0["body"] as? String }).count == 4
            }
        }
    }
}
