import CarameloClient
import CarameloContract
import CarameloPostgres
import CarameloSupport
import Foundation
import Testing

/// The services must survive a failover without a restart.
@Suite("Database failover", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct DatabaseFailoverTests {
    @Test("bookings continue with a PostgreSQL standby after the primary is lost")
    func postgres() async throws {
        try await PrivateServers.with("failover", only: "postgres") { privateServers in
            try await TestSystem.with([], servers: privateServers.servers) { system in
                let standby = try await ExtraServer.standby(of: privateServers.servers.postgresPort)
                let hosts = "127.0.0.1:\(standby.port),127.0.0.1:\(privateServers.servers.postgresPort)"
                let url = "postgres://postgres@\(hosts)/\(system.name)"
                try system.start("booking-intake", environment: ["DATABASE_URL": url])
                try system.start("pricing")
                try await system.ready()
                #expect(try await system.book().status == .confirmed)
                let database = PostgresConnection(
                    url: "postgres://postgres@127.0.0.1:\(standby.port)/\(system.name)?target_session_attrs=any",
                    applicationName: "tests")
                let confirmed = "SELECT count(*) FROM bookings WHERE status = 'confirmed'"
                try await eventually("the standby has the booking") {
                    try await database.query(confirmed)[0].int(0) == 1
                }

                try await privateServers.act("kill", "postgres")
                _ = try await database.query("SELECT pg_promote()")
                for _ in 1...3 { #expect(try await system.book().status == .confirmed) }
                #expect(try await database.query(confirmed)[0].int(0) == 4)
                try await system.ready()
                await database.close()
                await system.endServices()
            }
        }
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
