import CarameloAMQP
import CarameloLocking

/// Tracks why the connection is lost or blocked, so that a call that times out can report the cause.
final class ConnectionProblem: Sendable {
    private let latest = Locked<ClientError?>(nil)

    var error: ClientError? { latest.withLock { $0 } }

    func record(_ event: ConnectionEvent) {
        latest.withLock { latest in
            switch event {
            case .connected, .unblocked: latest = nil
            case .lost(let error): latest = ClientError(error)
            case .blocked(let reason): latest = .blocked(reason)
            case .ready, .stopped: break
            }
        }
    }
}
