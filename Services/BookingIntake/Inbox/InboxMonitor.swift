import CarameloContract
import CarameloPostgres
import CarameloRuntime
import Metrics

/// Polls the inbox to wake waiting commands, and to find the commands that other replicas have appended or abandoned.
/// Every replica runs one monitor.
actor InboxMonitor {
    private let inbox: CommandInbox
    private let drain: QueueDrain
    /// The number at which ordinary scans begin, to avoid the deleted rows that remain while a dump holds a snapshot. A
    /// command with a lower number, as after a restore, is found by the next full scan.
    private var floor = 0
    /// The last inbox number that had been issued at the previous full scan. All appends with lower numbers have
    /// committed since.
    private var lastNumber = 0
    private var nextFullScan = ContinuousClock.now
    private var oldestDue: (number: String, since: ContinuousClock.Instant)?

    /// The polling intervals. Most waits are short, so a command that has just begun to wait is checked frequently.
    private static let intervals = (newWait: Duration.milliseconds(20), backlog: Duration.milliseconds(100))
    static let longInterval = Duration.milliseconds(500)
    private static let fullInterval = Duration.seconds(10)

    private var database: Database { inbox.database }

    init(inbox: CommandInbox) {
        self.inbox = inbox
        drain = QueueDrain(database: inbox.database, failoverTime: inbox.failoverTime)
    }

    /// Scans the inbox once.
    /// - Returns: the delay until the next scan.
    @discardableResult
    func runOnce(_ broker: any StoreBroker) async throws -> Duration {
        let isFullScan = .now >= nextFullScan
        let status = try await isFullScan ? fullStatus() : InboxStatus(from: floor, in: database)
        // A slow replica's own claims expire while it is still executing the commands.
        inbox.precedence.record(claimable: status.cursors.filter { !inbox.claims.holds($0.first) })
        inbox.claims.add(status.cursors)
        inbox.capacity.record(status.usages)
        Gauge(label: "caramelo.inbox.commands").record(status.commands)
        Gauge(label: "caramelo.inbox.oldest.seconds").record(status.oldestSeconds)
        Gauge(label: "caramelo.inbox.full").record(status.usages.values.contains(where: \.isFull) ? 1 : 0)
        if isFullScan || stall != nil { try await findOldestDue(status) }
        // A check that another replica has opened also needs this replica's confirmation.
        let opensChecks = inbox.takeDrainRequest() || status.awaitsRequests
        try await drain.check(opensChecks ? QueueDrain.requestQueues : status.drainingQueues, broker)
        if status.awaitsSchedules { try await drain.check([QueueName.intakeChanges], broker) }
        let wakeStart = ContinuousClock.now
        // `hasWaiting` ignores commands that wait for a predecessor, so a full scan checks those too.
        let checksAllCommands = isFullScan && status.commands > 0
        if status.hasWaiting || checksAllCommands { inbox.claims.add(try await wake()) }
        // A scan reads all commands. The pause grows with the inbox, so that scans take only a small share of the
        // database's time.
        let pause = .microseconds(20) * status.commands + (.now - wakeStart) * 4
        try await Task.sleep(for: min(pause, .seconds(2)))
        if status.hasNewWaiting { return Self.intervals.newWait }
        return status.cursors.isEmpty ? Self.longInterval : Self.intervals.backlog
    }

    /// A description for the health check if the oldest due command has not been executed for too long; otherwise nil.
    var stall: String? {
        guard let oldestDue, .now - oldestDue.since >= .seconds(ServiceHealth.stallSeconds) else { return nil }
        return "command \(oldestDue.number) of the inbox is not executed"
    }

    private func findOldestDue(_ status: InboxStatus) async throws {
        var number: String?
        if status.oldestSeconds >= ServiceHealth.stallSeconds {
            number = try await database.run(InboxStatus.oldestDueCommand).first?.string("id")
        }
        if number != oldestDue?.number { oldestDue = number.map { ($0, .now) } }
    }

    private func fullStatus() async throws -> InboxStatus {
        let row = try await database.run(
            """
            SELECT last_value, (SELECT count(DISTINCT subject) FROM inbox WHERE state = 'due') AS subjects
            FROM inbox_number_seq
            """)[0]
        Gauge(label: "caramelo.inbox.ready.subjects").record(try row.int("subjects"))
        let status = try await InboxStatus(from: 0, in: database)
        floor = min(status.lowest, lastNumber, try row.int("last_value"))
        lastNumber = try row.int("last_value")
        nextFullScan = .now + Self.fullInterval
        return status
    }

    /// Wakes the commands whose wait is over. ``WaitReason`` defines the values of `state`.
    private func wake() async throws -> [ClaimCursor] {
        let waits: PostgresStatement = "number >= \(floor) AND state NOT IN ('due', 'done')"
        let id: PostgresStatement = "split_part(coalesce(i.awaits, i.subject), ' ', 2)"
        // Scalar subqueries, because PostgreSQL may answer EXISTS by hashing the whole table.
        let status: PostgresStatement = "(SELECT status FROM bookings WHERE request_id = \(id))"
        // Once the queue of `flight.schedule` has drained, all schedules that precede a command are in the inbox.
        // `behind` is then set to the last inbox number, so that later schedules do not delay the command.
        let markSchedules: PostgresStatement = """
            UPDATE inbox SET behind = (SELECT last_value FROM inbox_number_seq) WHERE number = ANY(ARRAY(
                SELECT number FROM inbox WHERE \(waits) AND state = 'schedules' AND behind IS NULL
                    AND not_before < \(.drainedAt([QueueName.intakeChanges]))
                FOR NO KEY UPDATE SKIP LOCKED))
            """
        let schedule = PostgresStatement.lastCommand(
            about: "'flight ' || substr(seats, length('seats ') + 1)", before: "i.behind + 1")
        return try await database.inStatements { connection throws(PostgresError) in
            connection.enqueue(markSchedules)
            return try InboxWakeups.wake(
                where: """
                    \(waits) AND publisher <> '' AND CASE state
                        WHEN 'request' THEN not_before < \(.drainedAt(QueueDrain.requestQueues)) OR CASE
                            WHEN coalesce(awaits, subject) LIKE 'group %' THEN (SELECT true FROM groups WHERE group_id = \(id))
                            ELSE \(status) IS NOT NULL END
                        WHEN 'outcome' THEN \(status) IS DISTINCT FROM 'pending'
                        WHEN 'schedules' THEN behind IS NOT NULL AND (behind >= \(InboxLabel.firstMissing)) IS NOT TRUE
                            AND (SELECT count(\(schedule)) FROM unnest(affects) AS seats) = 0
                        WHEN 'retry' THEN not_before <= now()
                        ELSE \(.hasDeletedPredecessor) END
                    """, on: connection)
        }
    }
}

