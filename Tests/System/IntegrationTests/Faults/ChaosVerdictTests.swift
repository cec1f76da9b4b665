import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("The chaos verdict on an installation", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct ChaosVerdictTests {
    private struct Verdict: Decodable {
        struct Setup: Decodable { let requiresFlight: Bool }
        struct Checkouts: Decodable { let guaranteed: Int }
        struct Trips: Decodable { let exchanged: Int }
        struct Observation: Decodable { let kind, subject: String }
        struct Counts: Decodable {
            let trips: Trips?
            let ledgerRows: Int?
            let outcomes: [String: Int]
            let checkouts: Checkouts?
        }

        let setup: Setup
        let counts: Counts
        let findings: [[String: String]]
        let unchecked: [[String: String]]
        let observed: [Observation]?

        var uncheckedSubjects: Set<String?> { Set(unchecked.map { $0["subject"] }) }
        var unhealthy: Set<String?> { Set(findings.filter { $0["kind"] == "unhealthy" }.map { $0["subject"] }) }
    }

    /// Runs the command of the Helm chart's Job as the shipped broker user `chaos`.
    /// - Parameter isRestricted: whether the user is forbidden to read `booking_outcomes` and to send health queries.
    private func verdict(on system: TestSystem, isValid: Bool, isRestricted: Bool = false) async throws -> Verdict {
        if isRestricted {
            let user = "chaos-\(system.name)"
            try await system.broker(
                "PUT", "permissions/\(system.name)/\(user)",
                #"{"configure": ".*", "write": ".*", "read": "^(?!booking_outcomes)"}"#)
            try await system.broker(
                "PUT", "topic-permissions/\(system.name)/\(user)",
                #"{"exchange": "bookings", "write": "^(?!query.health)", "read": ".*"}"#)
        }
        let url = system.amqpURL(of: "chaos")
        let options = ["--amqp-url", url, "--yes", "--json", "--seconds", "6", "--rate", "100", "--seed", "1"]
        let result = try await run(
            TestEnvironment.binaries + "/caramelo-chaos", options + (isValid ? [] : ["--patience", "4"]))
        try #require(result.status == (isValid ? 0 : 1), "\(result.output)\(result.errors)")
        #expect(result.output.contains("Not checked: mail delivery"))
        let lastLine = try #require(result.output.split(separator: "\n").last)
        return try JSONDecoder().decode(Verdict.self, from: Data(lastLine.utf8))
    }

    @Test("is valid with required flights, short holds and a tariff, and includes checkouts and trips")
    func healthy() async throws {
        let settings = ["REQUIRE_FLIGHT": "1", "HOLD_MAX_SECONDS": "600"]
        try await TestSystem.with(hasBrokerUsers: true, environment: settings) { system in
            let rules = #"{"rules": [{"name": "All", "percent": 20, "tax_percent": 19, "promotion": 0}]}"#
            let reply: CommandReply = try await system.ask("tariff.set", rules)
            try #require(reply.revision == 1)
            let verdict = try await verdict(on: system, isValid: true)
            #expect(verdict.setup.requiresFlight)
            #expect(verdict.uncheckedSubjects == ["dead letters", "mail delivery", "prices from a tariff"])
            #expect(try await system.ask("query.tariff", "{}", as: Tariff.self).revision == 1)
            #expect((verdict.counts.checkouts?.guaranteed ?? 0) > 0)
            #expect((verdict.counts.trips?.exchanged ?? 0) > 0 && (verdict.counts.ledgerRows ?? 0) > 0)
            #expect(verdict.counts.outcomes["confirmed", default: 0] > 50)
            #expect(try await system.bookings("status = 'confirmed'") == 0)
            #expect(try await system.deadLetters().isEmpty)
        }
    }

    @Test("lists the checks that the permissions and settings prevent")
    func restricted() async throws {
        try await TestSystem.with(hasBrokerUsers: true, environment: ["HOLD_MAX_SEATS": "0"]) { system in
            let verdict = try await verdict(on: system, isValid: true, isRestricted: true)
            #expect(!verdict.setup.requiresFlight)
            #expect(verdict.observed == nil)
            #expect(verdict.uncheckedSubjects.isSuperset(of: ["booking_outcomes", "consumers", "holds"]))
        }
    }

    @Test("names each service that is dead or frozen", arguments: [SIGKILL, SIGSTOP])
    func stopped(by signal: Int32) async throws {
        try await TestSystem.with(hasBrokerUsers: true) { system in
            for service in ["notifier", "dead-letter"] { system.replicas(of: service)[0].signal(signal) }
            let verdict = try await verdict(on: system, isValid: false)
            #expect(verdict.unhealthy.isSuperset(of: ["notifier", "dead-letter"]))
            let kinds = try #require(verdict.observed).filter { $0.subject == "notifier" }.map(\.kind)
            // The incident of a frozen service changes its kind when the broker closes the service's connections.
            #expect(kinds == ["stopped"] || signal == SIGSTOP && kinds == ["no-reply"])
        }
    }

    @Test("is invalid, and names the missing comparison, if stats cannot be queried")
    func withoutStats() async throws {
        try await TestSystem.with(TestSystem.services.filter { $0 != "stats" }, hasBrokerUsers: true) { system in
            let verdict = try await verdict(on: system, isValid: false)
            #expect(verdict.unhealthy.contains("stats"))
            #expect(verdict.uncheckedSubjects.contains("results"))
        }
    }

    @Test("is invalid if shops receive no outcomes")
    func unbound() async throws {
        try await TestSystem.with(hasBrokerUsers: true) { system in
            try await system.broker(
                "DELETE", "bindings/\(system.name)/e/event_bundles/e/booking_outcomes/for%252Fpublishers")
            let lost = try await verdict(on: system, isValid: false).findings.filter { $0["kind"] == "lost" }
            #expect(lost.contains { $0["problem"]?.hasSuffix("through booking_outcomes") == true })
        }
    }
}
