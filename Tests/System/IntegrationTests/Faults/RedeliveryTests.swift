import CarameloAMQP
import CarameloSupport
import Foundation
import Testing

/// Without a policy, RabbitMQ 4 drops a message after 20 redeliveries. Each time a consumer exits, all its
/// unacknowledged messages count as redelivered.
@Suite("Redelivery", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct RedeliveryTests {
    private static let count = 40

    @Test(
        "loses no message although its consumer exits 28 times",
        arguments: ["notifier.settled", "dead-letters", "dead-letter.replays"])
    func repeatedConsumerExits(_ queue: String) async throws {
        try await TestSystem.with([], hasBrokerUsers: false, isLong: true) { system in
            let environment = ["HOLD_QUEUE": queue]
            let first = try system.start("poison-consumer", environment: environment)
            try await eventually("the queue exists") { first.logged.contains(/connected broker.*=consume/) }
            first.signal(SIGKILL)
            var raw = try RawChannel(system.amqpURL)
            var sent: Set<String> = []
            for number in 0..<Self.count {
                var message = AMQPMessage(body: Array("{}".utf8))
                message.messageID = "m-\(number)"
                sent.insert("m-\(number)")
                try raw.publish(message, to: "", key: queue)
            }
            for round in 1...28 {
                let consumer = try system.start("poison-consumer", environment: environment)
                try await eventually("the consumer has the messages: \(consumer.lastLines)") {
                    consumer.logged.contains("waiting for everything")
                }
                consumer.signal(round % 4 == 0 ? SIGTERM : SIGKILL)
                await consumer.end()
            }
            // Delayed messages return to their queue, and the quarantine process exits with its parent.
            var found: Set<String> = []
            try await eventually("all messages are found") {
                for source in [queue, queue == "notifier.settled" ? queue + ".quarantine" : queue] {
                    var raw = try RawChannel(system.amqpURL)
                    try raw.consume(source)
                    found.formUnion(try raw.take(Self.count, within: 1).compactMap(\.message.messageID))
                    raw.close()
                }
                return found.count >= Self.count
            }
            #expect(found == sent)
        }
    }
}
