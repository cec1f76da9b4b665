import CarameloContract
import CarameloPostgres
import Logging

/// Limits the store of ``RefusedEvents`` to a week, and remembers for the health report whose events were deleted.
struct ExpiredEvents: Sendable {
    let database: Database

    /// Matches the time for which a publisher's own queue keeps its outcomes.
    private static let retention = Duration.seconds(7 * 86_400)

    /// Up to 20 keys whose events were deleted in the last day.
    static let recent: PostgresStatement = """
        SELECT exchange, routing_key, NULL::text AS publisher_queue, \(milliseconds: "since") AS since_ms
        FROM expired_keys ORDER BY since LIMIT 20
        """

    /// Deletes the events that have been refused for a week, and logs an error.
    func delete() async throws {
        while true {
            let rows = try await database.run(
                """
                WITH gone AS (
                    DELETE FROM refused_events WHERE ctid = ANY(ARRAY(
                        SELECT ctid FROM refused_events WHERE stored_at < \(ago: Self.retention) LIMIT 10000))
                    RETURNING exchange, routing_key, stored_at),
                noted AS (
                    INSERT INTO expired_keys AS k (exchange, routing_key, since)
                    SELECT exchange, routing_key, min(stored_at) FROM gone GROUP BY 1, 2 ORDER BY 1, 2
                    ON CONFLICT (exchange, routing_key)
                    DO UPDATE SET since = least(k.since, excluded.since), deleted_at = now())
                SELECT exchange, routing_key, count(*)::text AS count FROM gone GROUP BY 1, 2
                """)
            if rows.isEmpty { break }
            for row in rows {
                var metadata: Logger.Metadata = [:]
                for name: StaticString in ["exchange", "routing_key", "count"] {
                    metadata[name.description] = .string(try row.string(name))
                }
                database.logger.error("deleted events that a listener has refused for a week", metadata: metadata)
            }
        }
        let reported = Duration.seconds(ServiceHealth.Loss.reportedSeconds)
        try await database.run("DELETE FROM expired_keys WHERE deleted_at < \(ago: reported)")
    }
}
