import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

extension AssistantTests {
    @Test("finds flights with its own broker user, and reports a missing permission")
    func flights() async throws {
        try await TestSystem.with(["booking-intake", "pricing", "assistant"], hasBrokerUsers: true) { system in
            let flight =
                #"{"flight_id": "F7", "destination": "Cali", "departs_at": "2090-01-01T02:00:00Z", "seats": 9}"#
            _ = try await system.client.ask("flight.schedule", Array(flight.utf8), timeout: .hang)
            let next = try await ask(system, "When is the next flight to Cali?")
            #expect(next.text.contains("F7") && next.text.contains("31 December 2089 at 21:00"), "\(next)")
            #expect(try await ask(system, "¿Hay vuelos a Cali el 31 de diciembre de 2089?").text.contains("F7"))

            let permissions = #"{"exchange": "bookings", "write": "^query\\.(destinations|quote)$", "read": ".*"}"#
            _ = try await system.broker("PUT", "topic-permissions/\(system.name)/assistant-\(system.name)", permissions)
            for replica in system.replicas(of: "assistant") {
                replica.signal(SIGTERM)
                await replica.end()
            }
            try system.start("assistant")
            try await system.ready()
            let refused = try await ask(system, "When is the next flight to Cali?")
            #expect(refused.by == "unavailable" && refused.text.contains("may not ask query.flights"), "\(refused)")
        }
    }

    @Test("accepts the number of a suggestion in a conversation")
    func conversation() async throws {
        try await TestSystem.with(["booking-intake", "pricing", "assistant"]) { system in
            let lines = ["How much is a hotel in Cali?", "7", "1", "and with a dog?"]
            let script = #"program=$1 timeout=$2; shift 2; printf '%s\n' "$@" | "$program" ask --timeout "$timeout""#
            let done = try await run(
                "/bin/sh", ["-c", script, "sh", TestEnvironment.binaries + "/bookings", "\(hangSeconds)"] + lines,
                environment: ["AMQP_URL": system.amqpURL])
            let replies = done.output.split(separator: "\n")
            try #require(done.status == 0 && replies.count == 2, "\(done)")
            #expect(replies[0].contains("208,000 pesos") && replies[1].contains("248,000 pesos"))
            for line in ["“hotel”", "  1. How much is a flight to Cali?", "Choose a number", "to Cali with a pet?"] {
                #expect(done.errors.contains(line), "\(done.errors)")
            }
        }
    }
}
