import CarameloContract
import CarameloPostgres

/// What is in the inbox.
struct InboxStatus: Sendable {
    let commands: Int
    let oldestSeconds: Int
    let hasDue: Bool
    let hasWaiting: Bool
    /// Whether a waiting command was stored within the last two seconds.
    let hasNewWaiting: Bool
    /// Whether a command waits for nothing but the drain of the requests' queues.
    let awaitsRequests: Bool
    let awaitsSchedules: Bool
}

/// The statements of ``InboxWatch``. The values of `state` are those of ``Wait``.
extension BookingStore {
    func inboxStatus() async throws -> InboxStatus {
        // Each half has an index of its own, which leaves out deleted rows that are not vacuumed yet.
        let row = try await run(
            """
            SELECT count(*) AS commands, coalesce(extract(epoch FROM now() - min(stored_at)), 0)::bigint AS oldest,
                count(*) FILTER (WHERE NOT is_waiting) > 0 AS has_due,
                count(*) FILTER (WHERE is_waiting) > 0 AS has_waiting,
                count(*) FILTER (WHERE is_waiting AND stored_at > \(ago: .seconds(2))) > 0 AS has_new_waiting,
                count(*) FILTER (WHERE state = 'request' AND not_before <= now()) > 0 AS awaits_requests,
                count(*) FILTER (WHERE state = 'schedules') > 0 AS awaits_schedules
            FROM (
                SELECT state, stored_at, not_before, false AS is_waiting FROM inbox WHERE state IN ('due', 'done')
                UNION ALL
                SELECT state, stored_at, not_before, true FROM inbox WHERE state NOT IN ('due', 'done')) i
            """)[0]
        return InboxStatus(
            commands: try row.int("commands"), oldestSeconds: try row.int("oldest"), hasDue: try row.bool("has_due"),
            hasWaiting: try row.bool("has_waiting"), hasNewWaiting: try row.bool("has_new_waiting"),
            awaitsRequests: try row.bool("awaits_requests"), awaitsSchedules: try row.bool("awaits_schedules"))
    }

    /// The command that has waited longest for its execution, and not for a booking; `nil` if there is none.
    func oldestDueCommand() async throws -> ServiceHealth.Waiting? {
        try await run(
            """
            SELECT number::text AS id, (date_part('epoch', since) * 1000)::bigint AS since_ms FROM (
                SELECT number, greatest(stored_at, not_before) AS since FROM inbox WHERE state IN ('due', 'done')
                UNION ALL
                SELECT number, stored_at FROM inbox
                WHERE state NOT IN ('due', 'done') AND state IN ('retry', 'schedules')) i
            ORDER BY since, number LIMIT 1
            """
        ).first.map { ServiceHealth.Waiting(count: nil, since: try $0.time("since_ms"), oldest: try $0.string("id")) }
    }

    /// Makes the commands due whose wait is over, and those behind them.
    /// - Returns: whether there were any.
    func wakeInInbox() async throws -> Bool {
        try await inTransaction { connection throws(PostgresError) in
            try connection.lockInbox(isDurable: false)
            let requests = try connection.drainedAt(QueueDrain.requestQueues)
            let schedules = try connection.drainedAt([QueueName.changes])
            let id: PostgresStatement = "split_part(i.subject, ' ', 2)"
            // Scalar subqueries, because PostgreSQL may answer EXISTS by hashing the whole table.
            let status: PostgresStatement = "(SELECT status FROM bookings WHERE request_id = \(id))"
            let woken = try connection.run(
                """
                UPDATE inbox i SET state = 'due' WHERE state NOT IN ('due', 'done') AND CASE state
                    WHEN 'request' THEN not_before < \(time: requests) OR CASE
                        WHEN subject LIKE 'group %' THEN (SELECT true FROM groups WHERE group_id = \(id))
                        ELSE \(status) IS NOT NULL END
                    WHEN 'outcome' THEN \(status) IS DISTINCT FROM 'pending'
                    WHEN 'schedules' THEN not_before < \(time: schedules) AND NOT EXISTS (
                        SELECT FROM inbox WHERE state IN ('due', 'done') AND queue = \(QueueName.changes))
                    WHEN 'retry' THEN not_before <= now() END
                """)
            let followers = try connection.run(
                """
                UPDATE inbox i SET state = 'due' WHERE state NOT IN ('due', 'done') AND state = 'predecessor'
                    AND coalesce((SELECT state FROM inbox WHERE number = i.behind), 'done') IN ('due', 'done')
                """)
            return woken.affected + followers.affected > 0
        }
    }
}
