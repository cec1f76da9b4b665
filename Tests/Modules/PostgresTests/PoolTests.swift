import CarameloConnections
import CarameloSupport
import Synchronization
import Testing

@testable import CarameloPostgres

@Suite("Pool", .enabled(if: serverURL != nil, serverIsMissing))
struct PoolTests {
    /// What the borrowers have observed: their current and peak number, their connections, and their order.
    private final class Record: Sendable {
        let state = Mutex((now: 0, peak: 0, seen: Set<ObjectIdentifier>(), order: [Int]()))
    }

    private func pool(size: Int, waitTimeout: Duration = .hang) -> PostgresPool {
        PostgresPool(
            url: serverURL ?? "postgres://", applicationName: "tests", size: size, waitTimeout: waitTimeout,
            connectSeconds: 60)
    }

    @Test("The fastest response is not that of a statement that has waited in the server")
    func fastestResponse() async throws {
        let pool = pool(size: 1)
        try await pool.with { _ = try await $0.query("SELECT 1") }
        let quick = try #require(pool.takeFastestResponse())
        #expect(quick > .zero && pool.takeFastestResponse() == nil)
        try await pool.with { try await $0.execute(script: "SELECT pg_sleep(0.2)") }
        #expect(try #require(pool.takeFastestResponse()) >= .milliseconds(200))
        let quickStatement = try await pool.with { connection in
            try await connection.execute(script: "SELECT pg_sleep(0.2)")
            let duration = try await ContinuousClock().measure { try await connection.execute(script: "SELECT 1") }
            try await connection.execute(script: "SELECT pg_sleep(0.2)")
            return duration
        }
        #expect(try #require(pool.takeFastestResponse()) <= quickStatement)
    }

    @Test("New statements are prepared in the round trip that executes them, also after a failure")
    func preparation() async throws {
        let pool = pool(size: 1)
        try await pool.with { _ in }
        let before = pool.responseCount
        func divide(by divisor: Int) async throws -> [Int] {
            try await pool.transaction { db throws(PostgresError) in
                let statements = ["SELECT 6 / \(divisor)::int", "SELECT 7", "SELECT 7"].map { db.enqueue($0) }
                return try statements.map { statement throws(PostgresError) in try db.rows(of: statement)[0].int(0) }
            }
        }
        await #expect(throws: PostgresError.self) { try await divide(by: 0) }
        #expect(try await divide(by: 2) == [3, 7, 7])
        // ROLLBACK, the statements, and COMMIT.
        #expect(pool.responseCount - before == 3)
    }

