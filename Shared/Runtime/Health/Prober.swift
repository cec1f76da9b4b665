import CarameloLocking

/// Runs a probe in the background, one check at a time, and derives the server's state from the results.
///
/// Waiting is measured in rounds, which are calls of ``round()``, and not in seconds. A process that was frozen
/// therefore does not mistake the lost time for an outage of the server.
final class Prober: Sendable {
    private struct Results {
        var isRunning = false
        var roundsSinceStart = Int.max / 2
        /// The consecutive rounds in which checks have failed, or have waited without any response from the server.
        var failedRounds = 0
        /// The number of consecutive response times that were slow.
        var slowResponses = 0
        /// The latest response time.
        var delay: Duration?
        var responses = 0
        var hasPassed = false
        /// Only a successful check clears the error.
        var error: String?

        mutating func record(_ delay: Duration) {
            self.delay = delay
            slowResponses = delay >= Slowness.reportedLimit ? slowResponses + 1 : 0
        }
    }

    /// After this many rounds, a silent server is unavailable, and an outage is worth a handover to another replica.
    private static let failureThreshold = 3
    /// A server is slow after this many consecutive slow responses.
    private static let slowThreshold = 3

    let probe: ServerProbe
    private let interval: Int
    private let results = Locked(Results())

    /// - Parameter interval: the number of rounds from the start of one check to the start of the next check.
    init(_ probe: ServerProbe, interval: Int = 1) {
        self.probe = probe
        self.interval = interval
    }

    /// The server's state; `nil` before the first result.
    var state: ServerState? {
        results.withLock { results in
            if let error = results.error { return .unavailable(error) }
            guard results.hasPassed else { return nil }
            let isOverdue = results.isRunning && results.roundsSinceStart >= 2
            return isOverdue || results.slowResponses >= Self.slowThreshold ? .slow : .working
        }
    }

    /// The number of rounds for which the server has failed or has been silent.
    var failedRounds: Int { results.withLock(\.failedRounds) }

    /// The server's error, once the outage has lasted long enough for a handover.
    var lastingProblem: String? { results.withLock { $0.failedRounds >= Self.failureThreshold ? $0.error : nil } }

    /// The server's latest response time; `nil` before the first measurement.
    var delay: Duration? { results.withLock(\.delay) }

    /// Whether a check is in progress.
    var isRunning: Bool { results.withLock(\.isRunning) }

    /// Counts a round, and starts a check if one is due. It does not wait for the check.
    func round() {
        let responses = probe.responses()
        let delay = probe.delay?()
        let isDue = results.withLock { results in
            if let delay { results.record(delay) }
            let isSilent = results.isRunning && responses == results.responses
            results.responses = responses
            results.roundsSinceStart += 1
            results.failedRounds = isSilent || results.error != nil ? results.failedRounds + 1 : 0
            if results.failedRounds >= Self.failureThreshold { results.error = results.error ?? "it does not answer" }
            guard !results.isRunning, results.roundsSinceStart >= interval else { return false }
            results.isRunning = true
            results.roundsSinceStart = 0
            return true
        }
        // The task is unstructured, because a driver's call cannot be cancelled, and the caller must not wait for it.
        if isDue { Task { await runCheck() } }
    }

    /// Discards the results of earlier checks. Call this when no round will follow for a while.
    func reset() { results.withLock { $0 = Results(isRunning: $0.isRunning) } }

    private func runCheck() async {
        let start = ContinuousClock.now
        var problem: String?
        do { try await probe.check() } catch { problem = (error as? DependencyUnavailable)?.reason ?? "\(error)" }
        results.withLock { results in
            results.isRunning = false
            results.error = problem
            results.hasPassed = problem == nil
            if probe.delay == nil { results.record(problem == nil ? .now - start : .zero) }
            if problem == nil { results.failedRounds = 0 }
        }
    }
}
