import CarameloContract
import CarameloLocking
import CarameloRuntime

/// Handles `figures.replay`, which publishes the decided bookings again so that stats can rebuild its statistics.
///
/// Each step publishes some *parts*, which are fixed ranges of booking numbers, and sends a request for the remaining
/// parts to its own queue. A step is acknowledged only after the broker has confirmed that request, so the rebuild
/// survives the failure of any process.
final class Rebuilds: Sendable {
    private let database: Database
    private let broker = Locked<(any BackgroundBroker)?>(nil)

    /// Reading the 1,024 bookings of one step takes a few milliseconds.
    private static let partsPerStep = 32
    /// The maximum backlog of stats or candy-accounting, which keeps a rebuild from filling the broker.
    private static let maxBacklog = 2_000
    /// Longer runs of empty parts, which every restart of PostgreSQL leaves, are skipped. A short run may only lack a
    /// commit, and stats would count a part twice if one request skipped the part and a duplicate published it.
    private static let maxEmptyParts = 256

    init(database: Database) { self.database = database }

    /// Provides access to the broker. Until this is called, no bookings are published.
    func begin(_ broker: any BackgroundBroker) { self.broker.withLock { $0 = broker } }

    /// Performs one step. The last parts are published first, because Redis usually loses the most recent bookings.
    func handle(_ command: Received<RebuildRequest>) async throws -> Disposition {
        let request = command.message
        let delivery = command.delivery
        guard await hasRoom() else {
            return .done([.between(services: RoutingKey.figuresReplay, request, causedBy: delivery)])
        }
        let parts = max(request.first, request.last - Self.partsPerStep + 1)...request.last
        let size = RebuildRequest.partSize
        let outcomes = try await StatisticsQueries(database: database).decidedBookings(
            parts.lowerBound * size..<(parts.upperBound + 1) * size)
        let byPart = Dictionary(grouping: outcomes) { $0.bookingNumber / size }
        let skipped = try await emptyParts(before: parts.lowerBound, from: request.first)
        var messages = parts.reversed().map { part in
            var bookings = RebuildBookings(
                generation: request.generation, part: part, outcomes: byPart[part, default: []])
            if part == parts.lowerBound { bookings.skipped = skipped }
            return OutgoingMessage.between(services: RoutingKey.bookingReplayed, bookings, causedBy: delivery)
        }
        let next = parts.lowerBound - 1 - (skipped ?? 0)
        if next >= request.first {
            let rest = RebuildRequest(generation: request.generation, first: request.first, last: next)
            messages.append(.between(services: RoutingKey.figuresReplay, rest, causedBy: delivery))
        }
        return .done(messages)
    }

    /// The number of empty parts directly before `part`; nil unless it exceeds ``maxEmptyParts``.
    private func emptyParts(before part: Int, from first: Int) async throws -> Int? {
        let previous = try await BookingNumbers.last(below: part * RebuildRequest.partSize, in: database)
        let count = part - max(first, previous.map { $0 / RebuildRequest.partSize + 1 } ?? 0)
        return count > Self.maxEmptyParts ? count : nil
    }

    /// Waits for up to 2 s until the backlog is small enough.
    private func hasRoom() async -> Bool {
        guard let broker = broker.withLock({ $0 }) else { return false }
        for _ in 0..<10 {
            if await broker.hasRoom(in: QueueName.statsSettled, limit: Self.maxBacklog),
                await broker.hasRoom(in: QueueName.candyConfirmed, limit: Self.maxBacklog)
            {
                return true
            }
            guard (try? await Task.sleep(for: .milliseconds(200))) != nil else { return false }
        }
        return false
    }
}