/// The statements that end the wait of commands.
enum InboxWakeups {
    /// Wakes the commands whose predecessor is among `numbers` and has been deleted.
    ///
    /// The ORDER BY, with sorting disabled, forces the use of the index `inbox_followers`. If no command was waiting at
    /// the last ANALYZE, PostgreSQL would otherwise read the whole index of waiting commands.
    static func wakeFollowers(of numbers: [Int], on connection: isolated PostgresConnection) throws(PostgresError)
        -> [ClaimCursor]
    {
        // Disabling sorts adds a cost penalty to the final sort of the cursors. That penalty would trigger JIT
        // compilation, which is enabled behind a pooler.
        connection.enqueue("SELECT set_config('enable_sort', 'off', true), set_config('jit', 'off', true)")
        return try wake(
            where: "behind = ANY(\(numbers)::bigint[]) AND \(.hasDeletedPredecessor) ORDER BY behind", on: connection)
    }

    /// Sets the state of waiting commands to `due`, and skips the rows that another replica has locked.
    /// - Parameter condition: a condition on `inbox i`, optionally followed by ORDER BY.
    fileprivate static func wake(where condition: PostgresStatement, on connection: isolated PostgresConnection)
        throws(PostgresError) -> [ClaimCursor]
    {
        connection.commitAsynchronously()
        connection.enqueue(.avoidBitmapScans)
        let update: PostgresStatement = """
            UPDATE inbox SET state = 'due'
            WHERE number = ANY(ARRAY(SELECT number FROM inbox i WHERE \(condition) FOR NO KEY UPDATE SKIP LOCKED))
            """
        return try connection.run(ClaimCursor.of(update)).map { row throws(PostgresError) in try ClaimCursor(row) }
    }
}
