/// Thrown by ``withTimeout(_:clock:_:)``.
package struct TimedOut: Error, CustomStringConvertible {
    package let timeout: Duration

    package var description: String { "timed out after \(timeout)" }
}

/// Runs an operation with a timeout.
///
/// After the timeout the operation is cancelled but not awaited, because a call into a C library ignores cancellation.
/// - Throws: ``TimedOut``, `CancellationError`, or the error of the operation.
package func withTimeout<Value: Sendable>(
    _ timeout: Duration, clock: some Clock<Duration> = ContinuousClock(),
    _ operation: @escaping @Sendable () async throws -> Value
) async throws -> Value {
    let (results, continuation) = AsyncThrowingStream<Value, any Error>.makeStream()
    let timer = Task.after(timeout, clock: clock) { continuation.finish(throwing: TimedOut(timeout: timeout)) }
    let work = Task {
        do { continuation.yield(try await operation()) } catch { continuation.finish(throwing: error) }
    }
    defer {
        timer.cancel()
        work.cancel()
    }
    for try await value in results { return value }
    throw CancellationError()
}

extension Task<Void, Never> {
    /// Starts a timer that runs an action after a delay, unless the timer is cancelled first.
    package static func after(
        _ delay: Duration, clock: some Clock<Duration> = ContinuousClock(),
        _ action: @escaping @Sendable () async -> Void
    ) -> Task {
        Task {
            guard (try? await clock.sleep(for: delay)) != nil else { return }
            await action()
        }
    }
}
