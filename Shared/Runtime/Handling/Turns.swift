import CarameloLocking

/// Runs operations one at a time, in the order of the calls.
final class Turns: Sendable {
    /// Finishes when the latest operation has ended.
    private let latest = Locked<AsyncStream<Never>?>(nil)

    nonisolated(nonsending) func take<Value>(_ operation: () async throws -> Value) async rethrows -> Value {
        let (turn, end) = AsyncStream<Never>.makeStream()
        defer { end.finish() }
        let previous = latest.withLock { latest in
            defer { latest = turn }
            return latest
        }
        if let previous { for await _ in previous {} }
        return try await operation()
    }
}
