import CarameloLocking

/// Runs operations one at a time, in the order of the calls.
final class SerialQueue: Sendable {
    /// Finishes when the latest operation has ended.
    private let latest = Locked<AsyncStream<Never>?>(nil)

    nonisolated(nonsending) func run<Value>(_ operation: () async throws -> Value) async rethrows -> Value {
        let (completion, continuation) = AsyncStream<Never>.makeStream()
        defer { continuation.finish() }
        let previous = latest.withLock { latest in
            defer { latest = completion }
            return latest
        }
        if let previous { for await _ in previous {} }
        return try await operation()
    }
}
