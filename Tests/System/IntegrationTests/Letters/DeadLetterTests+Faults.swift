import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

/// Replays that are interrupted in various ways.
extension DeadLetterTests {
    /// Stores `count` dead letters whose replay succeeds.
    private func addLetters(_ count: Int, _ system: TestSystem) async throws {
        let requests = (0..<count).map { _ in SampleRequest() }
        try await system.client.publish(
            requests.map { makeLetter($0.body, id: "\($0.id).m", reason: "was_away") }, timeout: .hang)
        try await eventually("\(count) letters") { try await self.count(system) == count }
    }

    /// The latest replay as `--list` shows it.
    private func latestReplay(_ system: TestSystem) async throws -> (id: String, line: String) {
        let lines = try await command(system, "replay", "--list").split(separator: "\n")
        let line = lines.count > 1 ? String(lines[1]) : ""
        return (line.split(separator: " ").first.map(String.init) ?? "", line)
    }

    private func expectBooked(_ count: Int, _ system: TestSystem) async throws {
        #expect(try await system.stored("SELECT count(*) FROM bookings") == count)
        #expect(try await letters(system).isEmpty)
        #expect(try await letters(system, "--status", "replayed").count == count)
    }

    private func shell(_ system: TestSystem, _ script: String) async throws -> (status: Int32, output: String) {
        let result = try await run(
            "/bin/sh", ["-c", script],
            environment: system.environment.merging(["DEAD_LETTER": TestEnvironment.binaries + "/dead-letter"]) { $1 })
        return (result.status, result.output + result.errors)
    }

    @Test("a canary replay continues after the broker is killed, alone or together with dead-letter")
    func brokerKilled() async throws {
        try await PrivateServers.with("letters", only: "rabbitmq") { privateServers in
            try await TestSystem.with([], servers: privateServers.servers) { system in
                for service in ["booking-intake", "dead-letter", "dead-letter"] { try system.start(service) }
                try await system.ready()
                try await addLetters(500, system)
                _ = try await command(system, "replay", "--reason", "was_away", "--rate", "100", "--no-wait")
                for isServiceKilled in [false, true] {
                    try await Task.sleep(for: .seconds(2))
                    try await privateServers.act("kill", "rabbitmq")
                    if isServiceKilled { try system.crash("dead-letter") }
                    try await privateServers.act("start", "rabbitmq")
                    try await system.ready()
                }
                try await eventually("the replay ends") {
                    try await latestReplay(system).line.contains("finished")
                }
                try await expectBooked(500, system)
            }
        }
    }

    @Test("Ctrl-C stops a replay, which can be resumed; if the command is killed, the replay continues")
    func interrupted() async throws {
        try await TestSystem.with(["booking-intake", "dead-letter"]) { system in
            try await addLetters(100, system)
            /// Starts a replay, and signals the command once more than `alreadyReplayed` letters have been replayed.
            func replay(until signal: String, _ alreadyReplayed: Int) async throws -> (status: Int32, output: String) {
                try await shell(
                    system,
                    """
                    "$DEAD_LETTER" replay --reason was_away --rate 10 & command=$!
                    until [ $("$DEAD_LETTER" list --status replayed --json | wc -l) -gt \(alreadyReplayed) ]; do sleep 0.2; done
                    kill -\(signal) $command; wait $command
                    """)
            }
            let stopped = try await replay(until: "INT", 0)
            #expect(stopped.status == 130, "\(stopped.output)")
            let first = try await latestReplay(system)
            #expect(stopped.output.contains("replay --resume \(first.id)"))
            #expect(first.line.contains("stopped"))
            let sent = try await count(system, "was_away", "replayed")
            #expect((1..<100).contains(sent))
            let resumed = try await command(system, "replay", "--resume", first.id)
            #expect(resumed.contains("100 sent, 100 took effect, 0 failed again"))

            try await addLetters(40, system)
            #expect(try await replay(until: "KILL", 100).status == 137)
            try await eventually("the replay ends") { try await latestReplay(system).line.contains("finished") }
            try await expectBooked(140, system)
        }
    }

    @Test("a replay continues automatically after the services' connections are closed")
    func connectionsClosed() async throws {
        try await TestSystem.with(["booking-intake", "dead-letter"], isLong: true) { system in
            try await addLetters(400, system)
            _ = try await command(system, "replay", "--reason", "was_away", "--rate", "10", "--no-wait")
            #expect(try await latestReplay(system).line.contains("running"))
            var closed: Set<String> = []
            for _ in 0..<3 {
                try await Task.sleep(for: .seconds(2))
                let all = try await system.broker("GET", "vhosts/\(system.name)/connections") as? [[String: Any]] ?? []
                for connection in all {
                    let properties = connection["client_properties"] as? [String: Any]
                    guard let name = properties?["connection_name"] as? String,
                        ["consume dead-letters", "publish", "replies", "dead-letter log", "dead-letter reader"]
                            .contains(name),
                        let id = (connection["name"] as? String)?.addingPercentEncoding(
                            withAllowedCharacters: .alphanumerics)
                    else { continue }
                    // The connection may have closed in the meantime.
                    _ = try? await system.broker("DELETE", "connections/\(id)")
                    closed.insert(name)
                }
            }
            #expect(closed.count >= 4, "\(closed)")
            try await eventually("the replay ends") { try await latestReplay(system).line.contains("finished") }
            #expect(try await latestReplay(system).line.contains("400"))
            try await expectBooked(400, system)
        }
    }

