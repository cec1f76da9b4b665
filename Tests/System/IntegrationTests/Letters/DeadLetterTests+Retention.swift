import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

/// Compaction removes expired letters by deleting their stream, and must not lose any other letter.
extension DeadLetterTests {
    /// Returns the names of the streams that store dead letters.
    func storeStreams(_ system: TestSystem) async throws -> [String] {
        let queues = try await system.broker("GET", "queues/\(system.name)") as? [[String: Any]] ?? []
        return queues.filter { $0["type"] as? String == "stream" }.compactMap { $0["name"] as? String }
            .filter { $0.hasPrefix("dead-letter.store.") }
    }

    /// Writes a record that marks the letters as discarded a year ago.
    func discardLongAgo(_ ids: [String], _ system: TestSystem) async throws {
        var channel = try RawChannel(system.amqpURL)
        var record = AMQPMessage(
            body: ids.flatMap { id in
                let bits = UInt64(id, radix: 16) ?? 0
                return (0..<8).map { UInt8(truncatingIfNeeded: bits >> (56 - 8 * $0)) }
            })
        record.headers = [
            "caramelo-record": .text("discard"), "caramelo-record-id": .text(UUID().uuidString), "by": .text("Ana"),
            "why": .text("old"), "at": .text("2025-11-21T10:00:00.000Z"),
        ]
        // During a compaction, one of the streams may be deleted or sealed.
        for store in try await storeStreams(system) { try channel.publish(record, to: "", key: store) }
        channel.close()
    }

    func id(_ letter: [String: Any]) -> String { letter["id"] as? String ?? "" }

    /// Waits until every replica reports the given number of open letters. The replicas reply in turn, and a replica
    /// may lag behind the others in reading the store.
    func wait(for letters: Int, _ system: TestSystem) async throws {
        try await eventually("\(letters) letters") {
            for _ in 0..<3 where try await count(system) != letters { return false }
            return true
        }
    }

    @Test("letters that were resolved long ago are deleted from the disk, open letters and their changes are kept")
    func expiredLetters() async throws {
        try await TestSystem.with(["dead-letter", "dead-letter"], hasBrokerUsers: true) { system in
            let bodies = (0..<6).map { SampleRequest().body + [UInt8](repeating: 0x20, count: $0 == 0 ? 20_000 : 0) }
            try await system.client.publish(
                bodies.enumerated().map { makeLetter($1, id: "m\($0)", reason: "was_away") }, timeout: .hang)
            try await wait(for: 6, system)
            let all = try await letters(system).sorted { "\($0["message_id"] ?? "")" < "\($1["message_id"] ?? "")" }
            let first = try await storeStreams(system)
            #expect(first.count == 1)
            _ = try await command(system, "edit", id(all[0]), "--set", "request_id=mended", "--as", "Ana")
            _ = try await command(system, "discard", id(all[1]), "--why", "not needed")
            try await discardLongAgo([id(all[4]), id(all[5])], system)
            try await eventually("the log is compacted") {
                let now = try await storeStreams(system)
                return now.count == 1 && now != first
            }
            try await eventually("the others are there") { try await letters(system, "--status", "all").count == 4 }
            let kept = try await letters(system)
            #expect(Set(kept.map(id)) == Set([all[0], all[2], all[3]].map(id)))
            let shown = try await command(system, "show", id(all[0]))
            #expect(shown.contains("mended") && shown.contains("edited by Ana"))
            _ = try await command(system, "undo", "--letter", id(all[0]))
            _ = try await command(system, "undo", "--letter", id(all[1]))
            try await wait(for: 4, system)
            let bodiesNow = Set(try await letters(system).compactMap { $0["body"] as? String })
            #expect(bodiesNow == Set(bodies.prefix(4).map { String(decoding: $0, as: UTF8.self) }))
        }
    }

