import CarameloPostgres
import Logging

// The heartbeat is a counter and a time that the replicas update every second. After a restore, the time shows up to
// when the data is complete. A counter that has decreased shows a replica that the database has lost data. The counter
// also measures the seconds in which the database was used, so several replicas must not advance it faster than one.

extension Database {
    /// Writes a heartbeat, unless another replica has just done so. Then compares the database with this process's
    /// ``HighWaterMark``, and begins an epoch if data is missing.
    func runHeartbeat() async throws {
        let before = highWaterMark.snapshot
        let (epoch, beat) = try await writeHeartbeat()
        if before.readAt != nil, epoch > before.epoch {
            try await compare(before)
        } else if epoch < before.epoch || beat < before.beat {
            try await beginEpoch()
        }
        // This process may have begun an epoch meanwhile.
        if epoch >= highWaterMark.snapshot.epoch { highWaterMark.record(epoch: epoch, beat: beat) }
        if epoch != before.epoch || before.readAt == nil || beat.isMultiple(of: 5) { try await incidents().record() }
    }

    private func writeHeartbeat() async throws -> (epoch: Int, beat: Int) {
        let row = try await run(
            """
            WITH written AS (UPDATE heartbeat SET beat = beat + 1, at = now()
                WHERE at NOT BETWEEN now() - interval '0.99 s' AND now() + interval '0.99 s' RETURNING beat)
            SELECT checked_epoch() AS guard, (SELECT coalesce(max(epoch), 0) FROM epochs) AS epoch,
                coalesce((SELECT beat FROM written), (SELECT beat FROM heartbeat)) AS beat
            """)[0]
        return (try row.int("epoch"), try row.int("beat"))
    }

    /// Checks an epoch that another replica has begun. That replica may have seen less data than this process, and so
    /// missed a loss. In that case the loss is recorded now.
    private func compare(_ mark: HighWaterMark.Snapshot) async throws {
        let booking = PostgresBinding(.int(mark.booking))
        let rows = try await run(
            """
            UPDATE epochs SET loss_seen_at = now()
            WHERE epoch = (SELECT min(epoch) FROM epochs WHERE epoch > \(mark.epoch)) AND loss_seen_at IS NULL
                AND (last_beat < \(mark.beat) OR \(booking)::bigint IS NOT NULL
                    AND NOT EXISTS (SELECT FROM bookings WHERE number = \(booking)::bigint))
            RETURNING cause, (date_part('epoch', complete_until) * 1000)::bigint AS complete_ms
            """)
        guard let row = rows.first else { return }
        let completeUntil = try row.time("complete_ms")
        let cause = EpochCause(rawValue: try row.string("cause"))
        if cause == .interruption || cause == .restart { return try await beginEpoch(lostSince: completeUntil) }
        logger.error("PostgreSQL went back in time", metadata: ["complete_until": "\(completeUntil)"])
    }
}
