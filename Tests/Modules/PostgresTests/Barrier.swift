import CarameloSupport

@testable import CarameloPostgres

/// An advisory lock that stops transactions at a chosen statement, so that they overlap on a machine of any speed.
struct Barrier {
    private let holder = connect()
    private let key: Int

    init() async throws {
        key = try await holder.process()
        _ = try await holder.query("SELECT pg_advisory_lock(\(key))")
    }

    /// Blocks the connection until the barrier is open.
    func wait(_ db: isolated PostgresConnection) throws(PostgresError) {
        _ = try db.query("SELECT pg_advisory_xact_lock_shared(\(key))")
    }

    /// Waits until `count` connections are blocked, runs `inspect`, and opens the barrier permanently.
    func open(after count: Int, inspect: () async throws -> Void = {}) async throws {
        let blocked = "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND objid = \(key) AND NOT granted"
        try await eventually("\(count) blocked connections") { try await holder.number(blocked) == count }
        try await inspect()
        await holder.close()
    }
}
