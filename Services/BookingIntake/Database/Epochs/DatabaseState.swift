import CarameloContract
import CarameloPostgres

/// The evidence for whether the database needs a new epoch. It compares the server with the table `lineage`, and the
/// data with this process's ``HighWaterMark``.
struct DatabaseState {
    /// See ``PostgresStatement/databaseID``.
    let id: String
    let now: Timestamp
    /// The time of the last heartbeat or booking, up to which the data is known to be complete.
    let completeUntil: Timestamp
    let beat: Int
    /// The id of the latest epoch; 0 if there is none.
    let epoch: Int
    /// The highest booking number that the database has issued.
    let lastNumber: Int
    /// Whether the database lacks data that this process has seen.
    let hasLostData: Bool
    /// Whether the server's start time is the time in `lineage`.
    private let isSameRun: Bool
    /// Whether the table `lineage` still has the same data file, which changes when a dump is loaded.
    private let isSameFile: Bool
    /// Whether the server's timeline and system identifier are unchanged.
    private let isSameHistory: Bool
    private let wasSeenRecently: Bool

    /// Locks `lineage`, so that one replica at a time begins an epoch.
    /// - Returns: nil while a dump is being loaded. That is detected by missing primary keys, which a dump creates
    ///   after all rows and sequences.
    init?(_ mark: HighWaterMark.Snapshot, on connection: isolated PostgresConnection) throws(PostgresError) {
        try connection.run("SELECT 1 FROM lineage FOR UPDATE")
        let booking = PostgresBinding(.int(mark.booking))
        let rows = try connection.run(
            """
            SELECT \(.databaseID) AS id, server_start = pg_postmaster_start_time() AS is_same_run,
                path = pg_relation_filepath(lineage.tableoid) AS is_same_file,
                coalesce(history = server_history(), false) AS is_same_history,
                (date_part('epoch', clock_timestamp()) * 1000)::bigint AS now_ms, beat,
                (date_part('epoch', greatest(at, (SELECT accepted_at FROM bookings ORDER BY number DESC LIMIT 1)))
                    * 1000)::bigint AS complete_ms,
                (SELECT coalesce(max(epoch), 0) FROM epochs) AS epoch,
                greatest((SELECT last_value FROM bookings_number_seq), (SELECT max(number) FROM bookings)) AS number,
                \(booking)::bigint IS NOT NULL AND NOT EXISTS (SELECT FROM bookings WHERE number = \(booking)::bigint)
                    AS lacks_booking
            FROM lineage, heartbeat
            WHERE to_regclass('bookings_pkey') IS NOT NULL AND to_regclass('epochs_pkey') IS NOT NULL
            """)
        guard let row = rows.first else { return nil }
        id = try row.string("id")
        now = try row.time("now_ms")
        completeUntil = try row.time("complete_ms")
        beat = try row.int("beat")
        epoch = try row.int("epoch")
        lastNumber = try row.int("number")
        isSameRun = try row.bool("is_same_run")
        isSameFile = try row.bool("is_same_file")
        isSameHistory = try row.bool("is_same_history")
        wasSeenRecently = mark.isFresh
        let lacksBooking = try row.bool("lacks_booking")
        // If another replica has begun an epoch since, the next heartbeat compares the high-water mark with that epoch
        // instead.
        let isComparable = epoch <= mark.epoch || !isSameRun || !isSameFile
        hasLostData = isComparable && (lacksBooking || beat < mark.beat || epoch < mark.epoch)
    }

    /// The reason for a new epoch; nil if no epoch is needed.
    var cause: EpochCause? {
        if !isSameFile { return .copy }
        if !isSameRun, !isSameHistory { return .failover }
        if hasLostData { return .loss }
        if isSameRun { return nil }
        return wasSeenRecently ? .interruption : .restart
    }
}
