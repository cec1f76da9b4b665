import CarameloContract
import CarameloLocking

/// The batches that the workers of one subscription are handling, and whether this replica has withdrawn from the
/// queue.
final class Workload: Sendable {
    private struct State {
        var batches: [(start: ContinuousClock.Instant, deliveries: [Delivery])] = []
        var lastEnd: ContinuousClock.Instant?
        var isWithdrawn = false
        var failure: (error: String, until: ContinuousClock.Instant)?
        /// The latest period in which messages were set aside again and again.
        var setAside: ClosedRange<ContinuousClock.Instant>?
    }
    private let state = Locked(State())

    /// From this many failures of one message on, health reports them. The third comes 6 s after the first.
    private static let minReportedFailures = 3
    /// A message that was set aside has returned after this time.
    private static let maxSetAsideGap = Duration.seconds(5)

    /// Records the start of a batch, which must not be empty.
    func begin(_ batch: [Delivery]) { state.withLock { $0.batches.append((.now, batch)) } }

    /// Records the end of a batch.
    func end(_ batch: [Delivery]) {
        state.withLock { state in
            state.batches.removeAll { $0.deliveries[0] === batch[0] }
            state.lastEnd = .now
        }
    }

    /// The batches in progress.
    var batches: [[Delivery]] { state.withLock { $0.batches.map(\.deliveries) } }

    /// Whether a batch is in progress, or has ended in the last 40 s.
    var isActive: Bool { state.withLock { !$0.batches.isEmpty || $0.lastEnd.map { .now - $0 < .seconds(40) } == true } }

    /// For how long batches have been in progress without one ending.
    func timeWithoutProgress(now: ContinuousClock.Instant = .now) -> Duration {
        state.withLock { state in state.batches.first.map { now - max($0.start, state.lastEnd ?? $0.start) } ?? .zero }
    }

    /// Records that a message has failed, unless the failure may still be a passing one.
    /// - Parameters:
    ///   - failures: how often the message has failed, this time included.
    ///   - delay: the time until its next attempt, which any replica may make.
    func recordFailure(_ error: String, failures: Int, retryingIn delay: Duration) {
        guard failures >= Self.minReportedFailures else { return }
        let until = ContinuousClock.now + delay + .seconds(3)
        state.withLock { $0.failure = (String(error.prefix(300)), max(until, $0.failure?.until ?? until)) }
    }

    /// Records that a message was set aside. If that goes on, health reports a stall.
    func recordSetAside(now: ContinuousClock.Instant = .now) {
        state.withLock { $0.setAside = min(Self.startIfOngoing($0.setAside, at: now) ?? now, now)...now }
    }

    /// The start of a period that has not ended.
    private static func startIfOngoing(
        _ period: ClosedRange<ContinuousClock.Instant>?, at now: ContinuousClock.Instant
    ) -> ContinuousClock.Instant? {
        period.flatMap { now - $0.upperBound < maxSetAsideGap ? $0.lowerBound : nil }
    }

    /// What keeps the subscription from making progress; `nil` if nothing does.
    func stall(of subscription: Subscription, now: ContinuousClock.Instant = .now) -> ServiceHealth.Stall? {
        let (oldest, failure, setAside) = state.withLock { ($0.batches.first?.start, $0.failure, $0.setAside) }
        // A batch delays the acknowledgement of all later ones. A single slow message, such as a mail, does not.
        let busy = subscription.batchLimit == 1 ? timeWithoutProgress(now: now) : now - (oldest ?? now)
        let wait = max(busy, now - (Self.startIfOngoing(setAside, at: now) ?? now))
        if wait >= .seconds(ServiceHealth.stallSeconds), !isWithdrawn {
            return ServiceHealth.Stall(subscription.queue, seconds: Int(wait.components.seconds))
        }
        guard subscription.failuresAreStalls, let failure, failure.until > now else { return nil }
        return ServiceHealth.Stall(subscription.queue, error: failure.error)
    }

    /// Whether the messages were given back. The queue is not consumed then, and workers give their batches up.
    var isWithdrawn: Bool {
        get { state.withLock { $0.isWithdrawn } }
        set { state.withLock { $0.isWithdrawn = newValue } }
    }
}
