import CarameloConnections
import Testing

@Suite("Timeouts and timers") struct TimeoutTests {
    private struct Failure: Error {}

    private let clock = ManualClock()

    /// Starts an operation with a timeout of 10 s.
    private func start(taking seconds: Int) async throws -> Task<Int, any Error> {
        let task = Task {
            try await withTimeout(.seconds(10), clock: clock) {
                try await clock.sleep(for: .seconds(seconds))
                return seconds
            }
        }
        try await clock.expectSleepers(10, seconds)
        return task
    }

    @Test("a timely result or error is passed on, and cancels the timer")
    func inTime() async throws {
        let task = try await start(taking: 9)
        clock.advance(seconds: 9)
        #expect(try await task.value == 9)
        await #expect(throws: Failure.self) {
            try await withTimeout(.seconds(10), clock: clock) { () async throws -> Int in throw Failure() }
        }
        try await clock.expectSleepers()
    }

    @Test("a late operation is cancelled")
    func late() async throws {
        let task = try await start(taking: 11)
        clock.advance(seconds: 10)
        await #expect(throws: TimedOut.self) { try await task.value }
        try await clock.expectSleepers()
    }

    @Test("an operation that ignores cancellation is not awaited")
    func uncancellable() async throws {
        let blocked = Task { try await clock.sleep(for: .seconds(60)) }
        defer { blocked.cancel() }
        let task = Task { try await withTimeout(.seconds(10), clock: clock) { try await blocked.value } }
        try await clock.expectSleepers(10, 60)
        clock.advance(seconds: 10)
        await #expect(throws: TimedOut.self) { try await task.value }
    }

    @Test("cancelling the caller cancels the operation and the timer")
    func cancelled() async throws {
        let task = try await start(taking: 9)
        task.cancel()
        await #expect(throws: CancellationError.self) { try await task.value }
        try await clock.expectSleepers()
    }

    @Test("a timer fires after its delay, unless it is cancelled", arguments: [true, false])
    func timer(isCancelled: Bool) async throws {
        try await confirmation(expectedCount: isCancelled ? 0 : 1) { fired in
            let timer = Task.after(.seconds(5), clock: clock) { fired() }
            try await clock.expectSleepers(5)
            if isCancelled { timer.cancel() }
            clock.advance(seconds: 5)
            await timer.value
        }
    }
}
