import CarameloPostgres

/// A summary of the commands in the inbox, for ``InboxMonitor``.
struct InboxStatus: Sendable {
    var commands = 0
    var oldestSeconds = 0
    /// The lowest number of a command.
    var lowest = Int.max
    var cursors: [ClaimCursor] = []
    /// The space that each queue's commands use.
    var usages: [String: InboxCapacity.Usage] = [:]
    /// Whether a command waits for something other than a predecessor.
    var hasWaiting = false
    /// Whether such a command was stored within the last two seconds.
    var hasNewWaiting = false
    /// Whether a command waits only for the request queues to drain.
    var awaitsRequests = false
    /// Whether a command waits for the queue of `flight.schedule` to drain.
    var awaitsSchedules = false
    /// The request queues for which a ``QueueDrain`` check is in progress.
    let drainingQueues: [String]

    /// - Parameter floor: the lowest command number to read.
    init(from floor: Int, in database: Database) async throws {
        let waits: PostgresStatement = "state NOT IN ('due', 'done', 'predecessor')"
        // A waiting cancellation from a request queue does not count, because its request may be behind it in the same
        // queue. That queue must therefore not be blocked.
        let countsTowardLimit: PostgresStatement =
            "queue = ANY(\(CommandInbox.queues)::text[]) OR state IN ('due', 'done')"
        let statement: PostgresStatement = """
            SELECT queue, publisher, count(*) AS commands, min(number) AS lowest,
                extract(epoch FROM now() - min(stored_at))::bigint AS oldest,
                min(number) FILTER (WHERE \(InboxClaims.isClaimable)) AS first,
                count(*) FILTER (WHERE \(countsTowardLimit)) AS used,
                coalesce(sum(octet_length(body) + octet_length(properties)) FILTER (WHERE \(countsTowardLimit)), 0) AS bytes,
                bool_or(\(waits)) AS waits, bool_or(\(waits) AND stored_at > \(ago: .seconds(2))) AS has_new_waiting,
                bool_or(state = 'request' AND not_before <= now()) AS awaits_requests,
                bool_or(state = 'schedules' AND behind IS NULL) AS awaits_schedules
            FROM inbox WHERE number >= \(floor) GROUP BY queue, publisher ORDER BY first
            """
        let (rows, checks) = try await database.inStatements { connection throws(PostgresError) in
            connection.enqueue(.avoidBitmapScans)
            let checks = connection.enqueue(QueueDrain.openChecks)
            return (try connection.run(statement), try connection.rows(of: checks))
        }
        drainingQueues = try checks.map { try $0.string("queue") }
        for row in rows {
            commands += try row.int("commands")
            oldestSeconds = max(oldestSeconds, try row.int("oldest"))
            lowest = min(lowest, try row.int("lowest"))
            if try row.optionalInt("first") != nil { cursors.append(try ClaimCursor(row)) }
            usages[try row.string("queue"), default: .init()].commands += try row.int("used")
            usages[try row.string("queue"), default: .init()].bytes += try row.int("bytes")
            if try row.bool("waits") { hasWaiting = true }
            if try row.bool("has_new_waiting") { hasNewWaiting = true }
            if try row.bool("awaits_requests") { awaitsRequests = true }
            if try row.bool("awaits_schedules") { awaitsSchedules = true }
        }
    }

    /// The command that has waited longest for its execution, if there is one. Commands that wait for a booking or a
    /// predecessor are ignored.
    static let oldestDueCommand: PostgresStatement = """
        SELECT number::text AS id, (date_part('epoch', since) * 1000)::bigint AS since_ms FROM (
            SELECT number, greatest(stored_at, not_before) AS since FROM inbox WHERE state IN ('due', 'done')
            UNION ALL
            SELECT number, stored_at FROM inbox
            WHERE state NOT IN ('due', 'done') AND state IN ('retry', 'schedules')) i
        ORDER BY since, number LIMIT 1
        """
}

extension PostgresStatement {
    /// Disables bitmap scans for the current transaction. The planner statistics of the inbox are always outdated, so
    /// PostgreSQL expects few rows and prefers a bitmap scan. That would sort a whole backlog for each claim. It would
    /// also visit deleted rows until the next vacuum, whereas an index scan marks their index entries as dead.
    static let avoidBitmapScans: PostgresStatement = "SELECT set_config('enable_bitmapscan', 'off', true)"
}
