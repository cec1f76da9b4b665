import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

/// Sends many messages of a route, and requires that they are handled and that no service exits.
struct ExtremeSender {
    static let services = TestSystem.services + ["assistant"]

    let system: TestSystem

    private var processes: [ServiceProcess] { Self.services.flatMap(system.replicas) }

    private func requireRunning(while activity: String) throws {
        for process in processes {
            try #require(process.isRunning, "\(process.name) ended while \(activity): \(process.logged.suffix(3_000))")
        }
    }

    /// Like `eventually`, but fails as soon as a service exits.
    func wait(_ what: String, until condition: () async throws -> Bool) async throws {
        try await eventually(what) { processes.allSatisfy(\.isRunning) ? try await condition() : true }
        try requireRunning(while: "waiting until \(what)")
    }

    /// Sends the messages and requires a reply to each. The batches are small, because queued queries expire.
    /// - Returns: the replies, in the order of the messages.
    @discardableResult
    func ask(_ key: String, _ bodies: [String]) async throws -> [[String: Any]] {
        let isNamed = RouteTable.all.contains { $0.key == key && $0.named != nil }
        let key = isNamed ? RoutingKey.own(key, of: "tests") : key
        var raw = try RawChannel(system.amqpURL)
        try raw.listen("replies")
        var replies = [[String: Any]](repeating: [:], count: bodies.count)
        for start in stride(from: 0, to: bodies.count, by: 16) {
            var outstanding = Dictionary(
                uniqueKeysWithValues: bodies.indices[start...].prefix(16).map { (UUID().uuidString, $0) })
            for (id, index) in outstanding {
                try raw.publish(Array(bodies[index].utf8), key: key, replyTo: "replies", correlationID: id)
            }
            let end = ContinuousClock.now + .hang
            while !outstanding.isEmpty {
                for reply in try raw.take(outstanding.count, within: 0.2).map(\.message) {
                    guard let index = outstanding.removeValue(forKey: reply.correlationID ?? "") else { continue }
                    replies[index] = try JSONSerialization.jsonObject(with: Data(reply.body)) as? [String: Any] ?? [:]
                }
                try requireRunning(while: "handling \(key)")
                try #require(.now < end, "no reply to \(key): \(outstanding.values.map { bodies[$0].prefix(300) })")
                await Task.yield()
            }
        }
        raw.close()
        return replies
    }

    /// Publishes without `reply_to`, and waits until each queue of the route has handled all of the messages.
    func send(_ key: String, _ bodies: [String]) async throws {
        let route = try #require(RouteTable.all.first { $0.key == key })
        // Use small batches for a queue whose messages expire.
        let size = route.isAboutDeadLetters ? 50 : max(1, bodies.count)
        for start in stride(from: 0, to: bodies.count, by: size) {
            let messages = bodies[start...].prefix(size).map { body in
                route.kind == .event
                    ? ClientMessage(RoutingKey.bundled(key), Array(body.utf8), to: Exchange.eventBundles)
                    : ClientMessage(key, Array(body.utf8))
            }
            var targets: [String: Int] = [:]
            for queue in route.queues { targets[queue] = try await handled(queue) + messages.count }
            try await system.client.publish(messages, timeout: .hang)
            for (queue, target) in targets {
                try await wait("\(key) is handled in \(queue)") { try await handled(queue) >= target }
            }
        }
        // booking-intake stores some commands when it consumes them, and executes them later.
        if route.needsIntake { try await wait("\(key) is executed") { try await system.storedCommands() == 0 } }
    }

    private func handled(_ queue: String) async throws -> Int {
        let service = system.replicas(of: String(queue.prefix { $0 != "." }))[0]
        let series = "messaging_client_consumed_messages_total{messaging_destination_name=\"\(queue)\"} "
        let line = try await service.get("metrics").body.split(separator: "\n").first { $0.hasPrefix(series) }
        return line.flatMap { Int($0.dropFirst(series.count)) } ?? 0
    }
}

extension Route {
    var isErasure: Bool { key == RoutingKey.customerForget }
    var isAboutDeadLetters: Bool { queues == [QueueName.deadLetterOperations] }

    /// Whether booking-intake handles the route, or has the data for the reply.
    var needsIntake: Bool { kind == .query ? !isAboutDeadLetters : queues.contains { $0.hasPrefix("booking-intake.") } }
}
