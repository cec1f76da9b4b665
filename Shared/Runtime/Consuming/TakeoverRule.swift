import CarameloAMQP

/// Decides when a lease that is no longer renewed may be taken over. The previous consumer may still hold messages,
/// which later messages must not overtake. The broker's counts can shorten the wait, but never restart it.
struct TakeoverRule {
    static let renewalInterval = Duration.seconds(1)
    /// A lease that was renewed more recently than this is in use.
    static let minAge = Duration.milliseconds(1_300)
    /// The age from which a takeover is tried if the broker reports no messages and no consumers. A queue without a
    /// leader has the same counts, so a fetch must then prove that the queue has a leader.
    private static let idleAge = Duration.seconds(4)

    let failoverTime: Duration
    /// How long the queue has had a leader since the last renewal. Only a leader requeues messages, and RabbitMQ 4.3
    /// restarts its timeout after an election.
    var timeWithLeader = Duration.zero
    var leaderSeenAt: ContinuousClock.Instant?

    /// Records the latest state of the lease and the queue, and returns whether the lease may be taken over.
    /// - Parameter counts: the queue's counts; `nil` if they are unknown.
    mutating func allowsTakeover(of lease: LeaseStatus, _ counts: QueueCounts?, at now: ContinuousClock.Instant) -> Bool
    {
        let previous = leaderSeenAt.take()
        if lease.age < Self.minAge { timeWithLeader = .zero }
        guard lease.age >= Self.minAge, let counts else { return false }
        guard AMQPConnection.isFromLeader(counts) else {
            return lease.lostConsumers != nil || lease.age >= Self.idleAge
        }
        leaderSeenAt = now
        timeWithLeader += min(now - (previous ?? now), .seconds(2))
        let hasNoLiveConsumer = counts.consumers <= lease.lostConsumers ?? 0
        let hasFailoverElapsed = lease.age >= failoverTime && timeWithLeader >= failoverTime / 2
        return hasNoLiveConsumer || hasFailoverElapsed
    }

    /// The age from which a replica considers a takeover. A slow replica lets a faster replica try first.
    static func minAge(isOutpaced: Bool) -> Duration { isOutpaced ? minAge + renewalInterval : minAge }

    /// The time until a lease of this age is checked again.
    static func delay(atAge age: Duration) -> Duration {
        age < idleAge ? max(minAge - age, .milliseconds(250)) : .seconds(1)
    }
}
