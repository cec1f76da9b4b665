extension RouteTable {
    /// The route of a service's health query.
    package static func route(of service: HealthReporter) -> TypedRoute<HealthQuery> {
        let subjects =
            switch service {
            case .bookingIntake: "PostgreSQL, pending bookings, waiting commands"
            case .stats: "Redis"
            case .notifier: "the mail server"
            case .deadLetter: "its store, open letters"
            case .pricing, .candyAccounting, .assistant: "its connections"
            }
        return TypedRoute(
            .query, service.routingKey, HealthQuery.read, to: QueueName.health(of: service), from: [.operator],
            documentation: .init(
                title: "Health query for \(service.rawValue)",
                summary: "From `bookings health` to \(service.rawValue): get the state of \(subjects) and the queues.",
                isInternal: true))
    }
}
