import CarameloContract
import CarameloLocking

/// Tracks the progress of one subscription in this replica: the batches that its workers are handling, recent failures,
/// and whether the replica has withdrawn from the queue.
final class Workload: Sendable {
    private struct State {
        var batches: [(start: ContinuousClock.Instant, deliveries: [Delivery])] = []
        var lastEnd: ContinuousClock.Instant?
        var handledCount = 0
        var isWithdrawn = false
        var requeuedGeneration = Int.min
        var failure: (error: String, until: ContinuousClock.Instant)?
        /// The latest period in which messages were set aside repeatedly.
        var setAside: ClosedRange<ContinuousClock.Instant>?
    }
    private let state = Locked(State())

    /// The number of failures of one message from which the health report includes the failure. The third failure
    /// occurs 6 s after the first.
    private static let minReportedFailures = 3
    /// A period of setting messages aside ends after this time without another such message. A message that was set
    /// aside is delivered again within this time.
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

    /// Records that the broker has requeued the messages up to this ``Delivery/generation``.
    func recordRequeue(upTo generation: Int) { state.withLock { $0.requeuedGeneration = generation } }

    /// Whether a message belongs to a batch that is still in progress, although the broker has requeued its messages.
    func isRequeued(_ delivery: Delivery) -> Bool {
        state.withLock { state in
            delivery.generation <= state.requeuedGeneration
                && state.batches.contains { $0.deliveries[0].generation == delivery.generation }
        }
    }

    /// Counts messages whose handling is complete.
    func recordHandled(_ count: Int) { state.withLock { $0.handledCount += count } }

    /// The number of messages that have been handled since the start.
    var handledCount: Int { state.withLock { $0.handledCount } }

    /// The batches in progress.
    var batches: [[Delivery]] { state.withLock { $0.batches.map(\.deliveries) } }

    /// Whether a batch is in progress, or has ended in the last 40 s.
    var isActive: Bool {
        state.withLock { state in
            if !state.batches.isEmpty { return true }
            guard let lastEnd = state.lastEnd else { return false }
            return ContinuousClock.now - lastEnd < .seconds(40)
        }
    }

    /// How long batches have been in progress without any batch ending; zero if no batch is in progress.
    func timeWithoutProgress(now: ContinuousClock.Instant = .now) -> Duration {
        state.withLock { state -> Duration in
            guard let oldestStart = state.batches.first?.start else { return .zero }
            return now - max(oldestStart, state.lastEnd ?? oldestStart)
        }
    }

    /// Records that a message has failed. The first failures are ignored, because they may be transient.
    /// - Parameters:
    ///   - failures: how often the message has failed, including this time.
    ///   - delay: the time until the message's next attempt, which any replica may make.
    func recordFailure(_ error: String, failures: Int, retryingIn delay: Duration) {
        guard failures >= Self.minReportedFailures else { return }
        let until = ContinuousClock.now + delay + .seconds(3)
        state.withLock { $0.failure = (String(error.prefix(300)), max(until, $0.failure?.until ?? until)) }
    }

    /// Records that a message was set aside. If this keeps happening, the health report includes a stall.
    func recordSetAside(now: ContinuousClock.Instant = .now) {
        state.withLock { state in
            let start = Self.startIfOngoing(state.setAside, at: now) ?? now
            state.setAside = min(start, now)...now
        }
    }

    /// The start of `period`; `nil` if the period has ended.
    private static func startIfOngoing(
        _ period: ClosedRange<ContinuousClock.Instant>?, at now: ContinuousClock.Instant
    ) -> ContinuousClock.Instant? {
        period.flatMap { now - $0.upperBound < maxSetAsideGap ? $0.lowerBound : nil }
    }

    /// The stall of the subscription; `nil` if the subscription is making progress.
    func stall(of subscription: Subscription, now: ContinuousClock.Instant = .now) -> ServiceHealth.Stall? {
        let (oldest, failure, setAside) = state.withLock { ($0.batches.first?.start, $0.failure, $0.setAside) }
        // A slow batch delays the acknowledgement of all later batches, so the oldest batch counts. Messages that are
        // handled singly, such as mails, are acknowledged out of order.
        let busy = subscription.batchLimit == 1 ? timeWithoutProgress(now: now) : now - (oldest ?? now)
        let wait = max(busy, now - (Self.startIfOngoing(setAside, at: now) ?? now))
        if wait >= .seconds(ServiceHealth.stallSeconds), !isWithdrawn {
            return ServiceHealth.Stall(subscription.queue, seconds: Int(wait.components.seconds))
        }
        guard subscription.failuresAreStalls, let failure, failure.until > now else { return nil }
        return ServiceHealth.Stall(subscription.queue, error: failure.error)
    }

    /// Whether this replica has requeued its messages and stopped consuming the queue. Workers then abandon their
    /// batches.
    var isWithdrawn: Bool {
        get { state.withLock { $0.isWithdrawn } }
        set { state.withLock { $0.isWithdrawn = newValue } }
    }
}
