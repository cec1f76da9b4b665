import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// Detects replicas that use this database, but another broker or virtual host. They would execute this installation's
/// commands, and publish the events where nobody expects them.
///
/// Such a replica reports to the ``ConsumerRegistry``, but the broker does not count its consumer.
actor ForeignConsumers {
    /// Longer than a report stays recent, so a consumer that is recent in two checks was alive between them.
    static let interval = Duration.seconds(10)
    /// A single low count proves nothing, because a consumer is briefly not counted while it subscribes again.
    private static let minChecks = 2

    private let database: Database
    private var previous: (ids: Set<String>, counted: Int)?
    private var checksWithSurplus = 0

    init(database: Database) { self.database = database }

    /// - Returns: a warning while such replicas exist; otherwise `nil`.
    func check(_ broker: any StoreBroker) async throws -> String? {
        let rows = try await database.run(
            "SELECT id FROM consumers WHERE queue = \(QueueName.intakeRequests) AND \(ConsumerRegistry.isRecent)")
        let ids = Set(try rows.map { try $0.string("id") })
        let hasSurplus = previous.map { $0.ids.intersection(ids).count > $0.counted } ?? false
        checksWithSurplus = hasSurplus ? checksWithSurplus + 1 : 0
        previous = ids.count > 1 ? await broker.consumers(of: QueueName.intakeRequests).map { (ids, $0) } : nil
        guard checksWithSurplus >= Self.minChecks else { return nil }
        return "a booking-intake with another broker or virtual host uses \(try await database.inspect().address) too"
    }
}
