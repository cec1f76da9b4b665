import Testing

@testable import CarameloPostgres

@Suite("Transactions", .enabled(if: serverURL != nil, serverIsMissing))
struct TransactionTests {
    @Test("All statements take effect together")
    func commit() async throws {
        try await withAccounts { table in
            let (barrier, reader) = (try await Barrier(), connect())
            async let transfer: Void = connect().transaction { db throws(PostgresError) in
                _ = try db.query("UPDATE \(table) SET balance = balance - 10 WHERE id = 1")
                try barrier.wait(db)
                _ = try db.query("UPDATE \(table) SET balance = balance + 10 WHERE id = 2")
            }
            let changed = "SELECT count(*) FROM \(table) WHERE balance <> 100"
            try await barrier.open(after: 1) { () async throws in #expect(try await reader.number(changed) == 0) }
            try await transfer
            #expect(try await reader.number(changed) == 2)
        }
    }

    @Test("Queued statements run in their order, and the last ones with the commit")
    func queued() async throws {
        let db = connect()
        try await db.execute(script: "CREATE TEMPORARY TABLE notes (id int PRIMARY KEY)")
        let counts = try await db.transaction { db throws(PostgresError) in
            let before = db.enqueue("SELECT count(*) FROM notes")
            db.enqueue("INSERT INTO notes VALUES (\(1))")
            let after = try db.run("SELECT count(*) FROM notes")
            db.enqueue("INSERT INTO notes VALUES (\(2))")
            return [try db.rows(of: before)[0].int(0), try after[0].int(0)]
        }
        #expect(counts == [0, 1])
        #expect(try await db.number("SELECT count(*) FROM notes") == 2)
    }

    @Test("A failed queued statement causes a rollback, and the connection stays usable", arguments: [true, false])
    func queuedFailure(isExplicit: Bool) async throws {
        let db = connect()
        try await db.execute(script: "CREATE TEMPORARY TABLE notes (id int PRIMARY KEY)")
        let body: @Sendable (isolated PostgresConnection) -> Void = { db in
            for id in [1, 1, 2] { db.enqueue("INSERT INTO notes VALUES (\(id))") }
        }
        let error = await #expect(throws: PostgresError.self) {
            try await isExplicit ? db.transaction(body) : db.statements(body)
        }
        #expect(error?.code == .server(sqlState: "23505"))
        #expect(try await db.number("SELECT count(*) FROM notes") == 0)
    }

