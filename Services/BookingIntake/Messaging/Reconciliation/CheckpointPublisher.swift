import CarameloContract
import CarameloRuntime

/// Publishes counts and checksums of the settled bookings every few seconds. With them stats reconciles its statistics
/// with the database, and notices if it has missed an event.
struct CheckpointPublisher: Sendable {
    let store: BookingStore
    /// The time between checkpoints, across all replicas.
    let interval: Duration

    /// The most gaps in a checkpoint. Events of the bookings in older ones have long arrived.
    private static let maxGaps = 8

    /// Publishes a checkpoint if one is due.
    func runOnce(_ broker: any BackgroundBroker) async throws {
        // Skip it while stats is unavailable or behind. If only candy-accounting is, stats still checks its own
        // statistics, and later ignores candy-accounting's outdated checkpoints.
        guard let (number, madeAt) = try await store.nextCheckpoint(after: interval),
            await broker.isIdle(QueueName.checkpoints), await broker.hasRoom(in: QueueName.settled, limit: 1_000)
        else { return }
        let last = try await store.lastBooking()
        let newest = last / SettledChunk.size
        var chunks = [try await store.checksums(ofChunk: newest)]
        let gaps = try await store.gaps()
        if let other = Self.chunk(forCheckpoint: number, below: newest, gaps) {
            chunks.append(try await store.checksums(ofChunk: other))
        }
        let loss = try await store.incidents().loss
        // Read the backlog after the database. If it is empty now, all that was settled then has been counted.
        let waiting = max(
            await broker.waiting(in: QueueName.figures) ?? .max,
            await broker.waiting(in: QueueName.candies) ?? .max)
        var checkpoint = FiguresCheckpoint(
            checkpoint: number, madeAt: madeAt, lastBooking: last, eventsWaiting: waiting, chunks: chunks)
        if !gaps.isEmpty { checkpoint.gaps = gaps.suffix(Self.maxGaps) }
        checkpoint.currency = store.sale.currency.code
        checkpoint.wentBackAt = loss?.noticedAt
        try await broker.publish([
            .between(services: RoutingKey.figuresSettled, checkpoint, causedBy: nil)
        ])
    }

    /// The chunks below `newest` take turns, except for those that lie wholly in a gap.
    static func chunk(forCheckpoint number: Int, below newest: Int, _ gaps: [NumberGap]) -> Int? {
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
