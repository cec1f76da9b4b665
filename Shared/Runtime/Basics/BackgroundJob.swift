import CarameloConnections
import Logging

/// Periodic work that a service runs alongside its consumers. ``BackgroundWork`` reports repeated failures.
package struct BackgroundJob: Sendable {
    /// When a job runs again.
    package enum NextRun: Sendable, Equatable {
        case after(Duration)
        case never
    }

    /// The value of `work` in logs and in the metric `caramelo_background_failures`.
    package let name: String
    private let initialDelay: Duration
    private let retryDelay: Duration
    private let signal: Signal?
    private var isMonitored = true
    private let work: @Sendable () async throws -> NextRun

    /// A job with a fixed interval between the end of one run and the start of the next.
    /// - Parameter startsAtOnce: whether the first run precedes the first interval.
    package init(
        _ name: String, every interval: Duration, startsAtOnce: Bool = false,
        work: @escaping @Sendable () async throws -> Void
    ) {
        self.init(name, initialDelay: startsAtOnce ? .zero : interval, retryDelay: interval) {
            try await work()
            return .after(interval)
        }
    }

    /// A job that decides after each run when to run again.
    /// - Parameters:
    ///   - retryDelay: the delay after a run that throws.
    ///   - signal: ends a delay early.
    package init(
        _ name: String, initialDelay: Duration = .zero, retryDelay: Duration, wokenBy signal: Signal? = nil,
        work: @escaping @Sendable () async throws -> NextRun
    ) {
        self.name = name
        self.initialDelay = initialDelay
        self.retryDelay = retryDelay
        self.signal = signal
        self.work = work
    }

    /// A job that reports its own failures.
    init(unmonitored name: String, initialDelay: Duration, work: @escaping @Sendable () async -> NextRun) {
        self.init(name, initialDelay: initialDelay, retryDelay: .zero, work: work)
        isMonitored = false
    }

    /// Repeats the job until it has finished or the task is cancelled.
    package func run(logger: Logger, clock: some Clock<Duration> = ContinuousClock()) async {
        let monitor = isMonitored ? BackgroundWork(name, logger: logger) : nil
        var next = NextRun.after(initialDelay)
        while case .after(let delay) = next {
            if delay > .zero { await wait(for: delay, on: clock) }
            if Task.isCancelled { return }
            next = .after(retryDelay)
            if let monitor {
                await monitor.attempt { next = try await work() }
            } else if let chosen = try? await work() {
                next = chosen
            }
        }
    }

    private func wait(for delay: Duration, on clock: some Clock<Duration>) async {
        guard let signal else {
            try? await clock.sleep(for: delay)
            return
        }
        // Cancelling a wait for the signal would finish the signal's stream, so a timer sends the signal instead.
        let timer = Task.after(delay, clock: clock) { signal.wake() }
        for await _ in signal.wakeups { break }
        timer.cancel()
    }
}

extension [BackgroundJob] {
    /// Runs the jobs concurrently until all have finished or the task is cancelled.
    package func run(logger: Logger, clock: some Clock<Duration> = ContinuousClock()) async {
        await withDiscardingTaskGroup { group in
            for job in self {
                group.addTask {
                    await PeriodicWork.$isCurrent.withValue(true) { await job.run(logger: logger, clock: clock) }
                }
            }
        }
    }
}
