import CarameloPostgres
import CarameloRuntime

/// Distinguishes the consumers on a lost broker node from the consumers that may still hold requests. The broker's
/// consumer count includes both kinds.
///
/// Each replica regularly reports its consumers in the table `consumers`. Rows in excess of the broker's count are
/// deleted. A consumer that has not reported for the failover time is considered lost, because the broker has requeued
/// its messages by then. A consumer that was lost before its first report gets a row from the other replicas.
actor ConsumerRegistry {
    private let inbox: CommandInbox
    private var reported: (ids: [String?], at: ContinuousClock.Instant)?

    /// The interval between two reports.
    private static let reportSeconds = 5
    /// Whether a row's report is overdue. A consumer may miss one report before it counts as silent.
    private static let isOverdue: PostgresStatement =
        "checked_at < \(ago: .seconds(reportSeconds)) AND (silent_seconds > 0 OR checked_at < \(ago: .seconds(2 * reportSeconds)))"

    /// Whether a row's consumer has just reported. A report from the future precedes a change of the clock.
    static let isRecent: PostgresStatement =
        "silent_seconds = 0 AND checked_at BETWEEN \(ago: .seconds(reportSeconds + 3)) AND clock_timestamp()"

    private var database: Database { inbox.database }

    init(inbox: CommandInbox) { self.inbox = inbox }

    /// Reports this replica's consumers if they have changed or a report is due, and then updates the rows of silent
    /// consumers.
    func runOnce(_ broker: any StoreBroker) async throws {
        let ids = QueueDrain.requestQueues.map(broker.consumerID)
        if let reported, reported.ids == ids, .now - reported.at < .seconds(Self.reportSeconds) { return }
        let slowness = broker.slownessGrade ?? GradeComparison.unmeasured
        try await database.run(
            """
            INSERT INTO consumers (id, queue, slowness)
            SELECT *, \(slowness)::bigint FROM unnest(\(ids.map { $0 ?? "" })::text[], \(QueueDrain.requestQueues)::text[]) c (id)
            WHERE id <> ''
            ON CONFLICT (id) DO UPDATE SET checked_at = now(), silent_seconds = 0, misses = 0, slowness = excluded.slowness
            """)
        for row in try await database.run("SELECT DISTINCT queue FROM consumers WHERE \(Self.isOverdue)") {
            let queue = try row.string("queue")
            if let count = await broker.consumers(of: queue) { try await recordSilence(in: queue, count: count) }
        }
        reported = (ids, .now)
    }

    /// Adds to the silence of the overdue rows, and deletes the rows that have exceeded the broker's count three times
    /// in a row. The count does not show which consumers are gone, so the rows with the shortest silence are kept. A
    /// single low count proves nothing, because a consumer is briefly not counted while its prefetch is raised.
    private func recordSilence(in queue: String, count: Int) async throws {
        let surplus: PostgresStatement =
            "SELECT id FROM consumers WHERE queue = \(queue) ORDER BY silent_seconds, checked_at DESC OFFSET \(count)"
        try await database.run(
            """
            UPDATE consumers SET checked_at = now(), silent_seconds = silent_seconds + \(Self.reportSeconds),
                misses = CASE WHEN id IN (\(surplus)) THEN misses + 1 ELSE 0 END
            WHERE queue = \(queue) AND \(Self.isOverdue)
            """)
        try await database.run("DELETE FROM consumers WHERE misses > 2")
    }

    /// Adds a row for each of the `count` consumers that has none, so that its silence is measured from now on. If the
    /// consumer reports later, the added row is in excess of the broker's count.
    static func addUnreported(in queue: String, count: Int) -> PostgresStatement {
        """
        INSERT INTO consumers (id, queue, slowness)
        SELECT \(MessageID.random()) || '.' || n, \(queue), \(GradeComparison.unmeasured)::bigint
        FROM generate_series((SELECT count(*) FROM consumers WHERE queue = \(queue)) + 1, \(count)) n
        """
    }

    /// An SQL expression for how many of the `count` consumers may hold messages.
    static func live(in queue: String, count: Int, failoverTime: Duration) -> PostgresStatement {
        let lost: PostgresStatement = "count(*) FILTER (WHERE silent_seconds > \(Int(failoverTime / .seconds(1))))"
        return "(SELECT least(\(count), greatest(\(count), count(*)) - \(lost)) FROM consumers WHERE queue = \(queue))"
    }
}
