import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// Publishes counts and checksums of the decided bookings every few seconds. stats uses them to reconcile its
/// statistics with the database, and to detect missed events.
struct CheckpointPublisher: Sendable {
    let database: Database
    /// The time between checkpoints, across all replicas.
    let interval: Duration
    private let cache: ChecksumCache
    private let recent: RecentOutcomesReader

    /// The maximum number of gaps in a checkpoint. Older gaps are omitted, because the events of their bookings arrived
    /// long ago.
    private static let maxGaps = 8
    /// One of so many checkpoints audits an older chunk. Reading a chunk costs as much as about ten sales.
    private static let auditPeriod = 6

    init(database: Database, interval: Duration) {
        self.database = database
        self.interval = interval
        cache = ChecksumCache(database: database)
        recent = RecentOutcomesReader(database: database)
    }

    /// Publishes a checkpoint if one is due.
    func runOnce(_ broker: any BackgroundBroker) async throws {
        // The checkpoint is skipped while stats is unavailable or behind. If only candy-accounting is behind, stats
        // still checks its own statistics, and later ignores candy-accounting's outdated checkpoints.
        guard let (number, madeAt) = try await dueCheckpoint(),
            await broker.isIdle(QueueName.statsCheckpoints),
            await broker.hasRoom(in: QueueName.candyCheckpoints, limit: 1_000)
        else { return }
        let last = try await BookingNumbers.last(in: database)
        let newest = last / SettledChunk.size
        let gaps = try await database.gaps()
        // stats does not compare a chunk that has changed within the interval, so such a chunk is not read.
        var audited = try await isRecent(booking: last) ? [] : [newest]
        if number.isMultiple(of: Self.auditPeriod),
            let older = Self.chunk(forAudit: number / Self.auditPeriod, below: newest, gaps)
        {
            audited.append(older)
        }
        let chunks = try await cache.checksums(ofChunks: audited)
        let outcomes = try await recent.outcomes(upTo: last, olderThan: interval)
        let loss = try await database.incidents().loss
        // The backlog must be read after the database. An empty backlog then implies that all bookings in the checksums
        // have been counted.
        let waiting = max(
            await broker.waiting(in: QueueName.statsSettled) ?? .max,
            await broker.waiting(in: QueueName.candyConfirmed) ?? .max)
        var checkpoint = FiguresCheckpoint(
            checkpoint: number, madeAt: madeAt, lastBooking: last, eventsWaiting: waiting, chunks: chunks)
        if !gaps.isEmpty { checkpoint.gaps = gaps.suffix(Self.maxGaps) }
        checkpoint.currency = database.currency.code
        checkpoint.recent = outcomes
        checkpoint.wentBackAt = loss?.noticedAt
        // The number is claimed last, because stats takes skipped numbers as a loss of data in Redis.
        guard try await claimCheckpoint(number, madeAt: madeAt) else { return }
        await recent.record(checkpoint)
        try await broker.publish([
            .between(services: RoutingKey.figuresSettled, checkpoint, causedBy: nil)
        ])
    }

    /// The next checkpoint's number and the database's time; `nil` if the latest checkpoint is younger than `interval`.
    private func dueCheckpoint() async throws -> (number: Int, madeAt: Timestamp)? {
        // A latest checkpoint in the future means that the clock was set back.
        let rows = try await database.run(
            """
            SELECT number + 1 AS number, \(milliseconds: "now()") AS made_ms FROM checkpoints
            WHERE abs(date_part('epoch', now() - made_at)) > \(Int(interval.components.seconds))::bigint
            """)
        return try rows.first.map { row in (try row.int("number"), try row.time("made_ms")) }
    }

    /// Uses up a checkpoint's number. Only one replica succeeds.
    private func claimCheckpoint(_ number: Int, madeAt: Timestamp) async throws -> Bool {
        try await !database.run(
            "UPDATE checkpoints SET number = \(number), made_at = \(time: madeAt) WHERE number = \(number - 1) RETURNING 1"
        ).isEmpty
    }

    /// Whether a booking was stored or decided within the last `interval`.
    private func isRecent(booking number: Int) async throws -> Bool {
        try await !database.run(
            """
            SELECT FROM bookings
            WHERE number = \(number) AND greatest(accepted_at, settled_at) BETWEEN \(ago: interval) AND now()
            """
        ).isEmpty
    }

    /// Selects a chunk below `newest` in round-robin order, skipping the chunks that lie entirely within a gap.
    static func chunk(forAudit number: Int, below newest: Int, _ gaps: [NumberGap]) -> Int? {
        let size = SettledChunk.size
        let empty: [Range<Int>] = gaps.compactMap { gap in
            let first = (gap.first + size - 1) / size
            let end = min((gap.last + 1) / size, newest)
            return first < end ? first..<end : nil
        }
        let count = newest - empty.map(\.count).reduce(0, +)
        guard count > 0 else { return nil }
        var chunk = number % count
        for range in empty where chunk >= range.lowerBound { chunk += range.count }
        return chunk
    }
}
