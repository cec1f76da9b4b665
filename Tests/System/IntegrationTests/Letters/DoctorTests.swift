import CarameloAMQP
import CarameloSupport
import Foundation
import Testing

@Suite("dead-letter doctor", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct DoctorTests {
    private struct Finding: Decodable {
        let subject: String
        let problem: String
        /// The suggested fix. `mend` is the key in the JSON output.
        let mend: String
    }

    /// The start of a policy's JSON, up to the value of `definition`. The priority overrides the policies in the
    /// broker's definitions file.
    private static let policy =
        #"{"pattern": "^pricing.accepted$", "apply-to": "queues", "priority": 1, "definition": "#

    private func doctor(
        _ system: TestSystem, _ arguments: [String] = []
    ) async throws -> (status: Int32, output: String, errors: String) {
        try await run(
            TestEnvironment.binaries + "/dead-letter", ["doctor"] + arguments,
            environment: system.environment.merging([
                "ADMIN_URL": system.adminURL, "AMQP_URL": system.amqpURL(of: "monitor"),
            ]) { $1 })
    }

    private func findings(_ system: TestSystem) async throws -> [Finding] {
        let result = try await doctor(system, ["--json"])
        #expect(result.errors == "")
        let found = try result.output.split(separator: "\n").map { line in
            try JSONDecoder().decode(Finding.self, from: Data(line.utf8))
        }
        #expect(result.status == (found.isEmpty ? 0 : 1))
        #expect(found.allSatisfy { !$0.mend.isEmpty })
        return found
    }

    /// Waits until the doctor reports each wanted finding, given as a subject and a substring of the problem. The
    /// broker's statistics lag by a few seconds.
    private func expectFindings(_ wanted: [(String, String)], _ system: TestSystem) async throws {
        var last: [Finding] = []
        func missing() -> [(String, String)] {
            wanted.filter { want in !last.contains { $0.subject == want.0 && $0.problem.contains(want.1) } }
        }
        try? await eventually("all of it") {
            last = try await findings(system)
            return missing().isEmpty
        }
        #expect(missing().isEmpty, "only: \(last.map { "\($0.subject) \($0.problem)" }.joined(separator: "\n"))")
    }

    @Test("reports extra policies, bindings and consumers, and reports no problem once they are removed")
    func extraObjects() async throws {
        try await TestSystem.with(isLong: true) { system in
            let healthy = try await doctor(system)
            #expect(healthy.status == 0)
            #expect(healthy.output.hasPrefix("No problems found: "))

            let vhost = system.name
            let policy = Self.policy
            try await system.broker(
                "PUT", "policies/\(vhost)/short", policy + #"{"delivery-limit": 3, "max-length": 9}}"#)
            try await system.broker("PUT", "operator-policies/\(vhost)/old", policy + #"{"message-ttl": 99999}}"#)
            try await system.broker(
                "PUT", "policies/\(vhost)/else",
                #"{"pattern": "^bookings$", "apply-to": "exchanges", "definition": {"alternate-exchange": "amq.fanout"}}"#
            )
            try await system.broker("POST", "bindings/\(vhost)/e/booking_notifications/q/pricing.accepted", "{}")
            try await system.broker("POST", "bindings/\(vhost)/e/booking_notifications/e/bookings", "{}")
            try await system.broker(
                "PUT", "queues/\(vhost)/stats.old", #"{"durable": true, "arguments": {"x-queue-type": "quorum"}}"#)
            try await system.broker(
                "PUT", "queues/\(vhost)/theirs",
                #"{"durable": true, "arguments": {"x-dead-letter-exchange": "nowhere"}}"#)
            // The doctor must ignore a queue that belongs to an upstream system.
            try await system.broker("POST", "bindings/\(vhost)/e/booking_notifications/q/theirs", "{}")
            var raw = try RawChannel(system.amqpURL)
            try raw.consume("retry.1min")

            try await expectFindings(
                [
                    ("queue pricing.accepted", "policy short"), ("queue pricing.accepted", "operator policy old"),
                    ("queue pricing.accepted", "delivery-limit 3"), ("queue pricing.accepted", "max-length 9"),
                    ("queue pricing.accepted", "message-ttl 99999"),
                    ("exchange bookings", "alternate exchange amq.fanout"),
                    ("binding booking_notifications → pricing.accepted", "not declared by Caramelo"),
                    ("binding booking_notifications → bookings", "not declared by Caramelo"),
                    ("queue retry.1min", "has a consumer"),
                ], system)
            #expect(try await !findings(system).contains { $0.subject.contains(/theirs|stats\.old/) })
            #expect(try await doctor(system).output.contains("Warning: The queue stats.old"))

            for address in try await findings(system).map(\.mend) where address.hasPrefix("curl") {
                // Runs the suggested fix, with real credentials in place of USER.
                let words = address.replacing("USER", with: "guest:guest").replacing("'", with: "").split(
                    separator: " ")
                #expect(try await run("/usr/bin/curl", ["-fsS"] + words.dropFirst().map(String.init)).status == 0)
            }
            for policy in ["policies/\(vhost)/short", "operator-policies/\(vhost)/old", "policies/\(vhost)/else"] {
                try await system.broker("DELETE", policy)
            }
            for queue in ["stats.old", "theirs"] { try await system.broker("DELETE", "queues/\(vhost)/\(queue)") }
            raw.close()
            var last: [Finding] = []
            try? await eventually("all is well again") {
                last = try await findings(system)
                return last.isEmpty
            }
            #expect(last.isEmpty, "\(last.map { "\($0.subject) \($0.problem)" }.joined(separator: "\n"))")
        }
    }

    @Test("reports objects that are missing or differ from their declaration")
    func changed() async throws {
        try await TestSystem.with { system in
            let vhost = system.name
            await system.endServices()
            try await system.broker(
                "DELETE", "bindings/\(vhost)/e/event_bundles/q/pricing.accepted/bundled.booking.accepted")
            try await system.broker("DELETE", "queues/\(vhost)/stats.settled")
            try await system.broker("DELETE", "exchanges/\(vhost)/customer_events")
            try await system.broker("DELETE", "exchanges/\(vhost)/dead-letters")
            try await system.broker("PUT", "exchanges/\(vhost)/dead-letters", #"{"type": "fanout", "durable": true}"#)
            try await system.broker("DELETE", "queues/\(vhost)/pricing.quotes")
            try await system.broker(
                "PUT", "queues/\(vhost)/pricing.quotes",
                #"{"durable": true, "arguments": {"x-queue-type": "quorum", "x-message-ttl": 5}}"#)
            try await system.broker("DELETE", "queues/\(vhost)/notifier.settled")
            // The queue is auto-delete instead of non-durable, because RabbitMQ 4.3 refuses non-durable queues.
            try await system.broker(
                "PUT", "queues/\(vhost)/notifier.settled", #"{"durable": true, "auto_delete": true}"#)

            var raw = try RawChannel(system.amqpURL)
            try raw.publish([1], to: "retry.3s", key: "a-queue-that-is-gone")
            try await expectFindings(
                [
                    ("binding event_bundles → pricing.accepted", "'bundled.booking.accepted' is missing"),
                    ("queue stats.settled", "does not exist"), ("exchange customer_events", "does not exist"),
                    ("exchange dead-letters", "is fanout, where topic and durable is declared"),
                    ("queue pricing.quotes", "x-message-ttl is 5, declared 30000"),
                    ("queue notifier.settled", "it is transient"),
                    // RabbitMQ 4 reports "classic" if the queue type is not set.
                    ("queue notifier.settled", "x-queue-type is"), ("queue notifier.settled", "declared quorum"),
                    ("queue booking-intake.requests", "has no consumer"),
                    ("queue retry.3s", "1 expired message can't be dead-lettered"),
                ], system)
        }
    }

    @Test("warns about a delivery limit only if the limit is too low")
    func limits() async throws {
        try await TestSystem.with { system in
            let policy = Self.policy + #"{"delivery-limit": "#
            // Earlier versions refuse such a policy.
            let unlimited = try await system.brokerVersion()[0] >= 4 ? [(-1, false)] : []
            for (limit, isTooLow) in [(1_000_000, false), (20, false), (5, true)] + unlimited {
                try await system.broker("PUT", "policies/\(system.name)/limit", policy + "\(limit)}}")
                var found: [Finding] = []
                func isAsExpected() -> Bool {
                    found.contains { $0.problem.contains("delivery-limit \(limit)") } == isTooLow
                        && found.isEmpty == !isTooLow
                }
                try? await eventually("the policy \(limit) is judged") {
                    found = try await findings(system)
                    return isAsExpected()
                }
                #expect(
                    isAsExpected(), "\(limit): \(found.map { "\($0.subject) \($0.problem)" }.joined(separator: "\n"))")
            }
        }
    }

    @Test("works without the broker's statistics, and says which checks are skipped")
    func noStatistics() async throws {
        try await PrivateServers.with("no-statistics", only: "rabbitmq") { privateServers in
            try await TestSystem.with(servers: privateServers.servers) { system in
                try await TestEnvironment.evaluate(
                    "application:set_env(rabbitmq_management, disable_management_stats, true).",
                    in: privateServers.folder)
                let result = try await doctor(system)
                #expect(result.status == 0, "\(result)")
                #expect(
                    result.output.contains("No problems found: ") && result.output.contains("Consumers are not checked")
                )
            }
        }
    }

    @Test("has distinct exit statuses for usage errors and for a broker that is unreachable or refuses it")
    func statuses() async throws {
        try await TestSystem.with([]) { system in
            #expect(try await doctor(system, ["--nonsense"]).status == 2)
            #expect(try await doctor(system, ["--url", "ftp://host"]).status == 2)
            #expect(try await doctor(system, ["--url", "http://127.0.0.1:1"]).status == 4)
            let host = system.adminURL.dropFirst("http://".count)
            let refused = try await doctor(system, ["--url", "http://guest:secret@\(host)"])
            #expect(refused.status == 4)
            #expect(!refused.errors.contains("secret"))
            let missing = try await doctor(system, ["--vhost", "no such/vhost"])
            #expect(missing.status == 1)
            #expect(missing.output.contains("the vhost does not exist"))
        }
    }
}
