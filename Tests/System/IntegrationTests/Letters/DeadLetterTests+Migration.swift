import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

/// Migration of dead letters to another broker.
extension DeadLetterTests {
    @Test("letters and their history are copied to another broker exactly once")
    func migrate() async throws {
        try await PrivateServers.with("old-broker", only: "rabbitmq") { privateServers in
            try await TestSystem.with([], servers: privateServers.servers) { old in
                for service in ["booking-intake", "dead-letter"] { try old.start(service) }
                try await old.ready()
                try await old.client.publish(
                    (0..<700).map {
                        makeLetter(SampleRequest().body, id: "m\($0)", reason: $0 < 5 ? "was_away" : "other")
                    }
                        + [makeLetter([UInt8](repeating: 0xff, count: 150_000), id: "big", reason: "too_large")],
                    timeout: .hang)
                try await eventually("701 letters") { try await count(old) == 701 }
                let all = try await letters(old, "--reason", "other").compactMap { $0["id"] as? String }
                _ = try await command(old, "replay", "--reason", "was_away")
                _ = try await command(old, "edit", all[0], "--set", "request_id=mended", "--as", "Ana")
                _ = try await command(old, "discard", all[1], all[2], "--why", "not needed", "--as", "Ana")

                try await TestSystem.with([]) { new in
                    let url = ["OLD_AMQP_URL": old.amqpURL]
                    let settings = ["AMQP_URL": new.amqpURL(of: "dead-letter")]
                    func migrate(_ environment: [String: String]) async throws -> (status: Int32, text: String) {
                        let result = try await run(
                            TestEnvironment.binaries + "/dead-letter", ["migrate"],
                            environment: settings.merging(environment) { $1 })
                        return (result.status, result.output + result.errors)
                    }
                    #expect(try await migrate([:]).status == 78)
                    let running = try await migrate(url)
                    #expect(running.status == 1 && running.text.contains("stop it there first"), "\(running)")
                    await old.endServices()
                    let empty = try await migrate(url)
                    #expect(empty.status == 1 && empty.text.contains("start it there first"), "\(empty)")

                    for _ in 0..<2 { try new.start("dead-letter") }
                    try await new.ready()
                    try await new.client.publish(
                        (0..<20).map { makeLetter([UInt8($0)], id: "new\($0)", reason: "new") }, timeout: .hang)
                    try await eventually("20 letters") { try await count(new) == 20 }
                    // The migration may be interrupted at any point.
                    for delay in ["0.2", "0.5", "0.8"] {
                        _ = try await run(
                            "/usr/bin/timeout",
                            ["-s", "KILL", delay, TestEnvironment.binaries + "/dead-letter", "migrate"],
                            environment: settings.merging(url) { $1 })
                    }
                    let result = try await migrate(url)
                    #expect(result.status == 0 && result.text.contains("701 letters at the new broker"), "\(result)")
                    let again = try await migrate(url)
                    #expect(again.text.contains("701 letters at the new broker, 0 of them new"), "\(again)")
                    let same = try await migrate(["OLD_AMQP_URL": new.amqpURL])
                    #expect(same.status == 1)

                    #expect(try await count(new) == 20 + 701 - 5 - 2)
                    #expect(try await letters(new, "--status", "all").count == 721)
                    #expect(try await letters(new, "--status", "replayed").count == 5)
                    let edited = try await command(new, "show", all[0])
                    #expect(edited.contains("mended") && edited.contains("edited by Ana"), "\(edited)")
                    _ = try await command(new, "undo", "--letter", all[0])
                    #expect(!(try await command(new, "show", all[0]).contains(#""mended""#)))
                    // Restores both letters, because one action discarded them.
                    #expect(try await command(new, "undo", "--letter", all[1]).contains("2"))
                    #expect(try await count(new) == 20 + 701 - 5)
                    #expect(try await command(new, "replay", "--list").contains("finished"))
                    let big = try #require(try await letters(new, "--reason", "too_large").first)
                    #expect(big["size"] as? Int == 150_000)
                }
            }
        }
    }
}
