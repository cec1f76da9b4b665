import CarameloSupport
import Testing

@testable import CarameloPostgres

@Suite("Connection", .enabled(if: serverURL != nil, serverIsMissing))
struct ConnectionTests {
    @Test("A connection that ends during a statement is reopened, and prepares its statements again")
    func terminatedBySelf() async throws {
        let db = connect()
        let sql = "SELECT $1::int + 1"
        #expect(try await db.number(sql, [1]) == 2)
        let process = try await db.process()
        let error = await #expect(throws: PostgresError.self) {
            try await db.query("SELECT pg_terminate_backend(pg_backend_pid())")
        }
        #expect(error?.isUnavailable == true)
        #expect(try await db.number(sql, [2]) == 3)
        #expect(try await db.process() != process)
    }

    @Test("A connection that ended while it was idle is replaced without an error")
    func terminatedWhileIdle() async throws {
        let db = connect()
        let process = try await db.process()
        let isEnded = try await connect().query(
            "SELECT pg_terminate_backend($1::int, 5000)", [.int(process)])
        #expect(try isEnded.first?.bool(0) == true)
        #expect(try await db.process() != process)
    }

    @Test("A closed connection opens again")
    func close() async throws {
        let db = connect()
        let process = try await db.process()
        await db.close()
        #expect(try await db.process() != process)
    }

    @Test("A statement is prepared once")
    func preparedOnce() async throws {
        let db = connect()
        let count = "SELECT count(*) FROM pg_prepared_statements"
        #expect(try await db.number(count) == 1)
        for value in 1...3 { #expect(try await db.number("SELECT $1::int", [.int(value)]) == value) }
        #expect(try await db.number(count) == 2)
    }

    @Test("A prepared statement survives a change of its table, within a transaction too", arguments: [false, true])
    func stale(isInTransaction: Bool) async throws {
        try await withAccounts { table in
            let db = connect()
            typealias Read = @Sendable (isolated PostgresConnection) throws(PostgresError) -> Int
            let read: Read = { db throws(PostgresError) in
                try db.query("SELECT * FROM \(table)").first.map { row throws(PostgresError) in try row.int(0) } ?? 0
            }
            #expect(try await db.transaction(read) == 1)
            try await connect().execute(script: "ALTER TABLE \(table) ADD note text")
            let id = isInTransaction ? try await db.transaction(read) : try await read(db)
            #expect(id == 1)
        }
    }

    @Test("A statement that was prepared while its function was replaced fails at most once")
    func replacedFunction() async throws {
        try await withAccounts { table in
            let (db, restore) = (connect(), connect())
            let create = "CREATE FUNCTION \(table)_one() RETURNS int LANGUAGE sql AS 'SELECT 1'"
            let drop = "DROP FUNCTION \(table)_one"
            // The server resolves the function's name before it waits for the table's lock.
            let sql = "SELECT \(table)_one(), (SELECT count(*) FROM \(table))"
            let process = try await db.process()
            try await restore.execute(script: create)
            try await restore.execute(script: "BEGIN; LOCK \(table); \(drop); \(create)")
            let first = Task { try await db.query(sql)[0].int(0) }
            try await eventually("the statement waits for the lock") {
                try await restore.query("SELECT cardinality(pg_blocking_pids(\(process)))")[0].int(0) > 0
            }
            try await restore.execute(script: "COMMIT")
            _ = await first.result
            #expect(try await db.query(sql)[0].int(0) == 1)
        }
    }

    @Test("The server cancels a statement that takes too long, and the connection stays usable")
    func serverTimeout() async throws {
        // The server's error must arrive in the last sixth of the timeout, or the client closes the connection.
        let db = connect(statementTimeout: .seconds(30))
        let process = try await db.process()
        let error = await #expect(throws: PostgresError.self) { try await db.query("SELECT pg_sleep(300)") }
        #expect(error?.code == .timedOut)
        #expect(error?.isUnavailable == true)
        #expect(try await db.process() == process)
    }

    @Test("A statement without a response times out, and the next statement opens a new connection")
    func clientTimeout() async throws {
        let db = connect(statementTimeout: .seconds(10))
        let process = try await db.process()
        try await db.execute(script: "SET statement_timeout = 0")
        let error = await #expect(throws: PostgresError.self) { try await db.query("SELECT pg_sleep(300)") }
        #expect(error?.code == .timedOut)
        #expect(try await db.process() != process)
    }

    @Test(
        "A refused login or database counts as an unavailable server",
        arguments: ["user=nobody_here", "dbname=nothing_here"])
    func refused(_ option: String) async throws {
        let error = await #expect(throws: PostgresError.self) { try await connect(option).process() }
        #expect(error?.code == .connectionLost)
        #expect(error?.isUnavailable == true)
        #expect(error?.message.contains("does not exist") == true)
    }

    @Test("COPY is refused, and later statements still work")
    func copy() async throws {
        let db = connect()
        let error = await #expect(throws: PostgresError.self) {
            try await db.execute(script: "CREATE TEMP TABLE t (n int); COPY t FROM STDIN")
        }
        #expect(error?.code == .unexpectedResult)
        #expect(try await db.number("SELECT 1") == 1)
    }

    @Test("The session uses UTF-8, ISO dates, UTC, the application name and the statement timeout")
    func session() async throws {
        let row = try #require(
            try await connect(statementTimeout: .seconds(30)).query(
                """
                SELECT timestamptz '2026-12-01T05:00:00-05', current_setting('client_encoding'),
                    current_setting('application_name'), current_setting('statement_timeout')
                """
            ).first)
        #expect(try row.string(0) == "2026-12-01 10:00:00+00")
        #expect(try row.string(1) == "UTF8")
        #expect(try row.string(2) == "tests")
        #expect(try row.string(3) == "25s")
    }

    @Test("A script stops at its first error and is rolled back")
    func script() async throws {
        let db = connect()
        let error = await #expect(throws: PostgresError.self) {
            try await db.execute(script: "CREATE TEMP TABLE t (n int); SELECT 1 / 0; SELECT 1")
        }
        #expect(error?.code == .server(sqlState: "22012"))
        let isInstalled = try await db.query("SELECT to_regclass('pg_temp.t') IS NOT NULL")
        #expect(try isInstalled.first?.bool(0) == false)
    }
}