    @Test("replayed letters are reopened if their queue is deleted, and their history shows the timeout")
    func queueDeleted() async throws {
        try await TestSystem.with(["dead-letter"], isLong: true) { system in
            try await addLetters(3, system)
            _ = try await command(system, "replay", "--reason", "was_away", "--pace", "all", "--no-wait")
            let queue = "queues/\(system.name)/booking-intake.requests"
            try await eventually("they are back in their queue") {
                (try await system.broker("GET", queue) as? [String: Any])?["messages"] as? Int == 3
            }
            try await system.broker("DELETE", queue)
            try await system.declareTopology()
            try await eventually("they are open") { try await count(system, "was_away", "open") == 3 }
            let replay = try await latestReplay(system)
            #expect(replay.line.contains("stopped") && replay.line.contains("had no result"))
            let id = try await letters(system).first?["id"] as? String ?? ""
            #expect(try await command(system, "show", id).contains("timed out after 1 min"))
            // With a consumer on the queue, the replay succeeds.
            try system.start("booking-intake")
            try await system.ready()
            let again = try await command(system, "replay", "--reason", "was_away")
            #expect(again.contains("3 sent, 3 took effect"))
            try await expectBooked(3, system)
        }
    }

    @Test("a body can be changed in an editor; an invalid body is not saved, and undo reverts the edit")
    func editor() async throws {
        try await TestSystem.with(["booking-intake", "dead-letter"]) { system in
            var request = SampleRequest()
            request.id = "not an id"
            try await system.client.publish(
                makeLetter(request.body, reason: "no_request_id"), timeout: .hang)
            try await eventually("the letter") { try await count(system) == 1 }
            let id = try await letters(system).first?["id"] as? String ?? ""
            func edit(_ editor: String) async throws -> (status: Int32, output: String) {
                try await shell(system, "EDITOR='\(editor)' \"$DEAD_LETTER\" edit --as Ana \(id)")
            }
            #expect(try await edit("true").output.contains("Nothing was changed"))
            #expect(try await edit("false").status == 1)
            let invalid = try await edit("sed -i s/not.an.id/@/")
            #expect(invalid.status == 1, "\(invalid.output)")
            let valid = try await edit("sed -i s/not.an.id/mended/")
            #expect(valid.status == 0, "\(valid.output)")
            #expect(valid.output.contains("-   \"request_id\": \"not an id\""), "\(valid.output)")
            #expect(valid.output.contains("+   \"request_id\": \"mended\""))
            let shown = try await command(system, "show", id)
            #expect(shown.contains("mended") && shown.contains("edited by Ana"), "\(shown)")
            _ = try await command(system, "undo", "--letter", id)
            #expect(try await command(system, "show", id).contains("\"not an id\""))
        }
    }

    @Test("an export of several pages has each letter once and whole, and shows a later change of status")
    func exportOfPages() async throws {
        try await TestSystem.with(["dead-letter"]) { system in
            let bodies = (0..<600).map { "\($0) " + String(repeating: "ñ€", count: $0 % 250 == 1 ? 15_000 : $0 % 50) }
            try await system.client.publish(bodies.map { makeLetter(Array($0.utf8), reason: "text") }, timeout: .hang)
            try await eventually("600 letters") { try await count(system) == bodies.count }
            for status in [LetterStatus.open, .discarded] {
                let lines = try await command(system, "export", "--status", "all").split(separator: "\n")
                let letters = try lines.map { try JSON.decode(LetterLine.self, from: Array($0.utf8), limit: .max) }
                #expect(letters.map { String(decoding: $0.bytes ?? [], as: UTF8.self) }.sorted() == bodies.sorted())
                #expect(letters.allSatisfy { $0.status == status })
                if status == .open { _ = try await command(system, "discard", "--reason", "text", "--why", "a test") }
            }
        }
    }

    @Test("exported letters are imported unchanged, and a second import adds no duplicates")
    func exportAndImport() async throws {
        let file = TestEnvironment.folder + "/\(UUID().uuidString).jsonl"
        var exported: [[String: Any]] = []
        try await TestSystem.with(["dead-letter"]) { system in
            try await system.client.publish(
                (0..<5).map { makeLetter([0xff, UInt8($0)], reason: "not_json_object") }
                    + [makeLetter([UInt8](repeating: 0x61, count: 200_000), reason: "too_large")], timeout: .hang)
            try await eventually("6 letters") { try await count(system) == 6 }
            exported = try await letters(system)
            #expect(try await shell(system, "\"$DEAD_LETTER\" export > \(file)").status == 0)
        }
        try await TestSystem.with(["dead-letter"]) { system in
            for _ in 0..<2 {
                let result = try await shell(system, "\"$DEAD_LETTER\" import < \(file)")
                #expect(result.output.contains("6 letters imported"))
                try await eventually("6 letters") { try await count(system) == 6 }
            }
            func byID(_ letters: [[String: Any]]) -> NSDictionary {
                NSDictionary(dictionary: Dictionary(letters.map { ($0["id"] as? String ?? "", $0) }) { $1 })
            }
            #expect(byID(try await letters(system)) == byID(exported))
            let wrong = try await shell(system, "echo '{\"no\": \"letter\"}' | \"$DEAD_LETTER\" import")
            #expect(wrong.status == 65)
        }
        try FileManager.default.removeItem(atPath: file)
    }
}