    @Test("An abandoned transaction is rolled back at its next statement")
    func abandoned() async throws {
        let pool = pool(size: 1)
        let record = Record()
        let error = await #expect(throws: PostgresError.self) {
            try await Abandonment.$current.withValue(Abandonment { record.state.withLock(\.now) > 0 }) {
                try await pool.transaction { connection throws(PostgresError) in
                    _ = try connection.query("CREATE TEMPORARY TABLE abandoned ()")
                    record.state.withLock { $0.now = 1 }
                }
            }
        }
        #expect(error?.isUnavailable == true)
        let rows = try await pool.with { try await $0.query("SELECT 1 WHERE to_regclass('abandoned') IS NULL") }
        #expect(rows.count == 1)
    }

    @Test("The pool reuses its connections and never exceeds its size")
    func limit() async throws {
        let pool = pool(size: 3)
        let lent = Record()
        try await withThrowingTaskGroup { group in
            for _ in 0..<50 {
                group.addTask {
                    try await pool.with { connection in
                        lent.state.withLock {
                            $0.now += 1
                            $0.peak = max($0.peak, $0.now)
                            $0.seen.insert(ObjectIdentifier(connection))
                        }
                        try await eventually("three borrowers") { lent.state.withLock(\.peak) >= 3 }
                        try await Task.sleep(for: .milliseconds(2))
                        lent.state.withLock { $0.now -= 1 }
                    }
                }
            }
            try await group.waitForAll()
        }
        #expect(lent.state.withLock(\.peak) == 3)
        #expect(lent.state.withLock(\.seen.count) == 3)
    }

    @Test("Connections are opened only when none is free")
    func lazy() async throws {
        let pool = pool(size: 3)
        var seen = Set<ObjectIdentifier>()
        for _ in 0..<5 { try await pool.with { _ = seen.insert(ObjectIdentifier($0)) } }
        #expect(seen.count == 1)
    }

    @Test("A dedicated connection serves only its thread, even if the pool was full before and others wait")
    func dedicated() async throws {
        let thread = ConnectionThread(name: "tests")
        defer { thread.stop() }
        let pool = pool(size: 2)
        try await pool.with { _ in try await pool.with { _ in } }
        await Task(executorPreference: thread) { await pool.dedicateConnection() }.value
        let other = try await pool.with { _ in
            let other = Task { try await pool.with { await $0.thread === thread } }
            try await eventually("the other caller waits") { pool.waitingCount == 1 }
            #expect(
                try await Task(executorPreference: thread) { try await pool.with { await $0.thread === thread } }.value)
            return other
        }
        #expect(try await !other.value)
    }

    @Test("Periodic work leaves half of the connections to other callers")
    func periodicWork() async throws {
        let pool = pool(size: 4)
        let (record, ends) = (Record(), Counter())
        try await withThrowingTaskGroup { group in
            for _ in 0..<6 {
                group.addTask {
                    try await PeriodicWork.$isCurrent.withValue(true) {
                        try await pool.with { _ in
                            record.state.withLock { $0.now += 1 }
                            try await eventually("the jobs may end") { ends.value > 0 }
                        }
                    }
                }
            }
            try await eventually("two jobs run, and four wait") {
                record.state.withLock(\.now) == 2 && pool.waitingCount == 4
            }
            try await pool.with { _ in try await pool.with { _ in #expect(record.state.withLock(\.now) == 2) } }
            ends.count()
            try await group.waitForAll()
        }
        #expect(record.state.withLock(\.now) == 6)
    }

    @Test("The caller that has waited longest is next")
    func fair() async throws {
        let pool = pool(size: 1)
        let record = Record()
        var callers: [Task<Void, any Error>] = []
        try await pool.with { _ in
            for number in 0..<6 {
                callers.append(Task { try await pool.with { _ in record.state.withLock { $0.order.append(number) } } })
                try await eventually("caller \(number) waits") { pool.waitingCount == number + 1 }
            }
        }
        for caller in callers { try await caller.value }
        #expect(record.state.withLock(\.order) == [0, 1, 2, 3, 4, 5])
    }

    @Test("An error of the body is rethrown, and the connection returns to the pool")
    func throwing() async throws {
        struct Oops: Error {}
        let pool = pool(size: 1)
        await #expect(throws: Oops.self) { try await pool.with { _ in throw Oops() } }
        #expect(try await pool.with { _ in 1 } == 1)
    }

    @Test("A cancelled task stops waiting, and leaks no connection")
    func cancellation() async throws {
        let pool = pool(size: 1)
        try await pool.with { _ in
            let waiting = Task { try await pool.with { _ in } }
            try await eventually("the task waits") { pool.waitingCount == 1 }
            waiting.cancel()
            await #expect(throws: CancellationError.self) { try await waiting.value }
            let late = Task {
                withUnsafeCurrentTask { $0?.cancel() }
                try await pool.with { _ in }
            }
            await #expect(throws: CancellationError.self) { try await late.value }
        }
        #expect(try await pool.with { _ in 1 } == 1)
    }

    @Test("The wait for a connection times out")
    func waitTimeout() async throws {
        let pool = pool(size: 1, waitTimeout: .milliseconds(100))
        try await eventually("a connection is open") { (try? await pool.with { _ in }) != nil }
        try await pool.with { _ in
            let error = await #expect(throws: PostgresError.self) { try await pool.with { _ in } }
            #expect(error?.code == .timedOut)
            #expect(error?.isUnavailable == true)
        }
        #expect(try await pool.with { _ in 1 } == 1)
    }

    @Test("A timeout that expires while the caller joins the queue still ends the wait")
    func immediateTimeout() async throws {
        let pool = pool(size: 1, waitTimeout: .zero)
        try await eventually("a connection is open") { (try? await pool.with { _ in }) != nil }
        try await pool.with { _ in
            try await withTimeout(.hang) {
                for _ in 0..<10_000 { try await #require(throws: PostgresError.self) { try await pool.with { _ in } } }
            }
        }
    }

    @Test("Concurrent transactions all take effect")
    func transactions() async throws {
        try await withAccounts { table in
            let pool = pool(size: 3)
            try await withThrowingTaskGroup { group in
                for _ in 0..<30 {
                    group.addTask {
                        try await pool.transaction { db throws(PostgresError) in
                            _ = try db.query("UPDATE \(table) SET balance = balance + 1 WHERE id = $1", [1])
                        }
                    }
                }
                try await group.waitForAll()
            }
            let balance = try await pool.with { try await $0.number("SELECT balance FROM \(table) WHERE id = 1") }
            #expect(balance == 130)
        }
    }
}
