import CarameloContract
import CarameloLocking

/// Detects that the statistics lack recent bookings, by looking up the latest outcomes of PostgreSQL in Redis.
///
/// The cause does not matter. The events may wait in a backlog, or a replica with another Redis database may have
/// taken them.
final class LagCheck: Sendable {
    private typealias Query = (start: ContinuousClock.Instant, result: Task<RecentOutcomes?, Never>)

    private let projection: Projection
    private let dueOutcomes: @Sendable () async -> RecentOutcomes?
    private let latest = Locked<Query?>(nil)

    /// The reports within this time share one query.
    private static let queryInterval = Duration.seconds(1)

    /// - Parameter dueOutcomes: asks booking-intake what must have been counted by now. If it returns nil, its previous
    ///   result is used.
    init(_ projection: Projection, dueOutcomes: @escaping @Sendable () async -> RecentOutcomes?) {
        self.projection = projection
        self.dueOutcomes = dueOutcomes
    }

    /// Call this before reading the statistics, which may catch up in between.
    func isLagging(at now: ContinuousClock.Instant = .now) async throws -> Bool {
        let result = latest.withLock { latest in
            if let latest, now - latest.start < Self.queryInterval { return latest.result }
            let result = Task { [previous = latest?.result, dueOutcomes] in
                if let outcomes = await dueOutcomes() { outcomes } else { await previous?.value }
            }
            latest = (now, result)
            return result
        }
        guard let outcomes = await result.value else { return false }
        return try await projection.lacks(outcomes)
    }

    /// The projection's report, marked as incomplete if it lags.
    func report(_ query: ReportQuery, listsPublishers: Bool) async throws -> Report {
        let isLagging = try await isLagging()
        var report = try await projection.report(query, listsPublishers: listsPublishers)
        if isLagging { report.rebuilding = true }
        return report
    }
}
