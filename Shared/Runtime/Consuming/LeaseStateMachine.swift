/// Decides when a replica takes over a queue with a lease. It has no I/O and no clock: ``SingleConsumer`` reports what
/// it finds at the broker, and performs the actions. See docs/internals/consumers.md for a diagram.
///
/// A consumer that seems dead may still hold messages, which later messages must not overtake. So the less the broker's
/// counts prove, the longer the lease must have gone without a renewal.
struct LeaseStateMachine {
    /// The result of inspecting the queue.
    enum Finding: Equatable {
        /// The counts are unavailable, or this replica can't work.
        case unknown
        /// This process does not consume the queue.
        case counts(messages: Int, consumers: Int)
        /// This process consumes the queue, and messages are in progress.
        case busy
        /// This process has acknowledged all of its `delivered` messages, and the queue's leader has no others.
        case idle(term: Int, delivered: Int)
        /// This process has just closed its channel, with all messages acknowledged.
        case released(term: Int)
    }

    enum Action: Equatable {
        case wait
        /// Acquire the lease, and consume beside `lostConsumers`.
        case takeOver(unusedFor: Duration, released: Int?, messages: Int, lostConsumers: Int)
        case readFingerprints
        /// Delete the fingerprints that were read, so that an equal new command is not taken for a redelivery.
        case forgetFingerprints(term: Int)
    }

    private enum State {
        case undecided
        case released(term: Int)
        /// Another process consumes the queue.
        case standingBy(since: ContinuousClock.Instant)
        /// The acknowledgements are on their way into the queue's log.
        case settling(Finding, since: ContinuousClock.Instant)
        case settled(Finding)
    }

    /// The time between two renewals of the lease.
    static let renewalInterval = Duration.seconds(1)
    /// The wait if the queue's leader reports no consumer. It keeps two replicas from starting together.
    static let minTerm = Duration.seconds(1)
    /// The wait if the broker reports two zeros, as it also does for a busy queue whose leader has stopped.
    static let expiry = Duration.seconds(4)
    /// When a consumer that doesn't renew its lease counts as lost with its node of the broker. The broker counts it
    /// until that node is back, but returns its messages sooner: by default it gives up a node after 75 s at most, and
    /// RabbitMQ 4.3 then waits another 60 s.
    static let abandonment = Duration.seconds(150)
    /// How often a replica that stands by checks whether the lease is abandoned.
    private static let abandonmentInterval = Duration.seconds(10)
    /// AMQP does not confirm an acknowledgement. It counts as stored if the leader still replies this much later.
    static let settlingTime = Duration.milliseconds(400)

    /// The interval starts short, and again after a release, because the broker takes a moment to drop a consumer.
    private static let inspectionIntervals = Duration.milliseconds(50)...Duration.milliseconds(500)

    private var state = State.undecided
    /// The time until the next inspection of the queue.
    private(set) var inspectionInterval = LeaseStateMachine.inspectionIntervals.lowerBound

    mutating func found(_ finding: Finding, at now: ContinuousClock.Instant) -> Action {
        let previous = state
        state = .undecided
        inspectionInterval = min(inspectionInterval * 2, Self.inspectionIntervals.upperBound)
        switch (finding, previous) {
        case (.unknown, _), (.busy, _):
            return .wait
        case (.released(let term), _):
            state = .released(term: term)
            inspectionInterval = Self.inspectionIntervals.lowerBound
            return .wait

        case (.counts(let messages, consumers: 0), _):
            let released: Int? = if case .released(let term) = previous { term } else { nil }
            let wait = messages > 0 ? Self.minTerm : Self.expiry
            return .takeOver(unusedFor: wait, released: released, messages: messages, lostConsumers: 0)
        case (.counts(let messages, let consumers), .standingBy(let since)):
            let isDue = now - since > Self.abandonment
            state = .standingBy(since: isDue ? now - Self.abandonment + Self.abandonmentInterval : since)
            guard isDue else { return .wait }
            return .takeOver(unusedFor: Self.abandonment, released: nil, messages: messages, lostConsumers: consumers)
        case (.counts, _):
            state = .standingBy(since: now)
            return .wait

        case (.idle(let term, _), .settling(finding, let since)) where now - since >= Self.settlingTime:
            state = .settled(finding)
            return .forgetFingerprints(term: term)
        case (.idle, .settling(finding, _)), (.idle, .settled(finding)):
            state = previous
            return .wait
        case (.idle, _):
            state = .settling(finding, since: now)
            return .readFingerprints
        }
    }

    /// Called when an action has failed, so that it is repeated.
    mutating func failed() {
        if case .standingBy = state { return }
        state = .undecided
    }
}
