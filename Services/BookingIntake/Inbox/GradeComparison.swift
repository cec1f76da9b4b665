import CarameloPostgres
import CarameloRuntime

/// Stores this replica's grade in the ``ConsumerRegistry``, and finds out whether a much faster replica is running.
///
/// Both take a single round trip that does not queue for a connection, because a round trip can take seconds.
actor GradeComparison {
    /// The grade that is reported until the replica has measured its delay. It is worse than any measured grade.
    static let unmeasured = 100
    /// How long another replica must have been faster. Replicas that become slow together report that within this time.
    private static let minLead = Duration.seconds(3)
    private static let interval = Duration.seconds(1)

    private let inbox: CommandInbox
    private var reportedGrade: Int?
    /// The ids of this replica's latest consumers. The row of a consumer stays recent for a while after it has stopped.
    private var ownIDs: [String] = []
    private var fasterReplicaSince: ContinuousClock.Instant?

    init(inbox: CommandInbox) { self.inbox = inbox }

    /// False if the replica is slow, and its latest comparison has found no faster replica.
    var mayHaveFasterReplica: Bool { reportedGrade ?? 0 == 0 || fasterReplicaSince != nil }

    /// - Returns: the delay until the next run.
    func runOnce(_ broker: any StoreBroker) async throws -> Duration {
        let start = ContinuousClock.now
        let newIDs = QueueDrain.requestQueues.compactMap(broker.consumerID).filter { !ownIDs.contains($0) }
        ownIDs = (ownIDs + newIDs).suffix(16)
        guard let grade = broker.slownessGrade, grade > 0 || grade != reportedGrade else { return Self.interval }
        let hasFasterReplica = try await exchange(grade) && grade > 0
        reportedGrade = grade
        fasterReplicaSince = hasFasterReplica ? fasterReplicaSince ?? start : nil
        inbox.precedence.isOutpaced = fasterReplicaSince.map { start - $0 >= Self.minLead } ?? false
        return max(.zero, Self.interval - (.now - start))
    }

    /// Stores the grade.
    /// - Returns: whether another replica has recently reported no delay, or a grade that is lower by two. A smaller
    ///   difference may be noise.
    func exchange(_ grade: Int) async throws -> Bool {
        let statement: PostgresStatement = """
            WITH own AS (
                UPDATE consumers SET slowness = \(grade) WHERE id = ANY(\(ownIDs)::text[]) AND slowness <> \(grade))
            SELECT FROM consumers
            WHERE slowness <= \(max(0, grade - 2)) AND id <> ALL(\(ownIDs)::text[]) AND \(ConsumerRegistry.isRecent)
            """
        let database = inbox.database
        return try await database.checkingAvailability {
            try await database.pool.with(isUrgent: true) { try await $0.run(statement).first != nil }
        }
    }
}
