import CarameloLocking

/// Decides whether this replica leaves the due commands to a faster replica.
///
/// ``GradeComparison`` only says that such a replica was running. The inbox shows whether that replica works: if a
/// command stays claimable, this replica executes commands too, for a while.
final class Precedence: Sendable {
    private struct State {
        var isOutpaced = false
        /// Since when the first claimable command of each publisher has been seen, by the command's number.
        var claimableSince: [Int: ContinuousClock.Instant] = [:]
        var executesUntil: ContinuousClock.Instant?
    }

    /// With the polling interval of ``InboxMonitor``, a command waits for about two seconds.
    private static let maxWait = Duration.milliseconds(1_500)
    private static let executionPeriod = Duration.seconds(2)

    private let state = Locked(State())

    var isOutpaced: Bool {
        get { state.withLock(\.isOutpaced) }
        set { state.withLock { $0.isOutpaced = newValue } }
    }

    /// Records the result of a scan of the inbox.
    func record(claimable cursors: [ClaimCursor], at now: ContinuousClock.Instant = .now) {
        state.withLock { state in
            let times = cursors.map { ($0.first, state.claimableSince[$0.first] ?? now) }
            state.claimableSince = Dictionary(times, uniquingKeysWith: min)
            if times.contains(where: { now - $1 >= Self.maxWait }) { state.executesUntil = now + Self.executionPeriod }
        }
    }

    func mayExecute(at now: ContinuousClock.Instant = .now) -> Bool {
        state.withLock { !$0.isOutpaced || now < $0.executesUntil ?? now }
    }
}
