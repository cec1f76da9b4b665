import CarameloLocking
import Glibc
import Logging

/// Ends the process when a handler hangs.
final class Watchdog: Sendable {
    private let starts = Locked<[ObjectIdentifier: ContinuousClock.Instant]>([:])

    private final class Run {}

    /// Runs `body`, and keeps its start time while it runs.
    func time<T>(_ body: () async throws -> T) async rethrows -> T {
        let run = Run()
        starts.withLock { $0[ObjectIdentifier(run)] = .now }
        defer { starts.withLock { $0[ObjectIdentifier(run)] = nil } }
        return try await body()
    }

    /// A job that ends the process when a handler has run for longer than `limit`. The broker then delivers the
    /// process's messages to other replicas.
    func job(limit: Duration, _ service: ServiceContext) -> BackgroundJob {
        BackgroundJob("watchdog", every: min(limit / 4, .seconds(5))) {
            let oldest = self.starts.withLock { $0.values.min() }
            if let oldest, ContinuousClock.now - oldest > limit { service.exitForRestart("a handler hangs") }
        }
    }
}

extension ServiceContext {
    /// Ends the process with status 70, so that its supervisor restarts it.
    func exitForRestart(_ reason: String) -> Never {
        logger.critical("exiting so that the service is restarted: \(reason)")
        _exit(70)
    }
}
