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

/// Runs a check in the background, and reports whether this replica can reach its server.
///
/// Time is measured in rounds, which are calls of ``round()``, and not in seconds. A process that was frozen therefore
/// does not mistake the lost time for an outage of the server.
final class Prober: Sendable {
    enum Status: Equatable {
        case unknown
        case available
        case unavailable(String)
    }

    private struct State {
        var isRunning = false
        var roundsSinceStart = Int.max / 2
        /// The rounds since the start of the first check after the last successful check; `nil` if no check is running
        /// or has failed since then.
        var roundsWithoutSuccess: Int?
        var hasPassed = false
        var error: String?
    }

    /// The number of rounds for which checks must fail or hang before the server counts as unavailable.
    static let failureThreshold = 3

    private let check: @Sendable () async throws -> Void
    private let interval: Int
    private let state = Locked(State())

    /// - Parameter interval: the number of rounds from the start of one check to the start of the next check.
    init(interval: Int, check: @escaping @Sendable () async throws -> Void) {
        self.interval = interval
        self.check = check
    }

    /// Counts a round, and starts a check if one is due. It does not wait for the check.
    /// - Returns: the server's status according to the earlier checks.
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
        // The task is unstructured, because a driver's call cannot be cancelled, and the caller must not wait for it.
        if isDue { Task { await runCheck() } }
        return status
    }

    /// Discards the results of earlier checks. Call this when no round will follow for a while.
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
