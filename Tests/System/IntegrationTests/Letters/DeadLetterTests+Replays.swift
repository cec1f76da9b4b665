import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

extension DeadLetterTests {
    @Test("a letter that fails again stops the replay at once, without retries")
    func failsAgain() async throws {
        try await TestSystem.with(["booking-intake", "dead-letter"]) { system in
            try await system.client.publish(
                (0..<10).map { makeLetter(Array("no JSON \($0)".utf8), reason: "retries_exhausted") },
                timeout: .hang)
            // Outside a replay, this cancellation of an unknown booking would be retried later.
            let cancel = Array(#"{"request_id": "nobody"}"#.utf8)
            try await system.client.publish(
                makeLetter(cancel, reason: "was_tried", key: "booking.cancel"), timeout: .hang)
            try await eventually("11 letters") { try await count(system) == 11 }
            let stopped = try await command(system, "replay", "--reason", "retries_exhausted", status: 1)
            #expect(stopped.contains("1 sent, 0 took effect, 1 failed again, 9 not sent"))
            #expect(try await count(system, "retries_exhausted") == 9)
            let failed = try await letters(system, "--reason", "not_json_object")
            #expect(failed.count == 1)
            #expect(failed.first?["attempts"] as? Int == 7)
            let shown = try await command(system, "show", failed.first?["id"] as? String ?? "")
            #expect(shown.contains("sent by") && shown.contains("failed"))
            let cancelled = try await command(system, "replay", "--reason", "was_tried", "--pace", "all", status: 1)
            #expect(cancelled.contains("1 sent, 0 took effect, 1 failed again"))
            let metrics = try await system.replicas(of: "booking-intake")[0].get("metrics").body
            #expect(metrics.contains("caramelo_dead_letter") && !metrics.contains("caramelo_retried_messages_total{"))
        }
    }

    @Test(
        "a replay survives crashes of dead-letter and of the consuming services, and books nothing twice"
    )
    func replayDuringCrashes() async throws {
        try await TestSystem.with(Self.services) { system in
            try system.start("dead-letter")
            let requests = (0..<1_500).map { _ in SampleRequest() }
            try await system.client.publish(
                requests.map { makeLetter($0.body, id: "\($0.id).m", reason: "retries_exhausted") }, timeout: .hang)
            try await eventually("1,500 letters") { try await count(system) == 1_500 }
            var query = LetterQuestion()
            query.selection.reason = "retries_exhausted"
            query.by = "tests"
            query.pace = .all
            query.rate = 300
            let reply = try await system.client.ask(
                "dead-letter.replay", query, as: ReplayReport.self, timeout: .hang)
            guard case .answered(let report) = reply else { throw TestFailure("\(reply)") }
            #expect(report.letters == 1_500)
            for service in ["dead-letter", "booking-intake", "dead-letter", "pricing", "dead-letter"] {
                try await Task.sleep(for: .milliseconds(800))
                try system.crash(service)
            }
            var last: ReplayReport?
            try await eventually("the replay is finished: \(String(describing: last))") {
                var query = LetterQuestion()
                query.replay = report.replay
                let reply = try await system.client.ask(
                    "dead-letter.replays", query, as: ReplayList.self, timeout: .hang)
                guard case .answered(let list) = reply else { return false }
                last = list.replays.first
                return last?.state == .finished
            }
            #expect(last?.succeeded == 1_500)
            try await eventually("all are booked") {
                try await system.report().bookingsConfirmed == 1_500
            }
            #expect(try await system.stored("SELECT count(*) FROM bookings") == 1_500)
            #expect(try await count(system) == 0)
        }
    }

    @Test("identical messages without an id are separate letters, which export and import preserve in full")
    func identicalMessages() async throws {
        try await TestSystem.with(["dead-letter"]) { system in
            var channel = try RawChannel(system.amqpURL)
            var message = AMQPMessage(body: [0xff, 0x00, 0x07] + [UInt8](repeating: 0x80, count: 100_000))
            message.headers = ["caramelo-failed-at": .text("2026-11-21T10:00:00.000Z"), "n": .array([.int(1), .void])]
            message.headers["kinds"] = .table(["d": .decimal(scale: 2, value: 314), "t": .timestamp(7)])
            message.headers["b"] = .bytes([1, 0xff])
            message.headers["double"] = .double(0.5)
            message.headers["on"] = .bool(true)
            message.priority = 3
            message.type = "their.type"
            message.appID = "theirs"
            message.timestamp = 1_700_000_000
            message.contentEncoding = "gzip"
            for _ in 0..<3 { try channel.publish(message, to: "dead-letters", key: "elsewhere") }
            try await eventually("3 letters") { try await count(system) == 3 }
            let listed = try await letters(system)
            #expect(Set(listed.compactMap { $0["id"] as? String }).count == 3)
            #expect((listed[0]["body_base64"] as? String).flatMap { Data(base64Encoded: $0) }?.count == 100_003)
            let refused = try await command(system, "replay", "--queue", "elsewhere", status: 1)
            #expect(refused.contains("does not belong to Caramelo"))
            let lines = try await command(system, "export")
            #expect(lines.split(separator: "\n").count == 3)
            let first = try JSONSerialization.jsonObject(with: Data(lines.split(separator: "\n")[0].utf8))
            let headers = (first as? [String: Any])?["headers"] as? [String: Any]
            #expect((headers?["n"] as? [String: Any])?["array"] != nil)
            #expect(((headers?["kinds"] as? [String: Any])?["table"] as? [String: Any])?.count == 2)
            #expect((headers?["b"] as? [String: Any])?["bytes"] as? String == "Af8=")
            #expect((headers?["double"] as? [String: Any])?["double"] as? String == "0.5")
            #expect(headers?["on"] as? Bool == true)
            // The store already has these letters, so the import adds none.
            let file = TestEnvironment.folder + "/\(system.name).jsonl"
            try lines.write(toFile: file, atomically: true, encoding: .utf8)
            let imported = try await run(
                "/bin/sh", ["-c", "\(TestEnvironment.binaries)/dead-letter import < \(file)"],
                environment: system.environment)
            #expect(imported.output.contains("3 letters imported"))
            try channel.publish(message, to: "dead-letters", key: "elsewhere")
            try await eventually("a fourth letter") { try await count(system) == 4 }
            let properties = (first as? [String: Any])?["properties"] as? [String: String]
            let expected = [
                "type": "their.type", "app_id": "theirs", "timestamp": "1700000000", "content_encoding": "gzip",
                "priority": "3",
            ]
            #expect(properties == expected)
        }
    }
}
