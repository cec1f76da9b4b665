import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("Commands that expire in their queue", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct ExpiredCommandTests {
    /// A reply queue as aio-pika names it.
    private static let replyQueue = "amq_5f0c2a9d7e3b41c68d2f90ab13c4e7d5"

    /// Publishes through the management API, because our AMQP driver never sends the property `expiration`.
    private func publishExpiring(_ key: String, _ body: String, _ system: TestSystem) async throws {
        let message: [String: Any] = [
            "properties": ["expiration": "100", "message_id": key, "reply_to": Self.replyQueue, "app_id": "shop-7"],
            "routing_key": key, "payload": body, "payload_encoding": "string",
        ]
        let json = String(decoding: try JSONSerialization.data(withJSONObject: message), as: UTF8.self)
        try await system.broker("POST", "exchanges/\(system.name)/bookings/publish", json)
    }

    @Test("every command of the route table becomes a dead letter of its queue")
    func everyCommand() async throws {
        var queues: [String: String] = [:]
        for route in RouteTable.all where route.kind == .command && !route.senders.isEmpty {
            queues[route.key] = route.queues.first { $0 != QueueName.deadLetterOperations }
            queues[route.key + ".shop-7"] = route.named?.queue
        }
        try await TestSystem.with(["dead-letter"], hasBrokerUsers: true) { [queues] system in
            for key in queues.keys { try await publishExpiring(key, "{}", system) }
            try await eventually("the dead letters arrive") { try await system.deadLetters().count == queues.count }
            for letter in try await system.deadLetters() {
                let key = try #require(letter["routing_key"] as? String)
                #expect(letter["queue"] as? String == queues[key], "\(key)")
                #expect(letter["reason"] as? String == "expired", "\(key)")
            }
        }
    }

    @Test("replayed commands take effect and are answered, and the doctor accepts the policies")
    func replay() async throws {
        try await TestSystem.with(["dead-letter"], hasBrokerUsers: true) { system in
            var raw = try RawChannel(system.amqpURL)
            try raw.listen(Self.replyQueue)
            let request = SampleRequest()
            let commands = [
                ("booking.request", String(decoding: request.body, as: UTF8.self)),
                ("booking.cancel.shop-7", #"{"request_id": "\#(request.id)"}"#),
                (
                    "flight.schedule",
                    #"{"flight_id": "A1", "destination": "Cali", "departs_at": "2090-01-01T10:00:00Z", "seats": 2}"#
                ),
            ]
            for (key, body) in commands { try await publishExpiring(key, body, system) }
            try await eventually("the dead letters arrive") { try await system.deadLetters().count == commands.count }
            for service in ["booking-intake", "pricing"] { try system.start(service) }
            try await system.ready()

            let program = TestEnvironment.binaries + "/dead-letter"
            let letters = try await system.deadLetters()
            for (key, _) in commands {
                let id = try #require(letters.first { $0["routing_key"] as? String == key }?["id"] as? String)
                let replay = try await run(
                    program, ["replay", id, "--yes", "--wait", "\(Int(hangSeconds))"], environment: system.environment)
                try #require(replay.status == 0, "\(key): \(replay.output) \(replay.errors)")
                let replies = try raw.take(1)
                #expect(replies.count == 1, "\(key)")
            }
            #expect(try await system.stored("SELECT count(*) FROM bookings WHERE status = 'cancelled'") == 1)
            #expect(try await system.stored("SELECT count(*) FROM flights") == 1)

            let settings = ["ADMIN_URL": system.adminURL, "AMQP_URL": system.amqpURL(of: "monitor")]
            let doctor = try await run(program, ["doctor"], environment: system.environment.merging(settings) { $1 })
            #expect(doctor.output.contains("has no consumer") && !doctor.output.contains("policy"), "\(doctor)")
        }
    }
}
