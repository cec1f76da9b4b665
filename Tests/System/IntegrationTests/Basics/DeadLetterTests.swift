import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

/// An operator handles dead letters on the command line, and the report shows the effect.
@Suite("Dead letters", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct DeadLetterTests {
    static let services = ["booking-intake", "pricing", "candy-accounting", "stats", "dead-letter"]

    /// Builds a dead letter with the headers that a service adds to a message that it could not process.
    func makeLetter(
        _ body: [UInt8], id: String = UUID().uuidString, queue: String = "booking-intake.requests", reason: String,
        detail: String = "it would not", key: String = "booking.request"
    ) -> ClientMessage {
        let time = Timestamp.now.description
        return ClientMessage(
            queue, body, to: "dead-letters", messageID: id,
            headers: [
                "caramelo-queue": .text(queue), "caramelo-reason": .text(reason), "caramelo-detail": .text(detail),
                "caramelo-service": .text("booking-intake"), "caramelo-attempts": .int(6),
                "caramelo-failed-at": .text(time), "caramelo-exchange": .text("bookings"),
                "caramelo-routing-key": .text(key),
            ])
    }

    /// Runs `dead-letter`, expects the given exit status, and returns standard output and standard error.
    func command(
        _ system: TestSystem, _ arguments: String..., status: Int32 = 0
    ) async throws -> String {
        let result = try await run(
            TestEnvironment.binaries + "/dead-letter", arguments, environment: system.environment)
        #expect(result.status == status, "\(arguments): \(result.output)\(result.errors)")
        return result.output + result.errors
    }

    /// Returns the letters that `dead-letter list --json` prints with the given arguments.
    func letters(_ system: TestSystem, _ arguments: String...) async throws -> [[String: Any]] {
        let result = try await run(
            TestEnvironment.binaries + "/dead-letter", ["list", "--json"] + arguments, environment: system.environment)
        return try result.output.split(separator: "\n").map {
            try JSONSerialization.jsonObject(with: Data($0.utf8)) as? [String: Any] ?? [:]
        }
    }

    /// Counts the letters, or returns -1 if the query fails.
    /// - Parameter arguments: an optional reason, followed by an optional status.
    func count(_ system: TestSystem, _ arguments: String...) async throws -> Int {
        var query = LetterQuestion()
        query.limit = 1
        query.selection.reason = arguments.first
        query.selection.status = arguments.count > 1 ? .init(rawValue: arguments[1]) : nil
        let reply = try await system.client.ask(
            "dead-letter.list", query, as: LetterPage.self, timeout: .hang)
        guard case .answered(let page) = reply else { return -1 }
        return page.total ?? -1
    }

    @Test("of 500 letters, one kind is edited and replayed, one is replayed with a canary, and one stays open")
    func threeKinds() async throws {
        try await TestSystem.with(Self.services) { system in
            let valid = (0..<300).map { _ in SampleRequest() }
            let broken = (0..<3).map { number in
                var request = SampleRequest()
                request.id = "not an id \(number)"
                return request
            }
            try await system.client.publish(
                valid.map { makeLetter($0.body, reason: "retries_exhausted", detail: "timeout 12") }
                    + (0..<197).map { makeLetter(Array("no JSON \($0)".utf8), reason: "not_json_object") },
                timeout: .hang)
            // Unlike the prebuilt letters above, these requests fail in booking-intake.
            try await system.client.publish(
                broken.map { ClientMessage("booking.request", $0.body) }, timeout: .hang)
            try await eventually("500 letters") { try await count(system) == 500 }

            let summary = try await command(system, "summary")
            #expect(summary.contains("500 open"))
            #expect(summary.contains("no_request_id") && summary.contains("timeout 12"))

            for (number, letter) in try await letters(system, "--reason", "no_request_id").enumerated() {
                let id = letter["id"] as? String ?? ""
                #expect(try await command(system, "show", id).contains("✘ must be 1 to 64"))
                let refused = try await command(system, "edit", id, "--set", "request_id=still not", status: 1)
                #expect(refused.contains("not valid"))
                _ = try await command(system, "edit", id, "--set", "request_id=mended-\(number)", "--as", "Ana")
            }
            #expect(try await command(system, "replay", "--reason", "no_request_id").contains("3 sent, 3 took effect"))
            let plan = try await command(system, "replay", "--reason", "retries_exhausted", "--dry-run")
            #expect(plan.contains("300 to booking-intake.requests"))
            #expect(try await count(system, "retries_exhausted", "open") == 300)
            let replayed = try await command(system, "replay", "--reason", "retries_exhausted")
            #expect(replayed.contains("300 sent, 300 took effect, 0 failed again"))

            try await eventually("all are booked") {
                try await system.report().bookingsConfirmed == 303
            }
            #expect(try await system.report().totalCollected == 303 * SampleRequest().price)
            #expect(try await count(system) == 197)
            let discarded = try await command(
                system, "discard", "--reason", "not_json_object", "--why", "a test of theirs")
            let action = discarded.split(separator: " ").last.map { $0.trimmingCharacters(in: .whitespacesAndNewlines) }
            #expect(try await count(system) == 0)
            _ = try await command(system, "undo", action ?? "")
            #expect(try await count(system) == 197)
            let all = try await count(system, "retries_exhausted", "all")
            #expect(all == 300)
        }
    }
}
