import Logging
import Synchronization
import Testing

@testable import CarameloRuntime

@Suite("Background jobs") final class BackgroundJobTests: Sendable {
    private struct Failure: Error {}

    private let clock = ManualClock()
    private let counter = Atomic(0)
    private var runs: Int { counter.load(ordering: .relaxed) }

    @discardableResult
    private func countRun() -> Int { counter.add(1, ordering: .relaxed).newValue }

    private func start(_ jobs: BackgroundJob...) -> Task<Void, Never> {
        Task { await jobs.run(logger: Logger(label: "test"), clock: clock) }
    }

    @Test("a job runs after each interval, and not after cancellation", arguments: [0, 1])
    func interval(initialRuns: Int) async throws {
        let task = start(BackgroundJob("job", every: .seconds(60), startsAtOnce: initialRuns > 0) { self.countRun() })
        try await clock.expectSleepers(60)
        #expect(runs == initialRuns)
        // Missed intervals are not made up for.
        clock.advance(seconds: 600)
        try await clock.expectSleepers(60)
        task.cancel()
        await task.value
        #expect(runs == initialRuns + 1)
    }

    @Test("a job is retried after a failure, chooses its next delay, and can finish")
    func schedule() async throws {
        let job = BackgroundJob("job", initialDelay: .seconds(1), retryDelay: .seconds(5)) {
            switch self.countRun() {
            case 1: throw Failure()
            case 2: return .after(.seconds(30))
            default: return .never
            }
        }
        let task = start(job)
        for delay in [1, 5, 30] {
            try await clock.expectSleepers(delay)
            clock.advance(seconds: delay)
        }
        await task.value
        #expect(runs == 3)
    }

    @Test("a signal ends a delay early, also after a delay has expired")
    func signal() async throws {
        let signal = Signal()
        let task = start(BackgroundJob("job", retryDelay: .zero, wokenBy: signal) { .after(.seconds(self.countRun())) })
        try await clock.expectSleepers(1)
        clock.advance(seconds: 1)
        try await clock.expectSleepers(2)
        signal.wake()
        try await clock.expectSleepers(3)
        task.cancel()
        await task.value
        try await clock.expectSleepers()
        #expect(runs == 3)
    }

    @Test("a slow job neither overlaps itself nor delays other jobs")
    func concurrent() async throws {
        let slow = BackgroundJob("slow", every: .seconds(1), startsAtOnce: true) {
            try await self.clock.sleep(for: .seconds(100))
        }
        let quick = BackgroundJob(unmonitored: "quick", initialDelay: .seconds(10)) {
            self.countRun()
            return .after(.seconds(20))
        }
        let task = start(slow, quick)
        defer { task.cancel() }
        try await clock.expectSleepers(100, 10)
        clock.advance(seconds: 10)
        try await clock.expectSleepers(90, 20)
        #expect(runs == 1)
    }
}
