import CarameloAMQP

/// Keeps a very slow replica from subscribing for as long as a faster replica reports, and the broker shows that
/// other consumers keep up.
///
/// A low priority is not enough for such a replica. It would still get the messages of each burst, and hold their locks
/// for seconds, which delays the faster replicas and so causes the next burst.
struct Reserve {
    /// The grade of a delay of 400 ms.
    static let minGrade = Slowness.slowGrade + 1
    private static let checkInterval = Duration.milliseconds(800)
    /// The number of consecutive checks with ready messages that show a backlog instead of a burst.
    private static let backlogChecks = 3

    private var nextCheck: ContinuousClock.Instant?
    private var checksWithMessages = 0

    func isCheckDue(at now: ContinuousClock.Instant) -> Bool { now >= nextCheck ?? now }

    /// Records a check, and returns whether the queue needs this replica.
    /// - Parameter counts: `nil` if they are unknown.
    mutating func isNeeded(by counts: QueueCounts?, at now: ContinuousClock.Instant) -> Bool {
        checksWithMessages = counts?.messages == 0 ? 0 : checksWithMessages + 1
        nextCheck = now + Self.checkInterval
        guard counts?.consumers ?? 0 == 0 || checksWithMessages >= Self.backlogChecks else { return false }
        self = Reserve()
        return true
    }
}
