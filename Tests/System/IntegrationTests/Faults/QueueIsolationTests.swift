import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("A queue's failure is isolated", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct QueueIsolationTests {
    private let query = Array(#"{"request_id": "unknown"}"#.utf8)

    @Test("services start and work despite failed queues, and report these queues", arguments: QueueFault.allCases)
    func start(fault: QueueFault) async throws {
        try await TestSystem.with(["booking-intake", "pricing"], isLong: true) { system in
            await system.endServices()
            let queues = [QueueName.intakeReplays, QueueName.intakeChanges, QueueName.intakeLists]
            try await system.with(fault, queues + [QueueName.pricingQuotes]) {
                let intake = try system.start("booking-intake")
                try system.start("pricing")
                var raw = try RawChannel(system.amqpURL)
                let replies = try raw.listenOnOwnQueue()
                // booking-intake forwards each quote, and has two workers for these queries.
                for _ in 1...3 {
                    try raw.publish(Array(#"{"destination": "Cali"}"#.utf8), key: "query.quote", replyTo: replies)
                    try raw.publish(query, key: "query.booking", replyTo: replies)
                    #expect(try raw.take(1).map(\.message.type) == ["query.booking.answer"])
                }
                raw.close()
                let id = try await system.book().requestID
                #expect(try await system.ask("booking.cancel.tests", #"{"request_id": "\#(id)"}"#).code == nil)
                for queue in queues {
                    try await eventually("\(queue) is stalled") { try await intake.isStalled(queue) }
                }
            }
            let intake = try #require(system.replicas(of: "booking-intake").last)
            try await eventually("all queues work again") { try await intake.get("readyz").body == "ready\n" }
        }
    }

    /// The replies for the suspended queue exceed the broker's credit for one channel.
    @Test("replies are not blocked by replies to an unresponsive queue", arguments: [true, false])
    func replies(isQuorum: Bool) async throws {
        try await TestSystem.with(["booking-intake"]) { system in
            var raw = try RawChannel(system.amqpURL)
            _ = try raw.waiting(in: "hanging", arguments: ["x-queue-type": .text(isQuorum ? "quorum" : "classic")])
            let intake = try #require(system.replicas(of: "booking-intake").first)
            try await system.with(.suspended, ["hanging"]) {
                let replies = try raw.listenOnOwnQueue()
                for _ in 1...1_000 { try raw.publish(query, key: "query.booking", replyTo: "hanging") }
                for _ in 1...3 {
                    try raw.publish(query, key: "query.booking", replyTo: replies)
                    #expect(try raw.take(1).count == 1)
                }
                #expect(!intake.logged.contains("reply dropped"), "the other replies had to be given up first")
            }
        }
    }

    @Test("replicas that stop together lose no query")
    func scaleDown() async throws {
        try await TestSystem.with(Array(repeating: "booking-intake", count: 4)) { system in
            var raw = try RawChannel(system.amqpURL)
            let replies = try raw.listenOnOwnQueue()
            // Frozen replicas collect a full prefetch, and receive SIGTERM together when they resume.
            let stopping = system.replicas(of: "booking-intake").dropFirst()
            for replica in stopping { replica.signal(SIGSTOP) }
            var open = Set((1...600).map(String.init))
            for id in open { try raw.publish(query, key: "query.booking", replyTo: replies, correlationID: id) }
            for signal in [SIGTERM, SIGCONT] { for replica in stopping { replica.signal(signal) } }
            while !open.isEmpty, let reply = try raw.take(1).first { open.remove(reply.message.correlationID ?? "") }
            #expect(open.isEmpty)
        }
    }

    @Test("another program that consumes ordered commands is reported as a stall")
    func foreignConsumer() async throws {
        try await TestSystem.with(["booking-intake", "pricing"], isLong: true) { system in
            let id = try await system.book().requestID
            #expect(try await system.ask("booking.cancel.tests", #"{"request_id": "\#(id)"}"#).code == nil)
            let intake = try #require(system.replicas(of: "booking-intake").first)
            var tool = try RawChannel(system.amqpURL)
            try tool.consume(QueueName.intakeAftersales)
            try await eventually("the metrics report the queue") {
                try tool.hold()
                return try await intake.isStalled(QueueName.intakeAftersales)
            }
            #expect(try await intake.get("readyz").body.contains("another program consumes the queue"))
            tool.close()
            try await eventually("the stall ends") { try await !intake.isStalled(QueueName.intakeAftersales) }
        }
    }
}
