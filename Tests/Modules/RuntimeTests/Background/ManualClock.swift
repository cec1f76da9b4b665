import CarameloSupport
import Synchronization

/// A clock that advances only when a test says so.
final class ManualClock: Clock {
    typealias Instant = ContinuousClock.Instant

    private struct State {
        var now = ContinuousClock.now
        var nextID = 0
        var sleepers: [Int: (deadline: Instant, alarm: AsyncStream<Void>.Continuation)] = [:]
    }
    private let state = Mutex(State())

    var now: Instant { state.withLock { $0.now } }
    var minimumResolution: Swift.Duration { .zero }

    func sleep(until deadline: Instant, tolerance: Swift.Duration?) async throws {
        let (stream, alarm) = AsyncStream<Void>.makeStream()
        let id = state.withLock { state in
            state.nextID += 1
            state.sleepers[state.nextID] = (deadline, alarm)
            return state.nextID
        }
        advance(seconds: 0)
        for await _ in stream {}
        state.withLock { $0.sleepers[id] = nil }
        try Task.checkCancellation()
    }

    func advance(seconds: Int) {
        let due = state.withLock { state in
            state.now += .seconds(seconds)
            let now = state.now
            return state.sleepers.values.filter { $0.deadline <= now }
        }
        for sleeper in due { sleeper.alarm.finish() }
    }

    /// Waits until the sleeping tasks have exactly these numbers of seconds left.
    func expectSleepers(_ seconds: Int...) async throws {
        let expected = seconds.sorted().map { Swift.Duration.seconds($0) }
        try await eventually("tasks sleep for \(seconds) s") {
            let snapshot = state.withLock { $0 }
            return snapshot.sleepers.values.map { snapshot.now.duration(to: $0.deadline) }.sorted() == expected
        }
    }
}
