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
    enum Finding: Equatable {
        case unknown
        case available
        case unavailable(String)
    }

    private struct State {
        var isRunning = false
        var roundsSinceStart = Int.max / 2
        /// Rounds since the start of the first check that has not passed; `nil` if the last one has.
        var roundsInDoubt: Int?
        var hasPassed = false
        var error: String?
    }

    /// For how many rounds checks must fail or be silent before the server counts as unavailable.
    static let patience = 3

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
    func round() -> Finding {
        let (finding, isDue) = state.withLock { state in
            state.roundsSinceStart += 1
            state.roundsInDoubt? += 1
            let finding: Finding =
                switch state.roundsInDoubt {
                case nil: state.hasPassed ? .available : .unknown
                case let rounds?: rounds < Self.patience ? .unknown : .unavailable(state.error ?? "it does not answer")
                }
            let isDue = !state.isRunning && state.roundsSinceStart >= interval
            if isDue {
                state.isRunning = true
                state.roundsSinceStart = 0
                state.roundsInDoubt = state.roundsInDoubt ?? 0
            }
            return (finding, isDue)
        }
        // Not a child task: a driver's call can't be cancelled, and must not be waited for.
        if isDue { Task { await runCheck() } }
        return finding
    }

    /// Forgets what was found, when no round will follow for a while.
    func reset() { state.withLock { $0 = State(isRunning: $0.isRunning, roundsInDoubt: $0.isRunning ? 0 : nil) } }

    /// Whether a check is in progress.
    var isRunning: Bool { state.withLock { $0.isRunning } }

    private func runCheck() async {
        var problem: String?
        do { try await check() } catch { problem = "\(error)" }
        state.withLock { state in
            state.isRunning = false
            state.error = problem
            state.hasPassed = problem == nil
            state.roundsInDoubt = problem == nil ? nil : state.roundsInDoubt ?? 0
        }
    }
}
