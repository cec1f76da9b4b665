import CarameloContract
import CarameloPostgres
import CarameloSupport
import Foundation
import Testing

/// The services must cope with a loss of data by themselves: these tests only adopt the database, and run none of the
/// steps in lost-data.md.
@Suite("PostgreSQL goes back in time", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct TimeTravelTests {
    private let kept = SampleRequest()
    private let resent = SampleRequest()

    /// Causes three events, whose rows a later restore may lose. Repeating the calls after a restore must not reuse
    /// their ids.
    /// - Returns: the highest booking number.
    private func makeEvents(_ name: String, _ system: TestSystem) async throws -> Int {
        var other = SampleRequest()
        other.age = 5
        // Each name produces different statistics. Otherwise, the statistics from before a restore would look current.
        other.hasPet = name == "Eva"
        other.hasPromotion = name == "Ida"
        _ = try await system.book(other)
        let number = try await system.book(resent).bookingNumber
        let change = #"{"request_id": "\#(kept.id)", "passenger_name": "\#(name)"}"#
        #expect(try await system.ask("booking.change", change).ok)
        return number
    }

    private func expectOrder(_ log: EventLog, _ numbers: [Int]) async throws {
        try await log.expect(1 + 3 * numbers.count)
        for values in [numbers, try log.changes().map(\.change)] { #expect(values == values.sorted()) }
        #expect(Set(numbers).count == numbers.count)
        #expect(try Set(log.changes().map(\.change)).count == numbers.count)
    }

    @Test("twice to the same volume snapshot, while booking-intake is stopped")
    func snapshot() async throws {
        try await PrivateServers.with("snapshot", only: "postgres") { privateServers in
            try await TestSystem.with(servers: privateServers.servers) { system in
                func restart(after command: String, isRestore: Bool = false) async throws {
                    try await system.withoutIntake {
                        try await privateServers.act("stop", "postgres")
                        let done = try await run(
                            "/bin/bash", ["-ec", "cd \"$0\"/postgres; " + command, privateServers.folder])
                        try #require(done.status == 0, "\(done.errors)")
                        try await privateServers.act("start", "postgres")
                        if isRestore { try await system.adoptDatabase() }
                    }
                }
                let log = try EventLog(system)
                _ = try await system.book(kept)
                try await restart(after: "cp -a data snapshot")
                var numbers = [try await makeEvents("Ana", system)]
                try await system.expectExactStatistics()
                for service in ["booking-intake", "stats"] {
                    #expect(try await !system.reports("went_back", in: service))
                }
                #expect(try await !system.reports("replaced", in: "booking-intake"))
                for name in ["Eva", "Ida"] {
                    try await restart(after: "rm -r data; cp -a snapshot data", isRestore: true)
                    numbers.append(try await makeEvents(name, system))
                    try await system.expectExactStatistics()
                }
                try await expectOrder(log, numbers)
                try await eventually("the loss is noticed") { try await system.reports("went_back", in: "stats") }
            }
        }
    }

    @Test("by failover to a lagging standby, while booking-intake is running")
    func standby() async throws {
        try await PrivateServers.with("behind", only: "postgres") { privateServers in
            try await TestSystem.with(["pricing"], servers: privateServers.servers) { system in
                let standby = try await ExtraServer.standby(of: privateServers.servers.postgresPort)
                let url =
                    "postgres://postgres@127.0.0.1:\(privateServers.servers.postgresPort),127.0.0.1:\(standby.port)/"
                try system.start("booking-intake", environment: ["DATABASE_URL": url + system.name])
                try await system.ready()
                let log = try EventLog(system)
                _ = try await system.book(kept)
                let database = PostgresConnection(
                    url: "postgres://postgres@127.0.0.1:\(standby.port)/\(system.name)?target_session_attrs=any",
                    applicationName: "tests")
                try await eventually("the standby has the booking") {
                    try await database.query("SELECT count(*) FROM bookings WHERE status = 'confirmed'")[0].int(0) == 1
                }
                // Without heartbeats, the standby's lag stays within the limit however long the test takes.
                let lock = PostgresConnection(url: system.databaseURL, applicationName: "tests")
                try await lock.execute(
                    script: "SET idle_in_transaction_session_timeout = 0; BEGIN; SELECT FROM heartbeat FOR UPDATE")
                let beat = try await system.stored("SELECT beat FROM heartbeat")
                try await eventually("the standby has the heartbeat") {
                    try await database.query("SELECT beat FROM heartbeat")[0].int(0) == beat
                }
                _ = try await database.query("ALTER SYSTEM SET primary_conninfo = ''")
                _ = try await database.query("SELECT pg_reload_conf()")
                try await eventually("the standby is cut off") {
                    try await database.query("SELECT count(*) FROM pg_stat_wal_receiver")[0].int(0) == 0
                }
                let lost = try await makeEvents("Ana", system)
                try await privateServers.act("kill", "postgres")
                _ = try await database.query("SELECT pg_promote()")
                try await expectOrder(log, [lost, try await makeEvents("Eva", system)])
                #expect(try await database.query("SELECT cause FROM epochs")[0].string(0) == "failover")
                try await eventually("the loss is noticed") {
                    try await system.reports("went_back", in: "booking-intake")
                }
                await database.close()
                await lock.close()
                await system.endServices()
            }
        }
    }

    @Test("to a dump that is loaded into the same database, whose connections stay open")
    func sameDatabase() async throws {
        try await TestSystem.with { system in
            let shell = try OperatorShell(system)
            let log = try EventLog(system)
            _ = try await system.book(kept)
            try await shell.type(#"pg_dump -Fc -d "$DATABASE_URL" > dump"#)
            let lost = try await makeEvents("Ana", system)
            // `pg_restore` is retried, because it may be the victim of a deadlock with the running replica.
            try await eventually("the dump is loaded") {
                let script = #"pg_restore --clean --single-transaction -d "$DATABASE_URL" < dump && echo done || true"#
                return try await shell.type(script).contains("done")
            }
            try await system.adoptDatabase()
            try await expectOrder(log, [lost, try await makeEvents("Eva", system)])
            try await system.expectExactStatistics()
            try await eventually("health reports the loss") {
                ["went back in time", "lost-data.md"].allSatisfy(
                    try await shell.type("bookings health || true").contains)
            }
        }
    }
}
