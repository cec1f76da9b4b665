import CarameloAMQP
import CarameloContract

/// Replies to health queries with the error that keeps a service from starting.
///
/// The responder polls the queue instead of consuming it, so the queries go to running replicas if there are any.
struct StartupResponder: Sendable {
    private let reporter: HealthReporter
    private let service: ServiceContext
    private let queries: BrokerConnection<GetRole>
    private let replies: BrokerConnection<PublishingRole>

    private static let interval = Duration.milliseconds(500)

    /// Returns `nil` if the plan does not serve health queries.
    init?(_ service: ServiceContext, plan: ServicePlan) {
        guard let reporter = HealthReporter(rawValue: service.name),
            plan.subscriptions.contains(where: { $0.queue == QueueName.health(of: reporter) })
        else { return nil }
        self.reporter = reporter
        self.service = service
        queries = service.connection("startup queries", .auxiliary, GetRole(topology: service.topology))
        replies = service.connection("startup replies", .auxiliary, PublishingRole())
    }

    /// Replies until the task is cancelled.
    func run() async {
        await queries.start()
        await replies.start()
        while (try? await Task.sleep(for: Self.interval)) != nil {
            while !Task.isCancelled, let query = await queries.get(QueueName.health(of: reporter)) {
                await queries.perform { role, connection throws(AMQPError) in
                    try role.acknowledge(query, on: &connection)
                }
                await reply(to: query.delivery)
            }
        }
        await queries.stop()
        await replies.stop()
    }

    private func reply(to query: AMQPDelivery) async {
        let topology = service.topology
        var health = ServiceHealth(of: reporter)
        let problem = service.health.problems().first { $0.part == "service" }
        health.dependencies = [ServiceHealth.Dependency("startup", problem: problem?.error)]
        for queue in topology.reportedQueues {
            let counts = await queries.perform { _, connection throws(AMQPError) in
                try topology.queueCounts(of: queue, on: &connection)
            }
            health.queues.append(ServiceHealth.Queue(queue, messages: counts??.messages, consumers: counts??.consumers))
        }
        let delivery = Delivery(
            query, from: QueueName.health(of: reporter), epoch: 0, position: 0, term: nil, arrival: .now)
        let allowed = Reply.to(delivery, health, asked: reporter.routingKey)
            .filter { !topology.topology.owns(queue: $0.address) }
        _ = try? await replies.publish(allowed.map { $0.publication(by: service.name) })
    }
}
