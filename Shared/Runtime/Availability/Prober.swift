import CarameloLocking

/// A cheap check of the server that all subscriptions of a service need. It runs every second, also while the service
/// is idle.
package struct ServerProbe: Sendable {
    let name: String
    let check: @Sendable () async throws -> Void

    /// - Parameters:
    ///   - name: the server's name in `/readyz`.
    ///   - check: throws unless the server answers.
    package init(_ name: String, check: @escaping @Sendable () async throws -> Void) {
        self.name = name
        self.check = check
    }
}

/// Runs a check in the background, and tells whether this replica can reach its server.
///
/// It counts the caller's rounds, not seconds. So a process that was frozen does not blame the server.
final class Prober: Sendable {
    enum Status: Equatable {
        case unknown
        case available
        case unavailable(String)
    }

    private struct State {
        var isRunning = false
        var roundsSinceStart = Int.max / 2
        /// Rounds since the start of the first check that has not passed; `nil` if the last one has.
        var roundsWithoutSuccess: Int?
        var hasPassed = false
        var error: String?
    }

    /// For how many rounds checks must fail or be silent before the server counts as unavailable.
    static let failureThreshold = 3

    private let check: @Sendable () async throws -> Void
    private let interval: Int
    private let state = Locked(State())

    /// - Parameter interval: the rounds from the start of one check to the next.
    init(interval: Int, check: @escaping @Sendable () async throws -> Void) {
        self.interval = interval
        self.check = check
    }

    /// Starts a check if one is due, without waiting for it.
    /// - Returns: what the checks have shown so far.
    func round() -> Status {
        let (status, isDue) = state.withLock { state in
            state.roundsSinceStart += 1
            state.roundsWithoutSuccess? += 1
            let status: Status =
                switch state.roundsWithoutSuccess {
                case nil: state.hasPassed ? .available : .unknown
                case let rounds?:
                    rounds < Self.failureThreshold ? .unknown : .unavailable(state.error ?? "it does not answer")
                }
            let isDue = !state.isRunning && state.roundsSinceStart >= interval
            if isDue {
                state.isRunning = true
                state.roundsSinceStart = 0
                state.roundsWithoutSuccess = state.roundsWithoutSuccess ?? 0
            }
            return (status, isDue)
        }
        // Not a child task: a driver's call can't be cancelled, and must not be waited for.
        if isDue { Task { await runCheck() } }
        return status
    }

    /// Forgets what was found, when no round will follow for a while.
    func reset() {
        state.withLock { $0 = State(isRunning: $0.isRunning, roundsWithoutSuccess: $0.isRunning ? 0 : nil) }
    }

    /// Whether a check is in progress.
    var isRunning: Bool { state.withLock { $0.isRunning } }

    private func runCheck() async {
        var problem: String?
        do { try await check() } catch { problem = "\(error)" }
        state.withLock { state in
            state.isRunning = false
            state.error = problem
            state.hasPassed = problem == nil
            state.roundsWithoutSuccess = problem == nil ? nil : state.roundsWithoutSuccess ?? 0
        }
    }
}
