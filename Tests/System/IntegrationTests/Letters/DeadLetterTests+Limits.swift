import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Testing

/// Safeguards against discarding or losing letters by accident.
extension DeadLetterTests {
    @Test("a dry run is refused, and changes nothing, if the operation does not support dry runs")
    func noDryRun() async throws {
        try await TestSystem.with(["dead-letter"]) { system in
            try await system.client.publish([makeLetter(Array("no JSON".utf8), reason: "x")], timeout: .hang)
            try await eventually("it is kept") { try await count(system) == 1 }
            let fields = #""status": "open", "by": "ana", "why": "a test""#
            for (operation, flag) in [
                ("discard", #""dry_run": true"#), ("discard", #""preview": "yes""#), ("discard", #""dryRun": true"#),
                ("pause", #""preview": true, "replay": "r""#), ("undo", #""dry_run": true, "action": "a""#),
            ] {
                let reply = try await system.ask("dead-letter.\(operation)", "{\(fields), \(flag)}")
                #expect(reply.problems?.contains { flag.hasPrefix("\"\($0.field)\"") } == true, "\(operation) \(flag)")
            }
            #expect(try await count(system) == 1)
            _ = try? await system.ask("dead-letter.discard", #"{\#(fields), "dry_run": false, "preview": null}"#)
            #expect(try await count(system) == 0)
        }
    }

    @Test("when the dead-letter queue is full, a service holds back new letters, and none is lost")
    func fullQueue() async throws {
        try await TestSystem.with([], hasBrokerUsers: true) { system in
            func limit() async throws -> Int? {
                let queue = try await system.broker("GET", "queues/\(system.name)/dead-letters") as? [String: Any]
                return (queue?["effective_policy_definition"] as? [String: Any])?["max-length"] as? Int
            }
            try await eventually("the shipped limit") { try await limit() == 1_000_000 }
            try await system.broker(
                "PUT", "operator-policies/\(system.name)/small",
                #"{"pattern": "^dead-letters$", "apply-to": "queues", "definition": {"max-length": 5}}"#)
            try await eventually("the lower limit") { try await limit() == 5 }
            let intake = try system.start("booking-intake")
            var raw = try RawChannel(system.amqpURL)
            var sent = 0
            // A full quorum queue begins to refuse messages only after a short delay.
            try await eventually("a letter is refused") {
                sent += 1
                try raw.publish(Array("no JSON \(sent)".utf8), key: "booking.request")
                return intake.logged.contains("refused")
            }
            try system.start("dead-letter")
            try await eventually("all are kept, each once") { try await count(system) == sent }
        }
    }
}
