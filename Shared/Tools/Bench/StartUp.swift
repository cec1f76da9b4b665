import CarameloAMQP
import CarameloContract
import CarameloHarness
import CarameloRuntime

/// The time from the start of a service's process until it receives its first message.
struct StartUp: Codable, Sendable {
    let service: String
    /// The median over all starts.
    let milliseconds: Double

    /// The queue of each service, and the minimum number of messages that wait there after `requests` requests were
    /// sent. The minimum is 1 for events, because a bundle can contain many events.
    private static let queues = [
        "booking-intake": (QueueName.intakeRequests, requests), "pricing": (QueueName.pricingAccepted, 1),
        "candy-accounting": (QueueName.candyConfirmed, 1), "stats": (QueueName.statsSettled, 1),
        "notifier": (QueueName.notifierSettled, 1), "dead-letter": (QueueName.deadLetters, 1),
    ]
    private static let requests = 100

    /// For each service in order, stops the service, lets messages accumulate in its queue, and times its restart.
    static func measure(_ testbed: Testbed, _ session: Session, starts: Int) async throws -> [StartUp] {
        var results: [StartUp] = []
        for service in TestSystem.services where starts > 0 {
            guard let (queue, minWaiting) = queues[service] else { continue }
            session.log.line("Starting \(service) while messages wait for it")
            var times: [Double] = []
            for _ in 0..<starts { times.append(try await start(service, queue, minWaiting, testbed, session)) }
            results.append(StartUp(service: service, milliseconds: times.sorted()[times.count / 2]))
        }
        return results
    }

    private static func start(
        _ service: String, _ queue: String, _ minWaiting: Int, _ testbed: Testbed, _ session: Session
    ) async throws -> Double {
        await testbed.end(service)
        let batch = try await session.newBatch(rate: nil, count: requests)
        try await session.publish(batch)
        if service == "dead-letter" {
            let malformed = AMQPMessage(body: Array("not JSON".utf8))
            var channel = try RawChannel(testbed.system.amqpURL)
            try channel.publish(malformed, to: Exchange.bookings, key: RoutingKey.bookingRequest)
            channel.close()
        }
        try await eventually("messages wait for \(service)", within: 30) {
            try await waiting(in: queue, testbed) >= minWaiting
        }
        let time = try await onThread {
            var connection = try AMQPConnection(to: AMQPAddress.list(testbed.system.amqpURL)[0], name: "caramelo-bench")
            try connection.openChannel(1)
            let start = monotonicNow
            try testbed.system.start(service)
            // The count includes only ready messages, so it drops as soon as the service receives a message.
            let count = try connection.declareQueue(queue, isPassive: true, channel: 1).messages
            while try connection.declareQueue(queue, isPassive: true, channel: 1).messages >= count {
                guard monotonicNow - start < 30_000_000_000 else { throw TestFailure("\(service) takes no message") }
                wait(for: connection.socket, until: monotonicNow + 1_000_000)
            }
            let time = Double(monotonicNow - start) / 1e6
            connection.close()
            return time
        }
        try await testbed.system.ready()
        try await session.waitForOutcomes(of: batch)
        return time
    }

    private static func waiting(in queue: String, _ testbed: Testbed) async throws -> Int {
        try await onThread {
            var connection = try AMQPConnection(to: AMQPAddress.list(testbed.system.amqpURL)[0], name: "caramelo-bench")
            try connection.openChannel(1)
            let count = try connection.declareQueue(queue, isPassive: true, channel: 1).messages
            connection.close()
            return count
        }
    }
}
