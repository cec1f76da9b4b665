import CarameloPostgres
import CarameloSupport
import Testing

@Suite("A synchronous standby", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct SynchronousStandbyTests {
    @Test("a commit that the standby lacks is neither acknowledged nor visible, even after a timeout")
    func commitWaits() async throws {
        try await PrivateServers.with("standby-away", only: "postgres") { privateServers in
            let url = privateServers.servers.databaseURL("bookings")
            let reader = PostgresConnection(url: url, applicationName: "tests", connectSeconds: 60)
            try await reader.execute(script: "CREATE TABLE kept (n int)")
            try await privateServers.startStandby()
            try await privateServers.act("stop", "standby")

            let waiting = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'"
            let writer = PostgresConnection(
                url: url, applicationName: "tests", statementTimeout: .seconds(1), connectSeconds: 60)
            for isTransaction in [false, true] {
                let before = try await reader.query(waiting)[0].int(0)
                // On a slow machine, the timeout may expire before the commit begins, so the insert is retried.
                try await eventually("one more commit waits for the standby") {
                    let error = await #expect(throws: PostgresError.self) {
                        try await insert(by: writer, isTransaction: isTransaction)
                    }
                    #expect(error?.isUnavailable == true)
                    return try await reader.query(waiting)[0].int(0) > before
                }
            }
            #expect(try await reader.query("SELECT count(*) FROM kept")[0].int(0) == 0)

            try await privateServers.startStandby()
            try await eventually("the commits end") {
                try await reader.query("SELECT count(*) FROM kept")[0].int(0) >= 2
            }
            await reader.close()
        }
    }

    private func insert(by writer: PostgresConnection, isTransaction: Bool) async throws {
        let sql = "INSERT INTO kept VALUES (1)"
        if isTransaction {
            try await writer.transaction { db throws(PostgresError) in _ = try db.query(sql) }
        } else {
            _ = try await writer.query(sql)
        }
    }

    @Test("a connection finds the promoted standby behind a silent first host, and no commit is missing")
    func silentPrimary() async throws {
        try await PrivateServers.with("standby-promoted", only: "postgres") { privateServers in
            let port = try await privateServers.startStandby()
            let url = "postgres://postgres@127.0.0.1:\(privateServers.servers.postgresPort),127.0.0.1:\(port)/bookings"
            let database = PostgresConnection(url: url, applicationName: "tests", connectSeconds: 2)
            try await eventually("it connects") { (try? await database.query("SELECT 1")) != nil }
            try await database.execute(script: "CREATE TABLE kept AS SELECT 7 AS n")
            await database.close()

            try await privateServers.act("pause", "postgres")
            let error = await #expect(throws: PostgresError.self) { try await database.query("SELECT 1") }
            #expect(error?.isUnavailable == true)

            let standby = PostgresConnection(
                url: "postgres://postgres@127.0.0.1:\(port)/bookings?target_session_attrs=any",
                applicationName: "tests", connectSeconds: 60)
            _ = try await standby.query("SELECT pg_promote(false)")
            await standby.close()
            try await eventually("it finds the new primary") { (try? await database.query("SELECT 1")) != nil }
            #expect(try await database.query("UPDATE kept SET n = n + 1 RETURNING n")[0].int(0) == 8)
            await database.close()
        }
    }
}
