import CarameloContract
import Testing

@testable import CarameloBookingIntake

@Suite("Whether a starting replica shares the database of the working replicas") struct DatabaseEvidenceTests {
    private static func time(_ second: Int) -> Timestamp { Timestamp(milliseconds: Int64(second) * 1_000) }

    /// - Parameter database: `nil` for a replica of 1.3.
    private func reply(database: String?, heartbeat: Int = 1) -> ServiceHealth {
        var health = ServiceHealth(of: .bookingIntake, at: Self.time(0))
        health.dependencies = [ServiceHealth.Dependency("PostgreSQL", problem: nil)]
        health.replica = ServiceHealth.Replica(id: database ?? "1.3", uptime: 1, handled: [:])
        health.replica?.database = database.map { .init(address: $0, id: $0, heartbeat: Self.time(heartbeat)) }
        return health
    }

    private func verdict(heartbeats: [Int?], _ replies: ServiceHealth...) -> DatabaseEvidence.Verdict {
        var evidence = DatabaseEvidence()
        for heartbeat in heartbeats { evidence.record((id: "own", heartbeat: heartbeat.map(Self.time))) }
        evidence.record(replies)
        return evidence.verdict
    }

    @Test("the id of any working replica is a proof, even without heartbeats")
    func sameID() { #expect(verdict(heartbeats: [1], reply(database: "other"), reply(database: "own")) == .shared) }

    @Test(
        "an empty database, a copy, and a copy with its own heartbeats differ",
        arguments: [[nil, nil], [1, 1], [1, 7, 8]] as [[Int?]])
    func others(heartbeats: [Int?]) {
        let working = reply(database: "other")
        #expect(verdict(heartbeats: heartbeats, working) == .differs(from: working))
    }

    @Test("a logical subscriber receives the heartbeats of the working replica")
    func subscriber() { #expect(verdict(heartbeats: [1, 2, 3], reply(database: "other", heartbeat: 2)) == .shared) }

    @Test("beside 1.3, a new heartbeat is a proof, and its absence counts unless the server is slow")
    func previousRelease() {
        var working = reply(database: nil)
        #expect(verdict(heartbeats: [1, 2], working) == .shared)
        #expect(verdict(heartbeats: [1, 1], working) == .differs(from: working))
        working.dependencies[0].isSlow = true
        #expect(verdict(heartbeats: [1, 1], working) == .unknown)
    }

    @Test("replicas that start, stop, or cannot use their database are no evidence")
    func notWorking() {
        var (starting, stopping, failing) = (reply(database: "a"), reply(database: "b"), reply(database: "c"))
        starting.replica?.isStarting = true
        stopping.replica?.isStopping = true
        failing.dependencies = [ServiceHealth.Dependency("PostgreSQL", problem: "refused")]
        #expect(verdict(heartbeats: [nil], starting, stopping, failing) == .unknown)
    }
}
