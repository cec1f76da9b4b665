import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("Quarantine", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct QuarantineTests {
    private static let services = ["booking-intake", "pricing", "dead-letter"]

    @Test(
        "only messages that crash or hang their consumer, or exhaust its memory, become dead letters")
    func poison() async throws {
        try await TestSystem.with(Self.services, hasBrokerUsers: true, isLong: true) { system in
            var names = (1...300).map { "Guest \($0)" }
            for (index, name) in ["Crash", "Hang", "Hog"].enumerated() { names.insert(name, at: 60 * (index + 1)) }
            let requests = names.map { name in
                var request = SampleRequest()
                request.name = name
                return request
            }
            try await system.client.publish(
                requests.map { ClientMessage("booking.request", $0.body) }, timeout: .hang)
            let starts = try await restarting("poison-consumer", in: system) {
                let letters = try await system.deadLetters()
                return letters.count >= 3
            }
            let letters = try await system.deadLetters()
            #expect(letters.count == 3)
            for letter in letters {
                #expect(letter["queue"] as? String == "notifier.settled")
                #expect(letter["reason"] as? String == "killed_consumer")
                let body = letter["body"] as? String ?? ""
                #expect(["Crash", "Hang", "Hog"].contains { body.contains("\"\($0)\"") })
            }
            try await eventually("all guests are handled") {
                let logged = system.replicas(of: "poison-consumer").map(\.logged).joined()
                return (1...300).allSatisfy { logged.contains("passenger=Guest \($0)\n") }
                    || (1...300).allSatisfy { logged.contains("\"Guest \($0)\"") }
            }
            #expect(
                system.replicas(of: "poison-consumer").contains { $0.logged.contains(/CRITICAL .* crashed signal=/) })
            // Each message kills the service three times at most. After that only the quarantine's process dies.
            #expect(starts <= 1 + 3 * 3)
            let isRunning = system.replicas(of: "poison-consumer").last?.isRunning
            #expect(isRunning == true)
        }
    }

    @Test("ten replicas fetch no more messages at once than is safe in RabbitMQ before 4.1.1")
    func fewAtATime() async throws {
        try await TestSystem.with([], hasBrokerUsers: false) { system in
            let first = try system.start("poison-consumer")
            try await eventually("the queues exist") { first.logged.contains(/connected broker.*=consume/) }
            first.signal(SIGKILL)
            await first.end()
            let queue = QueueName.quarantine(of: QueueName.notifierSettled)
            var raw = try RawChannel(system.amqpURL)
            // The handler hangs on these messages, so each replica holds its batch until its watchdog ends it.
            let example = try Data(contentsOf: projectFile("Shared/AsyncAPI/examples/booking.confirmed.promotion.json"))
            var outcome = try #require(JSONSerialization.jsonObject(with: example) as? [String: Any])
            outcome["passenger_name"] = "Hang"
            let body = Array(try JSONSerialization.data(withJSONObject: outcome))
            for _ in 1...1_000 { try raw.publish(body, to: "", key: queue, headers: ["caramelo-starts": .int(1)]) }
            try await eventually("the messages wait") { try raw.counts(of: queue)?.messages == 1_000 }

            let replicas = try (1...10).map { _ in try system.start("poison-consumer") }
            var peak = 0
            try await eventually("every replica has held a batch, and several have at the same time") {
                // A quorum queue counts each fetched message as a consumer until the message is settled.
                peak = max(peak, try raw.counts(of: queue)?.consumers ?? 0)
                return peak >= 10 && replicas.allSatisfy { $0.logged.contains("a handler hangs") }
            }
            #expect(peak <= 32)
        }
    }

    /// Restarts a service whenever it exits, until `isOver` returns true.
    /// - Returns: the number of starts.
    private func restarting(
        _ service: String, in system: TestSystem, until isOver: () async throws -> Bool
    ) async throws -> Int {
        var starts = 0
        try await eventually("three messages are dead letters") {
            if system.replicas(of: service).last?.isRunning != true {
                try system.start(service)
                starts += 1
            }
            try await Task.sleep(for: .milliseconds(500))
            return try await isOver()
        }
        return starts
    }
}
