import CarameloClient
import CarameloContract
import CarameloPostgres
import CarameloSupport
import Foundation
import Testing

/// The services must survive a failover without a restart.
@Suite("Database failover", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct DatabaseFailoverTests {
    @Test("bookings continue after a PostgreSQL failover with the manual's statements", arguments: [2, 3])
    func postgres(servers: Int) async throws {
        let manual = try String(contentsOf: projectFile("docs/operating/failover.md"), encoding: .utf8)
        let blocks = manual.matches(of: /(?s)```sql\n(.*?)```/).map(\.1)
        try #require(blocks.count == 4)
        let (onAll, follow, promote, alone) = (blocks[0], blocks[1], blocks[2], blocks[3])
        try await PrivateServers.with("failover-\(servers)", only: "postgres") { privateServers in
            try await TestSystem.with([], servers: privateServers.servers) { system in
                let primary = privateServers.servers.postgresPort
                var standbys: [ExtraServer] = []
                for _ in 2...servers { standbys.append(try await ExtraServer.standby(of: primary)) }
                let ports = [primary] + standbys.map { "\($0.port)" }
                func execute(_ block: Substring, on server: Int, primary: Int = 1) async throws {
                    let database = PostgresConnection(
                        url: "postgres://postgres@127.0.0.1:\(ports[server - 1])/postgres?target_session_attrs=any",
                        applicationName: "tests", connectSeconds: 60)
                    try await eventually("db\(server) is up") { try await database.query("SELECT 1").count == 1 }
                    let script = block.replacing("PRIMARY", with: "127.0.0.1 port=\(ports[primary - 1])")
                        .replacing("USER", with: "postgres").replacing("NAME", with: "db\(server)")
                    for line in script.split(separator: "\n") { try await database.execute(script: String(line)) }
                    await database.close()
                }
                for server in 1...servers { try await execute(onAll, on: server) }
                for server in 2...servers { try await execute(follow, on: server) }
                let hosts = ports.reversed().map { "127.0.0.1:\($0)" }.joined(separator: ",")
                let url = "postgres://postgres@\(hosts)/\(system.name)"
                try system.start("booking-intake", environment: ["DATABASE_URL": url])
                try system.start("pricing")
                try await system.ready()
                #expect(try await system.book().status == .confirmed)

                try await privateServers.act("kill", "postgres")
                var positions: [Int: Int] = [:]
                for server in 2...servers { positions[server] = try await finalPosition(ports[server - 1]) }
                let next = try #require(positions.max { $0.value < $1.value }?.key)
                try await execute(promote, on: next)
                for other in positions.keys where other != next { try await execute(follow, on: other, primary: next) }
                if servers == 2 { try await execute(alone, on: next) }
                for _ in 1...3 { #expect(try await system.book().status == .confirmed) }
                let database = PostgresConnection(url: url, applicationName: "tests", connectSeconds: 60)
                let confirmed = try await database.query("SELECT count(*) FROM bookings WHERE status = 'confirmed'")
                #expect(try confirmed[0].int(0) == 4)
                try await system.ready()
                await database.close()
                await system.endServices()
                withExtendedLifetime(standbys) {}
            }
        }
    }

    /// How much of the log a standby has received from its lost primary.
    private func finalPosition(_ port: String) async throws -> Int {
        let standby = PostgresConnection(
            url: "postgres://postgres@127.0.0.1:\(port)/postgres?target_session_attrs=any", applicationName: "tests",
            connectSeconds: 60)
        try await eventually("the stream has ended") {
            try await standby.query("SELECT 1 FROM pg_stat_wal_receiver WHERE status = 'streaming'").isEmpty
        }
        return try await standby.query("SELECT (pg_last_wal_receive_lsn() - '0/0')::bigint")[0].int(0)
    }

    @Test("bookings are counted in the former replica after a Redis failover")
    func redis() async throws {
        let old = try await ExtraServer.redis()
        let new = try await ExtraServer.redis()
        func tell(_ server: ExtraServer, _ command: String...) async throws -> String {
            try await run("/usr/bin/redis-cli", ["-p", "\(server.port)"] + command).output
        }
        let address = try await MovingAddress(to: old.port)
        let environment = ["REDIS_URL": "redis://127.0.0.1:\(address.port)"]
        try await TestSystem.with(environment: environment) { system in
            _ = try await tell(new, "REPLICAOF", "127.0.0.1", "\(old.port)")
            #expect(try await system.book().status == .confirmed)
            try await system.expectExactStatistics()
            _ = try await tell(old, "SET", "last", "written")
            try await eventually("the replica has all data") { try await tell(new, "GET", "last").contains("written") }

            _ = try await tell(new, "REPLICAOF", "NO", "ONE")
            _ = try await tell(old, "REPLICAOF", "127.0.0.1", "\(new.port)")
            try address.move(to: new.port)
            for _ in 1...3 { #expect(try await system.book().status == .confirmed) }
            try await system.expectExactStatistics()
            #expect(try await system.report().bookingsConfirmed == 4)
            #expect(try await system.deadLetters().isEmpty)
        }
    }

    @Test(
        "bookings work through PgBouncer, which shares its sessions between clients",
        .enabled(if: Pooler.isInstalled, "\(Pooler.hint)"))
    func pooler() async throws {
        let pooler = try await Pooler(mode: "transaction", sessions: 3)
        try await TestSystem.with([]) { system in
            let environment = ["DATABASE_URL": pooler.databaseURL(system.name)]
            for _ in 1...2 { try system.start("booking-intake", environment: environment) }
            try system.start("pricing")
            try await system.ready()
            try await withThrowingTaskGroup { group in
                for _ in 1...30 {
                    group.addTask {
                        let outcome = try await system.book()
                        #expect(outcome.status == .confirmed)
                    }
                }
                try await group.waitForAll()
            }
            #expect(try await system.bookings("status = 'confirmed'") == 30)
            for process in system.replicas(of: "booking-intake") { #expect(!process.logged.contains("message failed")) }
        }
    }

    @Test("a Redis cluster is refused with a message that asks for a non-clustered Redis")
    func cluster() async throws {
        let node = try await ExtraServer.redis(["--cluster-enabled", "yes"])
        let slots = ["-p", "\(node.port)", "CLUSTER", "ADDSLOTSRANGE", "0", "16383"]
        #expect(try await run("/usr/bin/redis-cli", slots).output.contains("OK"))
        try await TestSystem.with([]) { system in
            let stats = try system.start("stats", environment: ["REDIS_URL": "redis://127.0.0.1:\(node.port)"])
            try await eventually("stats reports it: \(stats.lastLines)") {
                try await stats.get("readyz").body.contains("requires a non-clustered Redis")
            }
        }
    }
}
