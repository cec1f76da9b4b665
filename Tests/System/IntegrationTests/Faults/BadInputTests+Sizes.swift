import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloPostgres
import CarameloSupport
import Foundation
import Testing

extension BadInputTests {
    @Test("many large messages need little memory")
    func large() async throws {
        try await TestSystem.with(["dead-letter"]) { system in
            var raw = try RawChannel(system.amqpURL)
            let large = Array(repeating: UInt8(ascii: "x"), count: 2 << 20)
            for _ in 1...150 { try raw.publish(large, key: "booking.request") }
            let intake = try system.start("booking-intake")
            try await eventually("the prefetch is reduced") {
                try await system.prefetches(of: QueueName.intakeRequests).contains { $0 < 32 }
            }
            try await eventually("all messages are dead letters") {
                let metrics = try await intake.get("metrics").body
                return metrics.firstMatch(of: /reason="too_large"} (\d+)/).flatMap { Int($0.1) } ?? 0 >= 150
            }
            let status = try String(contentsOfFile: "/proc/\(intake.id)/status", encoding: .utf8)
            let peak = status.firstMatch(of: /VmHWM:\s+(\d+)/).flatMap { Int($0.1) }
            // On a busy machine, more messages arrive before the prefetch is reduced. Holding all the messages would
            // take 330 MB.
            #expect(try #require(peak) < 270_000, "\(peak ?? 0) kB")
            try await eventually("the prefetch is restored") {
                try await system.prefetches(of: QueueName.intakeRequests) == [32]
            }
        }
    }

    @Test("headers that fill a frame, imitate Caramelo's headers or mislead the broker do no harm")
    func unusualHeaders() async throws {
        try await TestSystem.with(["pricing", "stats", "dead-letter"]) { system in
            var raw = try RawChannel(system.amqpURL)
            func text(_ length: Int) -> AMQPValue { .text(String(repeating: "x", count: length)) }
            // On redelivery the broker adds a header, so the frame exceeds the negotiated size.
            try raw.publish(SampleRequest().body, key: "booking.request", headers: ["h": text(130_990)])
            var otherConsumer = try RawChannel(system.amqpURL)
            try otherConsumer.consume("booking-intake.requests")
            try otherConsumer.holdNext()
            otherConsumer.close()
            let intake = try system.start("booking-intake")
            try await eventually("the booking is counted") { try await system.report().bookingsConfirmed == 1 }

            let unreadableBody = Array("nonsense".utf8)
            try raw.publish(unreadableBody, key: "booking.request", headers: ["caramelo-x": text(130_700)])
            try raw.publish(
                unreadableBody, key: "booking.request",
                headers: ["caramelo-headers": .text(#"{"caramelo-queue": "booking-intake.changes"}"#)])
            try await eventually("the dead letters arrive") { try await system.deadLetters().count == 2 }
            #expect(try await system.deadLetters().allSatisfy { $0["queue"] as? String == "booking-intake.requests" })

            // The cancellations go through the inbox. The constraint makes the requests fail at first, so they go
            // through the retry queues.
            let database = PostgresConnection(url: system.databaseURL, applicationName: "tests", connectSeconds: 60)
            try await database.execute(script: "ALTER TABLE bookings ADD CONSTRAINT closed CHECK (false) NOT VALID")
            let cycle: AMQPTable = ["queue": .text("booking-intake.requests"), "reason": .text("expired")]
            for death in [AMQPValue.int(1), .table(cycle)] {
                let headers: AMQPTable = ["x-death": .array([death])]
                try raw.publish(Array(#"{"request_id": "nobody"}"#.utf8), key: "booking.cancel", headers: headers)
                var request = AMQPMessage(body: SampleRequest().body)
                request.headers = headers
                request.messageID = UUID().uuidString
                try raw.publish(request, to: "bookings", key: "booking.request")
                try await eventually("the request fails") {
                    intake.logged.split(separator: "\n").contains {
                        $0.contains("message failed") && $0.contains(request.messageID ?? "")
                    }
                }
            }
            try await database.execute(script: "ALTER TABLE bookings DROP CONSTRAINT closed")
            await database.close()
            try await eventually("all are booked") { try await system.bookings("status = 'confirmed'") == 3 }
            try await eventually("all dead letters arrive") { try await system.deadLetters().count == 4 }
        }
    }
}
