/// A failure of the test's own tools, not of the system that it tests.
package struct TestFailure: Error, CustomStringConvertible {
    package let description: String
    package init(_ description: String) { self.description = description }
}

/// Polls `condition` until it holds. The interval starts at 50 ms and grows over time. It is also longer after a slow
/// check, because many checks start a child process.
/// - Throws: ``TestFailure`` with `what` and the condition's last error, after `seconds`.
package func eventually(
    _ what: String, within seconds: Double = hangSeconds, _ condition: () async throws -> Bool
) async throws {
    let deadline = ContinuousClock.now + .seconds(seconds)
    var lastError: (any Error)?
    var pause = Duration.milliseconds(50)
    repeat {
        let start = ContinuousClock.now
        do {
            if try await condition() { return }
            lastError = nil
        } catch { lastError = error }
        try await Task.sleep(for: max(pause, min(start.duration(to: .now) * 3, .seconds(1))))
        pause = min(pause * 1.1, .milliseconds(200))
    } while ContinuousClock.now < deadline
    throw TestFailure("not within \(seconds) s: \(what)\(lastError.map { " (\($0))" } ?? "")")
}

/// Runs `body` and then `cleanUp`, even if `body` throws or the task is cancelled.
package func attempt<Value>(
    _ body: () async throws -> Value, finally cleanUp: @escaping @Sendable () async -> Void
) async throws -> Value {
    let result: Result<Value, any Error>
    do { result = .success(try await body()) } catch { result = .failure(error) }
    // Clean up in a separate task, because the current task may be cancelled.
    await Task { await cleanUp() }.value
    return try result.get()
}
