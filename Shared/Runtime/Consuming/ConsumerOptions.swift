/// The properties of a subscription that a ``ConsumerStateMachine`` depends on.
struct ConsumerOptions {
    /// The random consumer priority of this process. One replica gets all the messages that it can take, and the other
    /// replicas get the overflow. Equal shares would result in small batches, which cost the broker and the databases
    /// much more.
    private static let processPriority = Int64.random(in: 1...ConsumerStateMachine.maxPriority)

    var minPrefetch: UInt16
    var maxPrefetch: UInt16
    /// `nil` for queries, which replicas share equally because a client waits for each reply.
    var priority: Int64?
    var needsLease: Bool
    /// False for health queries, which must reach every replica.
    var avoidsSlowReplica: Bool
    /// True if each batch is one message, such as a mail. A slow message must then neither use up the prefetch nor
    /// cause the redelivery of later messages.
    var handlesSingly: Bool

    init(_ subscription: Subscription) {
        minPrefetch = subscription.minPrefetch
        maxPrefetch = subscription.prefetch
        let belowAllGrades = -Int64(Slowness.maxGrade + 1) * ConsumerStateMachine.maxPriority
        priority = subscription.isQuery ? nil : subscription.isLastResort ? belowAllGrades : Self.processPriority
        needsLease = subscription.lease != nil
        avoidsSlowReplica = !subscription.isHealthQuery
        handlesSingly = subscription.batchLimit == 1
    }

    /// The consumer priority of a replica with a ``Slowness/grade``. Each grade is below all priorities of the previous
    /// grade. RabbitMQ treats a consumer without a priority as 0.
    func priority(atGrade grade: Int) -> Int64? {
        grade == 0 ? priority : (priority ?? 0) - Int64(grade) * ConsumerStateMachine.maxPriority
    }
}
