import CarameloContract
import CarameloSupport
import Foundation
import Testing

extension OrderTests {
    @Test(
        "commands identical to the previous commands are executed although their consumer is killed", arguments: [1, 2])
    func equalCommands(count: Int) async throws {
        try await TestSystem.with(["booking-intake", "pricing", "dead-letter"]) { system in
            let shop = try Shop(system, .bare)
            let ids = (1...count).map { "b\($0)" }
            try await shop.expectDone([try shop.schedule("A", seats: 5)])
            for id in ids { try shop.request(id, on: "A") }
            for id in ids { try shop.command("change", id, ["flight_id": "B"]) }
            try await shop.wait("the changes are refused") { try await system.deadLetters().count == count }
            try await shop.expectDone([try shop.schedule("B", seats: 5)])
            // A single command can be repeated at once without being mistaken for a redelivery. A sequence can be
            // repeated only after the queue has been idle, which deletes the fingerprints.
            try await shop.wait("the fingerprints are deleted") {
                try await system.stored(
                    "SELECT count(*) FROM leases WHERE cardinality(recent) > 1 AND queue LIKE '%sales'") == 0
            }

            system.replicas(of: "booking-intake")[0].signal(SIGSTOP)
            for id in ids { try shop.command("change", id, ["flight_id": "B"]) }
            let last = try shop.command("comment", ids[0], ["text": "Behind the changes"], .withReply)
            // Sends more messages than the prefetch. Once a message waits in the queue, the changes have been
            // delivered.
            for _ in 1...256 { try shop.command("comment", ids[0], ["text": "More"]) }
            try await shop.wait("they are delivered") {
                try shop.counts(of: QueueName.intakeAftersales)?.messages ?? 0 > 0
            }
            try system.crash("booking-intake")
            try await shop.expectDone([last])
            #expect(try await system.bookings("flight_id = 'B'") == count)
        }
    }
}
