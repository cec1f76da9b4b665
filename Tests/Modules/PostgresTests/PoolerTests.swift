import CarameloSupport
import Testing

@testable import CarameloPostgres

@Suite("Behind a pooler", .enabled(if: serverURL != nil && Pooler.isInstalled, "\(Pooler.hint)"))
struct PoolerTests {
    private func connect(_ pooler: Pooler) -> PostgresConnection {
        PostgresConnection(url: pooler.databaseURL("bookings"), applicationName: "tests", connectSeconds: 60)
    }

    @Test(
        "Clients that share a session don't affect each other's statements", arguments: ["transaction", "session"])
    func shared(mode: String) async throws {
        try await withAccounts { table in
            let pooler = try await Pooler(mode: mode)
            let clients = (0..<(mode == "session" ? 2 : 6)).map { _ in connect(pooler) }
            try await withThrowingTaskGroup { group in
                for (number, client) in clients.enumerated() {
                    group.addTask {
                        for round in 1...50 {
                            // Each client's first statement differs, so prepared statements with the same name would
                            // clash.
                            let sum = try await client.number("SELECT $1::int + \(number)", [.int(round)])
                            #expect(sum == round + number)
                            try await client.transaction { db throws(PostgresError) in
                                let sql = "UPDATE \(table) SET balance = balance + $2 WHERE id = $1"
                                _ = try db.query(sql, [1, .int(number)])
                                _ = try db.query(sql, [2, 1])
                            }
                        }
                    }
                }
                try await group.waitForAll()
            }
            let expected = 200 + 50 * (clients.count + clients.indices.reduce(0, +))
            #expect(try await PostgresTests.connect().number("SELECT sum(balance) FROM \(table)") == expected)
        }
    }

    @Test("Transactions use read committed, whatever the server's default is")
    func isolation() async throws {
        let pooler = try await Pooler(mode: "session", sessions: 1)
        let db = connect(pooler)
        try await db.execute(script: "SET default_transaction_isolation = 'serializable'")
        let level = try await db.transaction { db throws(PostgresError) in
            try db.query("SHOW transaction_isolation")[0].string(0)
        }
        #expect(level == "read committed")
        withExtendedLifetime(pooler) {}
    }

    @Test("Shared sessions keep their settings, and statements still have timeouts")
    func settings() async throws {
        let pooler = try await Pooler(mode: "transaction")
        let db = connect(pooler)
        let read = "SELECT concat(current_setting('enable_seqscan'), ' ', current_setting('statement_timeout'))"
        let inside = try await db.transaction { db throws(PostgresError) in try db.query(read)[0].string(0) }
        #expect(inside == "on 25s")
        #expect(try await db.query(read)[0].string(0) == "on 25s")
        try await db.execute(script: "DO $$ BEGIN ASSERT current_setting('statement_timeout') = '0'; END $$")
        #expect(try await db.number("SELECT count(*) FROM pg_prepared_statements") == 0)
    }
}
