import CarameloContract
import CarameloPostgres
import CarameloRuntime
import Logging

// A database that was restored to an earlier state would reuse booking numbers and event ids. Whenever that may have
// happened, a new epoch begins: booking numbers are skipped, and new events get different ids. See
// docs/internals/booking-intake.md.

extension PostgresStatement {
    /// The epoch of a new event. It is computed once for a statement.
    static let epoch: PostgresStatement = "(SELECT checked_epoch())"
}

extension PostgresError {
    /// Whether `checked_epoch()` has refused the statement.
    var needsEpoch: Bool { code == .server(sqlState: "CA001") }
}

private struct NoEpoch: Error, CustomStringConvertible {
    static let restoreInProgress = Self(description: "a dump is being loaded, or was loaded in part")
    static let otherDatabase = Self(description: "a connection leads to another database than the one that was checked")

    let description: String
}

extension Database {
    /// Begins an epoch, unless none is needed or another replica has already begun it.
    /// - Parameter lostSince: forces a new epoch, on the assumption that all data after this time is lost.
    func beginEpoch(lostSince: Timestamp? = nil) async throws {
        guard let begun = try await storeEpoch(in: admission?.recordedID, lostSince: lostSince) else { return }
        highWaterMark.record(epoch: begun.id, beat: begun.firstBeat)
    }

    /// Begins an epoch as ``beginEpoch(lostSince:)`` does, but leaves the ``HighWaterMark`` alone, because the database
    /// may not be admitted yet.
    /// - Parameter id: the database that may be changed; nil for any.
    @discardableResult
    func storeEpoch(in id: String?, lostSince: Timestamp? = nil) async throws -> Epoch? {
        let mark = highWaterMark.snapshot
        let (obstacle, begun) = try await inTransaction { connection throws(PostgresError) -> (NoEpoch?, Epoch?) in
            guard let state = try DatabaseState(mark, on: connection) else { return (.restoreInProgress, nil) }
            // A copy issues no booking number and no event until it has an epoch of its own.
            if let id, id != state.id { return (.otherDatabase, nil) }
            guard let cause = lostSince == nil ? state.cause : .loss else { return (nil, nil) }
            let epoch = Epoch(cause, after: state, mark, lostSince: lostSince)
            try epoch.store(after: state, on: connection)
            return (nil, epoch)
        }
        if let obstacle { throw DependencyUnavailable("PostgreSQL", obstacle) }
        if let begun { logger.log(level: begun.level, begun.message, metadata: begun.metadata) }
        return begun
    }

    /// The booking numbers that epochs have skipped, in ascending order.
    func gaps() async throws -> [NumberGap] {
        let rows = try await run(
            """
            SELECT first, max(first_number) - 1 AS last FROM (
                SELECT first_number, (SELECT coalesce(max(number), 0) + 1 FROM bookings WHERE number < first_number) AS first
                FROM epochs) e
            WHERE first < first_number GROUP BY first ORDER BY first
            """)
        return try rows.map { NumberGap(first: try $0.int("first"), last: try $0.int("last")) }
    }
}

extension Epoch {
    /// Keeps the column `change` within its 32 bits.
    private static let maxSkippedChanges = 2_000_000_000

    fileprivate func store(after state: DatabaseState, on connection: isolated PostgresConnection) throws(PostgresError)
    {
        try connection.run("SELECT setval('bookings_number_seq', \(firstNumber - 1)::bigint)")
        try connection.run(
            """
            INSERT INTO epochs (epoch, began_at, cause, complete_until, loss_seen_at, last_beat, first_number)
            VALUES (\(id), \(time: state.now), \(cause.rawValue), \(time: completeUntil),
                \(time: isLoss ? state.now : nil), \(state.beat), \(firstNumber))
            """)
        try connection.run("UPDATE heartbeat SET beat = \(firstBeat), at = \(time: state.now)")
        let eventEpoch: Int? = cause == .interruption ? nil : id
        try connection.run(
            """
            UPDATE lineage SET server_start = pg_postmaster_start_time(), history = server_history(),
                path = pg_relation_filepath(tableoid), epoch = coalesce(\(eventEpoch)::bigint, epoch),
                skipped_changes =
                    least(skipped_changes + \(skippedChanges)::bigint, \(constant: Self.maxSkippedChanges))
            """)
    }
}