    @Test("A limit on lock waits ends with its transaction")
    func lockWaits() async throws {
        let (holder, db) = (connect(), connect())
        let key = try await holder.process()
        try await holder.run("SELECT pg_advisory_lock(\(key)::bigint)")
        let error = await #expect(throws: PostgresError.self) {
            try await db.statements { db throws(PostgresError) in
                db.limitLockWaits(to: .milliseconds(1))
                return try db.run("SELECT pg_advisory_lock(\(key)::bigint)")
            }
        }
        #expect(error?.isLockTimeout == true)
        #expect(try await db.run("SHOW lock_timeout")[0].string(0) == "0")
        await holder.close()
    }

    @Test("An error rolls the transaction back, and the connection stays usable")
    func rollback() async throws {
        try await withAccounts { table in
            let db = connect()
            let process = try await db.process()
            let error = await #expect(throws: PostgresError.self) {
                try await db.transaction { db throws(PostgresError) in
                    _ = try db.query("UPDATE \(table) SET balance = balance - 10 WHERE id = 1")
                    _ = try db.query("UPDATE \(table) SET balance = -1 WHERE id = 2")
                }
            }
            #expect(error?.code == .server(sqlState: "23514"))
            let sum = try await db.number("SELECT sum(balance) FROM \(table)")
            #expect(sum == 200)
            #expect(try await db.process() == process)
        }
    }

    @Test("A failure that the body swallows fails the transaction nevertheless")
    func swallowed() async throws {
        try await withAccounts { table in
            let db = connect()
            let error = await #expect(throws: PostgresError.self) {
                try await db.transaction { db throws(PostgresError) in
                    _ = try db.query("UPDATE \(table) SET balance = 0 WHERE id = 1")
                    _ = try? db.query("INSERT INTO \(table) VALUES (1, 1)")
                }
            }
            #expect(error?.code == .server(sqlState: "23505"))
            let sum = try await db.number("SELECT sum(balance) FROM \(table)")
            #expect(sum == 200)
        }
    }

    @Test("A deferred constraint fails the commit")
    func deferred() async throws {
        let db = connect()
        try await db.execute(script: "CREATE TEMP TABLE t (n int UNIQUE DEFERRABLE INITIALLY DEFERRED)")
        let error = await #expect(throws: PostgresError.self) {
            try await db.transaction { db throws(PostgresError) in _ = try db.query("INSERT INTO t VALUES (1), (1)") }
        }
        #expect(error?.code == .server(sqlState: "23505"))
        #expect(try await db.number("SELECT count(*) FROM t") == 0)
    }

    @Test("After a deadlock one transaction is retried, and both succeed")
    func deadlock() async throws {
        try await withAccounts { table in
            let (barrier, attempts) = (try await Barrier(), Counter())
            @Sendable func move(from: Int, to: Int) async throws {
                try await connect().transaction { db throws(PostgresError) in
                    attempts.count()
                    let sql = "UPDATE \(table) SET balance = balance + $2 WHERE id = $1"
                    _ = try db.query(sql, [.int(from), -10])
                    try barrier.wait(db)
                    _ = try db.query(sql, [.int(to), 10])
                }
            }
            async let there: Void = move(from: 1, to: 2)
            async let back: Void = move(from: 2, to: 1)
            try await barrier.open(after: 2)
            _ = try await (there, back)
            #expect(attempts.value > 2)
            #expect(try await connect().number("SELECT count(*) FROM \(table) WHERE balance = 100") == 2)
        }
    }

    @Test("A transaction is retried after a serialization failure")
    func serialization() async throws {
        try await withAccounts { table in
            let barrier = try await Barrier()
            @Sendable func add() async throws {
                try await connect().transaction { db throws(PostgresError) in
                    _ = try db.query("SET TRANSACTION ISOLATION LEVEL SERIALIZABLE")
                    let balance = try db.number("SELECT balance FROM \(table) WHERE id = 1")
                    try barrier.wait(db)
                    _ = try db.query("UPDATE \(table) SET balance = $1 WHERE id = 1", [.int(balance + 1)])
                }
            }
            try await withThrowingTaskGroup { group in
                for _ in 0..<3 { group.addTask { try await add() } }
                try await barrier.open(after: 3)
                try await group.waitForAll()
            }
            #expect(try await connect().number("SELECT balance FROM \(table) WHERE id = 1") == 103)
        }
    }

    @Test("After 20 attempts a conflict is thrown to the caller")
    func bounded() async throws {
        let attempts = Counter()
        let error = await #expect(throws: PostgresError.self) {
            try await connect().transaction { db throws(PostgresError) in
                attempts.count()
                try db.execute(script: "DO $$ BEGIN RAISE SQLSTATE '40001'; END $$")
            }
        }
        #expect(error?.isRetryable == true)
        #expect(attempts.value == 20)
    }

    @Test("A connection lost within a transaction ends it, and nothing runs outside of it")
    func lost() async throws {
        try await withAccounts { table in
            let db = connect()
            let error = await #expect(throws: PostgresError.self) {
                try await db.transaction { db throws(PostgresError) in
                    _ = try db.query("UPDATE \(table) SET balance = 0 WHERE id = 1")
                    _ = try? db.query("SELECT pg_terminate_backend(pg_backend_pid())")
                    _ = try? db.query("UPDATE \(table) SET balance = 0 WHERE id = 2")
                }
            }
            #expect(error?.isUnavailable == true)
            let sum = try await db.number("SELECT sum(balance) FROM \(table)")
            #expect(sum == 200)
        }
    }
}
