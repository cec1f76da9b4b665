import CarameloConnections
import CarameloLocking

/// A result that is set once, and that one task waits for. The connection, a timeout or the task's cancellation sets
/// the result, whichever comes first.
///
/// The type is not an actor, so that a timeout can fire while the connection's thread waits for the network.
final class Promise<Value: Sendable>: Sendable {
    private struct State {
        var result: Result<Value, ClientError>?
        var waiting: CheckedContinuation<Result<Value, ClientError>, Never>?
    }
    private let state = Locked(State())

    /// Whether the result is set.
    var isFinished: Bool { state.withLock { $0.result != nil } }

    /// Sets the result, unless it is already set.
    func finish(_ result: Result<Value, ClientError>) {
        let waiting = state.withLock { state in
            guard state.result == nil else { return nil as CheckedContinuation<Result<Value, ClientError>, Never>? }
            state.result = result
            return state.waiting.take()
        }
        waiting?.resume(returning: result)
    }

    /// Waits up to `limit` for the result. After the timeout, throws the error that `failure` returns.
    func value(
        within limit: Duration, otherwise failure: @escaping @Sendable () -> ClientError
    ) async throws(ClientError) -> Value {
        let timer = Task.after(limit) { self.finish(.failure(failure())) }
        defer { timer.cancel() }
        let result = await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                let result = state.withLock { state in
                    if state.result == nil { state.waiting = continuation }
                    return state.result
                }
                if let result { continuation.resume(returning: result) }
            }
        } onCancel: {
            finish(.failure(.closed))
        }
        return try result.get()
    }
}
