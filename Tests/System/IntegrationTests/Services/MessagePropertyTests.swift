import CarameloAMQP
import CarameloClient
import CarameloSupport
import Foundation
import Testing

/// Publishers can set properties that affect RabbitMQ's behaviour, and the effects differ between RabbitMQ versions.
@Suite("Message properties", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct MessagePropertyTests {
    @Test(
        "a cancellation takes effect even if its priority lets it overtake its request",
        arguments: [(UInt8?.none, UInt8?.some(9)), (0, nil), (0, 9)])
    func priority(request: UInt8?, cancellation: UInt8?) async throws {
        try await TestSystem.with([], hasBrokerUsers: false) { system in
            // Declares the queues, so that a backlog can build up.
            try system.start("booking-intake")
            try await system.ready()
            await system.endServices()
            var raw = try RawChannel(system.amqpURL)
            let requests = (0..<2_000).map { _ in SampleRequest() }
            for (number, each) in requests.enumerated() {
                var message = AMQPMessage(body: each.body)
                if number == 1_000 { message.priority = request }
                try raw.publish(message, to: "bookings", key: "booking.request")
            }
            var message = AMQPMessage(body: Array(#"{"request_id": "\#(requests[1_000].id)"}"#.utf8))
            message.priority = cancellation
            try raw.publish(message, to: "bookings", key: "booking.cancel")
            for service in ["booking-intake", "pricing", "dead-letter"] { try system.start(service) }
            try await system.ready()
            try await eventually("only this booking is cancelled") {
                let confirmed = try await system.bookings("status = 'confirmed'")
                let cancelled = try await system.bookings("status = 'cancelled'")
                return confirmed == 1_999 && cancelled == 1
            }
            #expect(try await system.deadLetters().isEmpty)
        }
    }

    @Test("deeply nested headers block neither their own message nor other messages")
    func nestedHeaders() async throws {
        try await TestSystem.with(["booking-intake", "pricing", "dead-letter"]) { system in
            var raw = try RawChannel(system.amqpURL)
            let nested = (0..<300).reduce(AMQPValue.int(1)) { inner, _ in .array([inner]) }
            for number in 0..<50 {
                var message = AMQPMessage(body: number == 25 ? Array("[]".utf8) : SampleRequest().body)
                if number % 10 == 5 { message.headers["deep"] = nested }
                try raw.publish(message, to: "bookings", key: "booking.request")
            }
            try await eventually("all are handled") {
                let confirmed = try await system.bookings("status = 'confirmed'")
                let letters = try await system.deadLetters().count
                return confirmed == 49 && letters == 1
            }
            let intake = try #require(system.replicas(of: "booking-intake").first)
            #expect(!intake.logged.contains("no connection"))
        }
    }

    @Test("with small frames, bodies are split and headers that don't fit are left out")
    func smallFrames() async throws {
        try await PrivateServers.with("frames", only: "rabbitmq") { privateServers in
            try await TestEnvironment.evaluate(
                "application:set_env(rabbit, frame_max, 8192).", in: privateServers.folder)
            let address = try #require(try AMQPAddress.list(privateServers.servers.amqpURL(vhost: "")).first)
            var connection = try AMQPConnection(to: address, name: "tests", rpcSeconds: Int(hangSeconds))
            try connection.openChannel(1)
            try connection.selectConfirms(channel: 1)
            let queue = try connection.declareQueue("", isDurable: false, channel: 1).name
            var message = AMQPMessage(body: Array(repeating: 7, count: 12_000))
            message.headers = ["large": .bytes(Array(repeating: 1, count: 9_000)), "small": .int(1)]
            try connection.publish(message, to: "", routingKey: queue, isMandatory: true, channel: 1)
            try connection.get(queue, channel: 1)
            var arrived: AMQPMessage?
            while arrived == nil, let incoming = try connection.next(before: .now + .hang) {
                if case .delivery(let delivery) = incoming { arrived = delivery.message }
                if case .empty = incoming { try connection.get(queue, channel: 1) }
            }
            #expect(arrived?.body == message.body)
            #expect(arrived?.headers == ["small": .int(1)])
        }
    }
}
