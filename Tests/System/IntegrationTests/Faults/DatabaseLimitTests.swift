import CarameloContract
import CarameloPostgres
import CarameloSupport
import Foundation
import Testing

@Suite("PostgreSQL has too few connections", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct DatabaseLimitTests {
    /// Checks that booking, ordered changes and the cancellation of an unknown booking work. Then waits until the log
    /// and the health check both mention `namedLimit`.
    private func expectWork(_ system: TestSystem, namedLimit: String) async throws {
        try await eventually("a replica is ready") {
            for replica in system.replicas(of: "booking-intake") where (try? await replica.get("readyz").status) == 200
            {
                return true
            }
            return false
        }
        let shop = try Shop(system)
        let names = (1...10).map { "Name \($0)" }
        for number in 1...100 { try shop.request("b\(number)") }
        let changes = try shop.rename("b100", to: names)
        let unknown = try shop.command("cancel", "unknown")
        try await shop.expectDone(changes)
        try await shop.expectNames(of: "b100", names)
        #expect(try await shop.answers(to: [unknown]).map(\.code) == [.notFound])
        try await shop.wait("all are confirmed") { try await system.bookings("status = 'confirmed'") == 100 }
        try await shop.wait("the log and the health check name the limit") {
            guard system.replicas(of: "booking-intake").contains(where: { $0.logged.contains(namedLimit) }) else {
                return false
            }
            let health = try await system.health().text
            return health.contains(namedLimit) && health.contains("raise the limit")
        }
    }

    @Test("replicas keep selling and changing bookings", arguments: [(1, 4), (1, 1), (8, 20)])
    func login(replicas: Int, limit: Int) async throws {
        try await TestSystem.with(["pricing"], isLong: true) { system in
            try await TestEnvironment.shared.administer(
                "CREATE ROLE \(system.name) LOGIN CONNECTION LIMIT \(limit) IN ROLE postgres")
            let url = system.databaseURL.replacing("postgres@", with: system.name + "@")
            for _ in 1...replicas { try system.start("booking-intake", environment: ["DATABASE_URL": url]) }
            try await expectWork(system, namedLimit: "too many connections for role")
            // The first replicas release connections for the others.
            try await system.ready()
        }
    }

    @Test("periodic jobs that wait for the database hold two connections, and sales use the others")
    func periodicJobs() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            let other = PostgresConnection(url: system.databaseURL, applicationName: "tests", connectSeconds: 60)
            // Only jobs use these tables while no ordered command arrives.
            try await other.execute(
                script: """
                    BEGIN; SET LOCAL idle_in_transaction_session_timeout = 0;
                    LOCK refused_keys, refused_events, consumers, checkpoints, leases, inbox
                    """)
            let intake = try #require(system.replicas(of: "booking-intake").first)
            try await eventually("further jobs wait for a connection") {
                try await intake.get("metrics").body.contains(/db_client_connection_pending_requests\S* [3-9]/)
            }
            let blocked = "SELECT count(*) FROM pg_locks l, pg_database d WHERE d.oid = l.database AND NOT granted"
            #expect(try await system.stored(blocked + " AND datname = current_database()") <= 2)
            #expect(try await system.book().status == .confirmed)
            try await other.execute(script: "ROLLBACK")
        }
    }

    @Test("replicas keep working behind a pooler in session mode", .enabled(if: Pooler.isInstalled, "\(Pooler.hint)"))
    func pooler() async throws {
        try await TestSystem.with(["pricing"], isLong: true) { system in
            let pooler = try await Pooler(mode: "session", sessions: 10)
            for _ in 1...4 {
                try system.start("booking-intake", environment: ["DATABASE_URL": pooler.databaseURL(system.name)])
            }
            try await expectWork(system, namedLimit: "default_pool_size")
            withExtendedLifetime(pooler) {}
        }
    }
}
