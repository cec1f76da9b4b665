import CarameloLocking

/// A time limit that concurrent tasks share, and that restarts whenever one of the tasks makes progress.
///
/// Faults and the backlog that they leave can delay a single reply for as long as the run lasts. So a reply counts as
/// missing only when all replies and outcomes have stopped.
package final class StallTimer: Sendable {
    package let limit: Duration
    private let lastProgress: Locked<ContinuousClock.Instant>

    package init(_ limit: Duration, now: ContinuousClock.Instant = .now) {
        self.limit = limit
        lastProgress = Locked(now)
    }

    package func recordProgress(now: ContinuousClock.Instant = .now) { lastProgress.withLock { $0 = max($0, now) } }

    /// When a step that began at `start` stops waiting, unless there is further progress.
    package func expiry(since start: ContinuousClock.Instant) -> ContinuousClock.Instant {
        max(start, lastProgress.withLock { $0 }) + limit
    }

    /// Whether a step that began at `start` has waited for the whole limit, and no other step made progress meanwhile.
    package func hasExpired(since start: ContinuousClock.Instant, now: ContinuousClock.Instant = .now) -> Bool {
        now >= expiry(since: start)
    }
}
