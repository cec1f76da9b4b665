import CarameloSupport
import Testing

@testable import CarameloPostgres

/// Servers that refuse writes, such as standbys and primaries with a full disk.
@Suite("Read-only servers", .enabled(if: serverURL != nil, serverIsMissing))
struct ReadOnlyTests {
    /// Runs `body` with a temporary database.
    private func withDatabase(_ body: (_ name: String, _ url: String) async throws -> Void) async throws {
        let name = "test_\(UInt64.random(in: 1...UInt64.max))"
        _ = try await connect().query("CREATE DATABASE \(name)")
        let result: Result<Void, any Error>
        do { result = .success(try await body(name, TestEnvironment.shared.databaseURL(name))) } catch {
            result = .failure(error)
        }
        _ = try await connect().query("DROP DATABASE \(name) WITH (FORCE)")
        try result.get()
    }

    private func setReadOnly(_ value: String, _ name: String) async throws {
        _ = try await connect().query("ALTER DATABASE \(name) SET default_transaction_read_only = \(value)")
    }

    @Test(
        "A connection that became read-only is replaced at once, within a transaction too",
        arguments: [false, true])
    func left(isInTransaction: Bool) async throws {
        let db = connect()
        let process = try await db.process()
        _ = try await db.query("SET default_transaction_read_only = on")
        let error = await #expect(throws: PostgresError.self) {
            if isInTransaction {
                try await db.transaction { db throws(PostgresError) in _ = try db.query("CREATE TABLE never (n int)") }
            } else {
                _ = try await db.query("CREATE TABLE never (n int)")
            }
        }
        #expect(error?.code == .server(sqlState: "25006"))
        #expect(error?.isUnavailable == true)
        #expect(try await db.process() != process)
    }

    @Test("A read-only server is refused unless the URL allows it, and used as soon as it is writable")
    func refused() async throws {
        try await withDatabase { name, url in
            try await setReadOnly("on", name)
            let db = PostgresConnection(url: url, applicationName: "tests", connectSeconds: 60)
            let error = await #expect(throws: PostgresError.self) { try await db.process() }
            #expect(error?.isUnavailable == true)
            #expect(error?.message.contains("read-only") == true)
            let reader = PostgresConnection(
                url: url + "?target_session_attrs=any", applicationName: "tests", connectSeconds: 60)
            #expect(try await reader.process() > 0)
            try await setReadOnly("off", name)
            #expect(try await db.process() > 0)
        }
    }

    @Test("The writable server is found among several hosts")
    func several() async throws {
        try await withDatabase { name, _ in
            let port = TestEnvironment.shared.postgresPort
            // Nothing listens on the first port.
            let url = "postgres://postgres@127.0.0.1:1,127.0.0.1:\(port)/\(name)"
            let process = try await PostgresConnection(url: url, applicationName: "tests", connectSeconds: 60).process()
            #expect(process > 0)
        }
    }

    @Test(
        "A demoted server is refused although its pooler still reports it as writable",
        .enabled(if: Pooler.isInstalled, "\(Pooler.hint)"))
    func demotedBehindPooler() async throws {
        try await withDatabase { name, _ in
            let pooler = try await Pooler(mode: "transaction")
            let db = PostgresConnection(url: pooler.databaseURL(name), applicationName: "tests", connectSeconds: 60)
            #expect(try await db.process() > 0)
            await db.close()
            try await setReadOnly("on", name)
            _ = try await connect().query(
                "SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE datname = $1", [.text(name)])
            try await eventually("no connection is made to it") {
                do throws(PostgresError) {
                    _ = try await db.process()
                    await db.close()
                    return false
                } catch {
                    return error.isUnavailable && error.message.contains("read-only")
                }
            }
        }
    }

    @Test(
        "A promoted server is used although its pooler still reports it as read-only",
        .enabled(if: Pooler.isInstalled, "\(Pooler.hint)")
    )
    func outdatedPooler() async throws {
        try await withDatabase { name, _ in
            try await setReadOnly("on", name)
            let pooler = try await Pooler(mode: "transaction")
            let db = PostgresConnection(url: pooler.databaseURL(name), applicationName: "tests", connectSeconds: 60)
            await #expect(throws: PostgresError.self) { try await db.process() }
            try await setReadOnly("off", name)
            // End the pooler's old sessions, which would otherwise last for up to an hour.
            _ = try await connect().query(
                "SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE datname = $1", [.text(name)])
            try await eventually("it can be written to") {
                _ = try await db.query("CREATE TABLE IF NOT EXISTS now (n int)")
                return true
            }
        }
    }
}
