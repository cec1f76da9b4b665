import CarameloPostgres

extension Database {
    private static let maxLockedSubjects = 10

    /// The flights that other programs have locked, followed by the subjects of the messages that wait for a lock; nil
    /// if no message waits. The flights are looked up, because a command about a booking can wait for its flight.
    func lockedSubjects() async -> [String]? {
        let waiting = locks.waitingKeys
        if waiting.isEmpty { return nil }
        // A locked row has the id of the locking transaction in `xmax`.
        let statement: PostgresStatement = """
            SELECT flight_id FROM flights WHERE xmax::text IN (
                SELECT transactionid::text FROM pg_locks LEFT JOIN pg_stat_activity USING (pid)
                WHERE locktype = 'transactionid' AND mode = 'ExclusiveLock'
                    AND application_name IS DISTINCT FROM current_setting('application_name'))
            ORDER BY flight_id LIMIT \(Self.maxLockedSubjects / 2)::int
            """
        // The lookup fails if the whole table is locked.
        let ids = try? await inStatements(lockWait: .milliseconds(5)) { connection throws(PostgresError) in
            try connection.run(statement).map { row throws(PostgresError) in try row.string("flight_id") }
        }
        let flights = (ids ?? []).map { Subject.flight($0).key }
        return Array((flights + waiting.filter { !flights.contains($0) }).prefix(Self.maxLockedSubjects))
    }
}
