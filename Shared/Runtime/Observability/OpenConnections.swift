import CarameloLocking
import NIOCore

/// The connections of the HTTP server. An idle one waits for its client: for a head, for a body, or to be closed. A busy
/// one has a request that is being handled.
///
/// Idle connections cost a client nothing, so they must not keep others out. At their limit the oldest is closed.
final class OpenConnections: Sendable {
    private struct State {
        /// The one that has waited longest is first.
        var idle: [any Channel] = []
        var busy: Set<ObjectIdentifier> = []

        mutating func remove(_ channel: any Channel) {
            idle.removeAll { $0 === channel }
            busy.remove(ObjectIdentifier(channel))
        }
    }

    private let limit: Int
    private let state = Locked(State())

    /// - Parameter limit: the maximum number of idle connections.
    init(limit: Int) { self.limit = limit }

    /// Notes that a connection waits for its client from now on.
    func markIdle(_ channel: any Channel) {
        let oldest: (any Channel)? = state.withLock { state in
            state.remove(channel)
            state.idle.append(channel)
            return state.idle.count > limit ? state.idle.removeFirst() : nil
        }
        oldest?.close(promise: nil)
    }

    /// Notes that a connection's request is being handled.
    /// - Returns: how many connections are busy, including this one.
    @discardableResult
    func markBusy(_ channel: any Channel) -> Int {
        state.withLock { state in
            state.remove(channel)
            state.busy.insert(ObjectIdentifier(channel))
            return state.busy.count
        }
    }

    /// Forgets a connection that has ended.
    func remove(_ channel: any Channel) { state.withLock { $0.remove(channel) } }
}
