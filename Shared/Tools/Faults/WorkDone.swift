import CarameloChecking
import CarameloContract
import CarameloVerifier

/// A snapshot of how much work the services have been given, and how much completed work the probe has seen.
struct WorkDone: Sendable {
    enum Kind: String, CaseIterable, Sendable { case bookings, commands }

    /// The number of commands of the load that can be assumed to include work of each kind.
    private static let enoughWork = 100

    var sent: Int
    /// The number of confirmed bookings, and the number of changes and cancellations that took effect.
    var completed: [Kind: Int]

    /// The kinds of work that have made no progress since an earlier snapshot.
    func unchanged(since earlier: WorkDone) -> [Kind] {
        Kind.allCases.filter { completed[$0] == earlier.completed[$0] }
    }

    /// The kinds of work that have made no progress since an earlier snapshot, although enough commands were sent.
    func stalled(since earlier: WorkDone) -> [Kind] {
        sent - earlier.sent < Self.enoughWork ? [] : unchanged(since: earlier)
    }
}

extension Session {
    var workDone: WorkDone {
        let commands = probe.count(of: RoutingKey.bookingChanged) + probe.count(of: RoutingKey.bookingCancelled)
        return WorkDone(
            sent: load.sentAtRate,
            completed: [.bookings: probe.count(of: RoutingKey.bookingConfirmed), .commands: commands])
    }

    /// Waits until a booking and a command are completed, or the load has ended without more work.
    /// - Returns: the kinds of work that are still stalled after the timeout.
    func waitForProgress() async throws -> [WorkDone.Kind] {
        let before = workDone
        let end = ContinuousClock.now + timeout
        while !workDone.unchanged(since: before).isEmpty, .now < end {
            if load.isComplete, workDone.stalled(since: before).isEmpty { break }
            try await Task.sleep(for: .milliseconds(100))
        }
        return workDone.stalled(since: before)
    }
}
