import CarameloContract
import CarameloLocking
import CarameloPostgres
import CarameloRuntime

/// Determines whether the database can store bookings. A reply to a query does not prove that, because a server
/// without its synchronous standby answers queries, but completes no commit.
extension Database {
    private struct Blocked: Error, CustomStringConvertible {
        let description: String
    }

    /// A commit or a table lock that takes longer than this makes the database unavailable.
    private static let maxWait = Duration.seconds(8)

    var probe: ServerProbe {
        let identity = Locked<ServiceHealth.Database?>(nil)
        var probe = ServerProbe("PostgreSQL", responses: { pool.responseCount }, delay: pool.takeFastestResponse) {
            do {
                let found = try await checkingAvailability(lockWait: Self.maxWait) {
                    try await pool.withoutQueuing(check)
                }
                identity.withLock { $0 = found }
                if found.id != admission?.recordedID { admission?.doubt() }
            } catch is LockTimeout {
                throw Blocked(description: "another session has locked a table that every booking needs; see pg_locks")
            }
        }
        probe.database = { identity.withLock { $0 }.flatMap { $0.id == admission?.admittedID ? $0 : nil } }
        return probe
    }

    private func check(on connection: PostgresConnection) async throws -> ServiceHealth.Database {
        let row = try await connection.statements { connection throws(PostgresError) in
            connection.limitLockWaits(to: Self.maxWait)
            // The statement deletes nothing, but needs the same table locks as a booking's writes. The first column
            // fails if no epoch can begin.
            return try connection.run(
                """
                WITH b AS (DELETE FROM bookings WHERE false), c AS (DELETE FROM customers WHERE false),
                    a AS (DELETE FROM announcements WHERE false)
                SELECT checked_epoch() AS epoch, \(.currency) AS currency, \(.databaseID) AS id,
                    (SELECT \(milliseconds: "max(at)") FROM heartbeat) AS heartbeat_ms,
                    EXISTS (SELECT FROM heartbeat WHERE at > \(ago: Self.maxWait)) AS has_committed
                """)
        }[0]
        try requireOwnCurrency(stored: try row.string("currency"))
        if try !row.bool("has_committed") { try await requireNoBlockedCommit(on: connection) }
        return ServiceHealth.Database(
            address: await connection.server.address, id: try row.string("id"), heartbeat: try row.time("heartbeat_ms"))
    }

    /// An old heartbeat alone is no outage: its row may be locked, or its job may be waiting for the pool.
    private func requireNoBlockedCommit(on connection: PostgresConnection) async throws {
        let rows = try await connection.run(
            """
            SELECT wait_event FROM pg_stat_activity
            WHERE datname = current_database() AND usename = session_user AND query_start < \(ago: Self.maxWait)
                AND lower(wait_event) IN ('syncrep', 'walsync', 'walwrite')
            LIMIT 1
            """)
        guard let event = try rows.first?.string("wait_event") else { return }
        let cause = event == "SyncRep" ? "its synchronous standby" : "its disk"
        throw Blocked(description: "no commit completes, because the server waits for \(cause)")
    }
}
