import CarameloClient
import CarameloSupport
import Foundation
import Testing

/// All servers lose power, and with it all data that was not yet on disk.
extension DeadLetterTests {
    @Test(
        "letters and their history survive a power loss, even right after a compaction",
        .enabled(if: geteuid() == 0, "unsupported: needs root, to mount a file system"))
    func power() async throws {
        try await PrivateServers.with("power", hasPowerCuts: true) { privateServers in
            try await TestSystem.with(["dead-letter", "dead-letter"], servers: privateServers.servers) { system in
                var openIDs: Set<String> = []
                func addLetters(_ ids: Range<Int>) async throws {
                    try await system.client.publish(
                        ids.map { makeLetter(SampleRequest().body, id: "m\($0)", reason: "was_away") },
                        timeout: .hang)
                    try await wait(for: openIDs.count + ids.count, system)
                    openIDs = Set(try await letters(system).map(id))
                }
                func cut() async throws {
                    try await privateServers.cutPower()
                    try await privateServers.start()
                    try await system.ready()
                }
                try await addLetters(0..<30)
                // In a real failure, the vhost and its queues would be older than a minute, and so already on disk.
                try await privateServers.start()
                for round in 1...3 {
                    try await addLetters(round * 100..<round * 100 + 10)
                    if round > 1 {
                        let old = Array(openIDs.prefix(5))
                        let before = try await storeStreams(system)
                        try await discardLongAgo(old, system)
                        try await eventually("the log is compacted") {
                            let now = try await storeStreams(system)
                            return now.count == 1 && now != before
                        }
                        openIDs.subtract(old)
                        try await wait(for: openIDs.count, system)
                    }
                    let edited = try #require(openIDs.first)
                    _ = try await command(system, "edit", edited, "--set", "request_id=mended-\(round)")
                    let discarded = openIDs.removeFirst()
                    _ = try await command(system, "discard", discarded, "--why", "not needed")
                    try await cut()
                    #expect(Set(try await letters(system, "--wait", "\(hangSeconds)").map(id)) == openIDs)
                    let shown = try await command(system, "show", discarded)
                    #expect(shown.contains("mended-\(round)") && shown.contains("discarded by"), "\(shown)")
                }
            }
        }
    }
}
