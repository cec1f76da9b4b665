import CarameloContract
import CarameloPostgres

/// Reads the ``RecentOutcomes`` for reports, and for the checkpoints of this replica. The cost depends on the recent
/// sales only.
actor RecentOutcomesReader {
    private let database: Database
    /// The highest booking number and the time of this replica's latest checkpoints, oldest first.
    private var marks: [(booking: Int, time: Timestamp)] = []

    /// stats recounts everything if more than five checkpoints are missing in Redis, so a loss that this check must
    /// find began within fewer checkpoints than this.
    private static let maxMarks = 10
    private static let maxCancellations = 500
    /// A report that lacks an outcome of this age lags. Events normally reach stats within a second.
    private static let reportDelay = Duration.seconds(10)
    /// The number of outcomes that a report is checked against, and the number of bookings that are read to find them.
    private static let reportWindow = (outcomes: 2_000, bookings: 100_000)

    init(database: Database) { self.database = database }

    func record(_ checkpoint: FiguresCheckpoint) {
        marks = marks.suffix(Self.maxMarks - 1) + [(checkpoint.lastBooking, checkpoint.madeAt)]
    }

    /// - Parameter age: younger outcomes and cancellations are omitted.
    func outcomes(upTo last: Int, olderThan age: Duration) async throws -> RecentOutcomes? {
        if marks.isEmpty { marks = [try await firstMark(interval: age)] }
        let start = marks[0]
        let first = max(start.booking, last - SettledChunk.size) + 1
        let range = try await database.run(
            """
            SELECT count(*) AS decided, coalesce(max(number), 0) AS last FROM bookings
            WHERE number >= \(first) AND number <= \(last) AND status <> 'pending'
                AND greatest(accepted_at, settled_at) < \(ago: age)
            """)[0]
        let outcomes = try await RecentOutcomes(
            first: first, last: range.int("last"), decided: range.int("decided"),
            cancelled: cancellations(since: start.time, olderThan: age))
        return outcomes.decided == 0 && outcomes.cancelled.isEmpty ? nil : outcomes
    }

    /// The latest outcomes and cancellations that stats should have counted by now.
    func dueInReports() async throws -> RecentOutcomes {
        let range = try await database.run(
            """
            SELECT count(*) AS decided, coalesce(min(number), 0) AS first, coalesce(max(number), 0) AS last FROM (
                SELECT number FROM (
                    SELECT number, status, accepted_at, settled_at FROM bookings
                    ORDER BY number DESC LIMIT \(constant: Self.reportWindow.bookings)) newest
                WHERE status <> 'pending' AND greatest(accepted_at, settled_at) < \(ago: Self.reportDelay)
                ORDER BY number DESC LIMIT \(constant: Self.reportWindow.outcomes)) due
            """)[0]
        return try await RecentOutcomes(
            first: range.int("first"), last: range.int("last"), decided: range.int("decided"),
            cancelled: cancellations(since: Timestamp(milliseconds: 0), olderThan: Self.reportDelay))
    }

    /// Stands for the checkpoints before this replica's start, as far back as the marks would reach.
    private func firstMark(interval: Duration) async throws -> (booking: Int, time: Timestamp) {
        let latest = try await database.run("SELECT \(milliseconds: "made_at") AS made_ms FROM checkpoints")[0]
        let time = try latest.time("made_ms").advanced(bySeconds: -Self.maxMarks * Int(interval.components.seconds))
        guard try await database.isBuilt(.sales) else { return (0, time) }
        let sale = try await database.run(
            """
            SELECT number FROM bookings WHERE total_price IS NOT NULL AND settled_at < \(time: time)
            ORDER BY settled_at DESC LIMIT 1
            """)
        return (try sale.first?.int("number") ?? 0, time)
    }

    private func cancellations(since start: Timestamp, olderThan age: Duration) async throws -> [Int] {
        guard try await database.isBuilt(.refunds) else { return [] }
        return try await database.run(
            """
            SELECT number FROM bookings
            WHERE cancelled_at >= \(time: start) AND cancelled_at < \(ago: age) AND status = 'cancelled'
            ORDER BY cancelled_at DESC LIMIT \(constant: Self.maxCancellations)
            """
        ).map { try $0.int("number") }
    }
}
