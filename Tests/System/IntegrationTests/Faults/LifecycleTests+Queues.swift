import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

extension LifecycleTests {
    @Test("finished messages are acknowledged on SIGTERM, and without waiting for further messages")
    func acknowledgements() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            var raw = try RawChannel(system.amqpURL)
            try raw.listen("watch", to: "booking_notifications")
            func book() throws {
                let request = SampleRequest()
                try raw.publish(request.body, key: "booking.request")
                // If the previous request had been redelivered, its outcome would arrive here again.
                #expect(try raw.take(1).map(\.message.messageID) == ["\(request.id).confirmed"])
            }
            try book()
            // Check the count before a channel closes, because the broker may drop a closed channel's counters without
            // collecting them.
            try await eventually("a lone request is acknowledged") {
                let queue =
                    try await system.broker("GET", "queues/\(system.name)/booking-intake.requests") as? [String: Any]
                return (queue?["message_stats"] as? [String: Any])?["ack"] as? Int == 1
            }
            for _ in 1...3 {
                try book()
                try await system.replace("booking-intake")
            }
            try book()
        }
    }

    @Test("a deleted queue is declared and consumed again")
    func deletedQueue() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            try await system.broker("DELETE", "queues/\(system.name)/pricing.accepted")
            try await system.declareTopology()
            #expect(try await system.book().status == .confirmed)
        }
    }

    @Test("a replaced queue is consumed again, although the broker reports no change")
    func replacedQueue() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            let queue = "pricing.accepted"
            let address = try #require(try AMQPAddress.list(system.amqpURL).first)
            var connection = try AMQPConnection(to: address, name: "tests", rpcSeconds: Int(hangSeconds))
            try connection.openChannel(1)
            try connection.deleteQueue(queue, channel: 1)
            try connection.declareQueue(queue, arguments: ["x-queue-type": .text("quorum")], channel: 1)
            try connection.bind(
                queue: queue, to: "event_bundles", routingKey: "bundled.booking.accepted", channel: 1)
            // RabbitMQ 3 can drop the deliveries, which becomes visible once the prefetch is used up.
            var sent = 0
            try await eventually("requests are confirmed") {
                try await system.client.publish(ClientMessage("booking.request", SampleRequest().body), timeout: .hang)
                sent += 1
                return try await system.bookings("status = 'confirmed'") > 0
            }
            try await eventually("all are confirmed") { try await system.bookings("status = 'confirmed'") == sent }
        }
    }
}
