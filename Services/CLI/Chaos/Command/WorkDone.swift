import CarameloChecking
import CarameloContract

/// How much work the services have been given, and how much of it a listener has seen completed.
struct WorkDone: Sendable {
    enum Kind: String, CaseIterable, Sendable { case bookings, commands }

    /// This many commands of the load contain work of each kind.
    private static let enoughWork = 100

    var sent: Int
    /// Confirmed bookings; and changes and cancellations that took effect.
    var completed: [Kind: Int]

    /// The kinds of which nothing was completed since an earlier count.
    func unchanged(since earlier: WorkDone) -> [Kind] {
        Kind.allCases.filter { completed[$0] == earlier.completed[$0] }
    }

    /// The kinds of which nothing was completed since an earlier count, although there was work.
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
