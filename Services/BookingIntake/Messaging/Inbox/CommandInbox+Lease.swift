import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// The table `leases`.
extension CommandInbox: ConsumerLease {
    func acquire(_ queue: String, unusedFor: Duration, released: Int? = nil) async throws -> Int? {
        let seconds = Int(unusedFor / .seconds(1))
        return try await store.inTransaction { connection throws(PostgresError) in
            // A replica that can't append must not take messages: the broker counts each return.
            try connection.execute(
                script: """
                    SAVEPOINT trial;
                    INSERT INTO inbox (queue, properties, body, is_repeat) VALUES ('', '', '', false);
                    ROLLBACK TO SAVEPOINT trial
                    """)
            return try connection.run(
                """
                INSERT INTO leases AS l (queue, term, acquired_at) VALUES (\(queue), 1, clock_timestamp())
                ON CONFLICT (queue) DO UPDATE SET term = l.term + 1, acquired_at = excluded.acquired_at
                WHERE abs(extract(epoch FROM excluded.acquired_at - l.acquired_at)) > \(seconds)::bigint
                    OR l.term = \(released)::bigint
                RETURNING term
                """
            ).first?.int("term")
        }
    }

    func renew(_ queue: String, term: Int) async throws {
        try await store.run(
            """
            UPDATE leases SET acquired_at = now()
            FROM (SELECT set_config('synchronous_commit', 'off', true)) AS asynchronous
            WHERE queue = \(queue) AND term = \(term)
            """)
    }

    func fingerprints(of queue: String) async throws -> [Int] {
        try await store.run("SELECT unnest(recent) AS fingerprint FROM leases WHERE queue = \(queue)")
            .map { try $0.int("fingerprint") }
    }

    func forget(_ fingerprints: [Int], of queue: String, term: Int) async throws {
        if fingerprints.isEmpty { return }
        try await store.run(
            """
            UPDATE leases SET recent = '{}'
            WHERE queue = \(queue) AND term = \(term) AND recent = \(fingerprints)::bigint[]
            """)
    }
}

extension BookingStore {
    /// The queues whose consumer has stopped renewing its lease. The broker may still count that consumer.
    func abandonedLeases() async throws -> [ServiceHealth.Stall] {
        try await run(
            """
            SELECT queue, extract(epoch FROM now() - acquired_at)::bigint AS seconds FROM leases
            WHERE acquired_at < \(ago: .seconds(ServiceHealth.stallSeconds)) ORDER BY queue
            """
        ).map { ServiceHealth.Stall(try $0.string("queue"), seconds: try $0.int("seconds")) }
    }
}
