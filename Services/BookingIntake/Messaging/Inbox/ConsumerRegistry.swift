import CarameloPostgres
import CarameloRuntime

/// Tells the consumers of a lost broker node from those that may still hold requests. The broker counts both kinds.
///
/// Each replica reports its consumers to the table `consumers`. A row stays for as long as the broker's count has room
/// for it. A consumer that has been silent for the failover time is lost, and the broker has requeued its messages.
actor ConsumerRegistry {
    private let store: BookingStore
    private var reported: (ids: [String?], at: ContinuousClock.Instant)?

    private static let reportSeconds = 5
    /// A consumer may miss one report.
    private static let isOverdue: PostgresStatement =
        "checked_at < \(ago: .seconds(reportSeconds)) AND (silent_seconds > 0 OR checked_at < \(ago: .seconds(2 * reportSeconds)))"

    init(store: BookingStore) { self.store = store }

    /// Reports new consumers at once, and the others every few seconds.
    func runOnce(_ broker: any StoreBroker) async throws {
        let ids = QueueDrain.requestQueues.map(broker.consumerID)
        if let reported, reported.ids == ids, .now - reported.at < .seconds(Self.reportSeconds) { return }
        try await store.run(
            """
            INSERT INTO consumers (id, queue)
            SELECT * FROM unnest(\(ids.map { $0 ?? "" })::text[], \(QueueDrain.requestQueues)::text[]) c (id) WHERE id <> ''
            ON CONFLICT (id) DO UPDATE SET checked_at = now(), silent_seconds = 0, misses = 0
            """)
        for row in try await store.run("SELECT DISTINCT queue FROM consumers WHERE \(Self.isOverdue)") {
            let queue = try row.string("queue")
            if let count = await broker.consumers(of: queue) { try await recordSilence(in: queue, count: count) }
        }
        reported = (ids, .now)
    }

    /// The count does not tell which consumers are gone, so the rows with the shortest silence are kept. One low count
    /// proves nothing: a consumer whose prefetch grows is not counted for a moment.
    private func recordSilence(in queue: String, count: Int) async throws {
        let surplus: PostgresStatement =
            "SELECT id FROM consumers WHERE queue = \(queue) ORDER BY silent_seconds, checked_at DESC OFFSET \(count)"
        try await store.run(
            """
            UPDATE consumers SET checked_at = now(), silent_seconds = silent_seconds + \(Self.reportSeconds),
                misses = CASE WHEN id IN (\(surplus)) THEN misses + 1 ELSE 0 END
            WHERE queue = \(queue) AND \(Self.isOverdue)
            """)
        try await store.run("DELETE FROM consumers WHERE misses > 2")
    }

    /// How many of the consumers that the broker counts may hold messages. That includes any that has never reported.
    static func live(in queue: String, count: Int, failoverTime: Duration) -> PostgresStatement {
        let lost: PostgresStatement = "count(*) FILTER (WHERE silent_seconds > \(Int(failoverTime / .seconds(1))))"
        return "(SELECT least(\(count), greatest(\(count), count(*)) - \(lost)) FROM consumers WHERE queue = \(queue))"
    }
}