    @Test(
        "a compaction that is interrupted at any step is completed by another replica without losing a letter")
    func crashAtEachStep() async throws {
        let crashPointFolder = TestEnvironment.folder + "/moments-" + UUID().uuidString
        try FileManager.default.createDirectory(atPath: crashPointFolder, withIntermediateDirectories: true)
        let environment = ["CARAMELO_CRASH_POINTS": crashPointFolder]
        try await TestSystem.with(["dead-letter", "dead-letter"], environment: environment, isLong: true) { system in
            try await system.client.publish(
                (0..<20).map { makeLetter(SampleRequest().body, id: "m\($0)", reason: "was_away") }, timeout: .hang)
            try await wait(for: 20, system)
            var open = try await letters(system).map(id)
            for step in ["begun", "sealed", "copied", "complete", "completed"] {
                let expired = open.removeLast()
                let crashPoint = "\(crashPointFolder)/\(step):letters"
                try Data().write(to: URL(fileURLWithPath: crashPoint))
                try await discardLongAgo([expired], system)
                try await eventually("one dies when the step is \(step)") {
                    !FileManager.default.fileExists(atPath: crashPoint)
                }
                try system.start("dead-letter")
                try await eventually("the log is compacted after \(step)") {
                    if try await letters(system, "--status", "all", "--wait", "\(hangSeconds)").count == open.count {
                        return true
                    }
                    try await discardLongAgo([expired], system)
                    return false
                }
                try await eventually("one stream is left after \(step)") {
                    try await storeStreams(system).count == 1
                }
            }
            #expect(Set(try await letters(system).map(id)) == Set(open))
        }
    }

    @Test(
        "no letter and no change is lost if services and the broker are killed during a compaction")
    func killedDuringCompaction() async throws {
        try await PrivateServers.with("moving", only: "rabbitmq") { privateServers in
            let services = ["dead-letter", "dead-letter", "dead-letter"]
            try await TestSystem.with(services, servers: privateServers.servers) { system in
                try await system.client.publish(
                    (0..<600).map { makeLetter(SampleRequest().body, id: "m\($0)", reason: "was_away") },
                    timeout: .hang
                )
                try await wait(for: 600, system)
                var open = try await letters(system).map(id).shuffled()
                var seenStreams = Set(try await storeStreams(system))
                var edited: [String] = []
                var discarded: [String] = []
                for round in 0..<5 {
                    let expired = Array(open.suffix(10))
                    let before = try await storeStreams(system)
                    open.removeLast(10)
                    try await discardLongAgo(expired, system)
                    // In the middle of a compaction, or right after it.
                    try? await eventually("they move", within: 60) {
                        let now = try await storeStreams(system)
                        seenStreams.formUnion(now)
                        return now != before
                    }
                    try await Task.sleep(for: .milliseconds(.random(in: 0...600)))
                    if round.isMultiple(of: 3) { try await privateServers.act("kill", "rabbitmq") }
                    if round > 0 { try system.crash("dead-letter") }
                    if round.isMultiple(of: 3) { try await privateServers.act("start", "rabbitmq") }
                    try await eventually("they are resolved") {
                        if try await letters(system, "--wait", "\(hangSeconds)").count <= open.count { return true }
                        // A record that is written to a sealed stream is ignored, so the record is written again.
                        try await discardLongAgo(expired, system)
                        return false
                    }
                    edited.append(open[round])
                    _ = try await command(
                        system, "edit", open[round], "--set", "request_id=mended-\(round)", "--wait", "\(hangSeconds)")
                    discarded.append(open.removeLast())
                    _ = try await command(
                        system, "discard", discarded[round], "--why", "not needed", "--wait", "\(hangSeconds)")
                }
                try await eventually("one stream is left") { try await storeStreams(system).count == 1 }
                #expect(seenStreams.count > 3)
                try await wait(for: open.count, system)
                let kept = try await letters(system)
                #expect(Set(kept.map(id)) == Set(open))
                for (round, letter) in edited.enumerated() {
                    let body = kept.first { id($0) == letter }?["body"] as? String
                    #expect(body?.contains("mended-\(round)\"") == true)
                }
                #expect(Set(try await letters(system, "--status", "discarded").map(id)) == Set(discarded))
            }
        }
    }
}
