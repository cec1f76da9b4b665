import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

/// Bulk edits.
extension DeadLetterTests {
    /// A request as MassTransit sends it, with its id in the wrong field.
    private func envelope(_ request: SampleRequest) -> ClientMessage {
        let message = """
            {"order": "\(request.id)", "passengerName": "Vera Lara", "passengerAge": 37, "email": "vera@example.com", \
            "destination": "Cali", "hasPet": false}
            """
        let body = #"{"messageId": "1", "messageType": ["urn:message:Reserva"], "message": \#(message), "headers": {}}"#
        return ClientMessage("booking.request", Array(body.utf8))
    }

    /// Returns the word that follows `text` in `output`.
    private func word(after text: String, in output: String) -> String {
        output.components(separatedBy: text).dropFirst().first.map { String($0.prefix { !$0.isWhitespace }) } ?? ""
    }

    private func bodies(_ system: TestSystem, _ arguments: String...) async throws -> [String] {
        let result = try await run(
            TestEnvironment.binaries + "/dead-letter", ["list", "--json"] + arguments, environment: system.environment)
        return try result.output.split(separator: "\n").map {
            let letter = try JSONSerialization.jsonObject(with: Data($0.utf8)) as? [String: Any]
            return letter?["body"] as? String ?? ""
        }
    }

    @Test("600 letters with one fault are fixed by one bulk edit, restored by undo, and booked")
    func bulkEdit() async throws {
        try await TestSystem.with(["booking-intake", "pricing", "stats", "dead-letter"]) { system in
            let requests = (0..<600).map { _ in SampleRequest() }
            try await system.client.publish(requests.map(envelope), timeout: .hang)
            try await eventually("600 letters") { try await count(system) == 600 }
            let summary = try await command(system, "summary", "--json")
            #expect(
                summary.contains("request_id is missing; ") && summary.contains("the body is in MassTransit's envelope")
            )
            let before = try await bodies(system)

            let fix = ["--reason=no_request_id", "--unpack", "--rename=order=request_id"]
            let plan = try await command(system, "edit", fix[0], fix[1], fix[2], "--dry-run")
            #expect(plan.contains("600 letters would be changed, 600 of them valid afterwards"), "\(plan)")
            #expect(plan.contains(#"+   "request_id": ""#))
            #expect(try await bodies(system) == before)
            let refused = try await command(system, "edit", "--reason", "no_request_id", "--set", "x=1", status: 1)
            #expect(refused.contains("600 letters skipped") && refused.contains("not valid"))

            let edited = try await command(
                system, "edit", fix[0], fix[1], fix[2], "--as", "Ana", "--why", "an envelope")
            #expect(edited.contains("600 letters edited"), "\(edited)")
            let action = word(after: "dead-letter undo ", in: edited)
            let id = try await letters(system, "--limit", "1").first?["id"] as? String ?? ""
            let shown = try await command(system, "show", id)
            let event = "edited by Ana (unverified, login \(system.login)): an envelope  (\(action))"
            #expect(shown.components(separatedBy: event).count == 2, "\(shown)")
            #expect(try await command(system, "undo", action).contains("600 letters restored"))
            #expect(try await bodies(system) == before)
            #expect(try await command(system, "undo", action, status: 1).contains("already undone"))

            _ = try await command(system, "edit", fix[0], fix[1], fix[2])
            let replayed = try await command(system, "replay", "--reason", "no_request_id")
            #expect(replayed.contains("600 sent, 600 took effect"))
            try await eventually("all are booked") { try await system.report().bookingsConfirmed == 600 }
        }
    }

    @Test(
        "bodies fixed in a file are imported as edits, and the others are skipped with a reason")
    func fixedFile() async throws {
        try await TestSystem.with(["booking-intake", "dead-letter"]) { system in
            let requests = (0..<30).map { _ in SampleRequest() }
            try await system.client.publish(requests.map(envelope), timeout: .hang)
            try await eventually("30 letters") { try await count(system) == 30 }
            let ids = try await letters(system).compactMap { $0["id"] as? String }
            _ = try await command(system, "discard", ids[0], "--why", "a test")
            let file = TestEnvironment.folder + "/\(system.name).jsonl"
            let fix = """
                dead-letter export --status all | jq -c '.body |= (fromjson | .message | {request_id: .order, \
                passenger_name: .passengerName, passenger_age: .passengerAge, email, destination} \
                | if .request_id == "\(requests[1].id)" then .request_id = "no id" else . end | tojson)' > \(file)
                dead-letter import --as Ana < \(file)
                """
            var environment = system.environment
            environment["PATH"] = "\(TestEnvironment.binaries):/usr/bin:/bin"
            let imported = try await run("/bin/sh", ["-c", fix], environment: environment)
            #expect(imported.status == 1)
            #expect(imported.output.contains("30 letters imported: 28 edited"), "\(imported.output)")
            #expect(
                imported.errors.contains("discarded") && imported.errors.contains("not valid"), "\(imported.errors)")
            #expect(try await bodies(system).count { $0.hasPrefix(#"{"request_id""#) } == 28)
            let again = try await run("/bin/sh", ["-c", "dead-letter import < \(file)"], environment: environment)
            #expect(again.output.contains("0 edited, 28 known and unchanged"))
            let action = word(after: "dead-letter undo ", in: imported.output)
            #expect(try await command(system, "undo", action).contains("28 letters restored"))
            #expect(try await bodies(system).count { $0.hasPrefix(#"{"messageId""#) } == 29)
        }
    }
}
