import CarameloClient
import CarameloConnections
import CarameloContract
import CarameloRuntime

extension Handlers {
    /// The background jobs of booking-intake. Every replica runs all of them.
    func jobs(_ broker: BrokerAccess, pricing: QueryClient, databaseURL: String, settings: Settings) -> [BackgroundJob]
    {
        let sweeper = Sweeper(outbox: outbox, timeout: .seconds(settings.fastRetry ? 12 : 120))
        let checkpoints = CheckpointPublisher(database: database, interval: .seconds(settings.fastRetry ? 1 : 10))
        let monitor = InboxMonitor(inbox: inbox)
        let registry = ConsumerRegistry(inbox: inbox)
        let grades = GradeComparison(inbox: inbox)
        let foreignConsumers = ForeignConsumers(database: database)
        let offers = OfferUpdater(database: database) {
            try await pricing.ask(RoutingKey.tariffOffers, $0, as: OfferList.self).get()
        }
        // There are two executors, so that one can use the database while the other waits for the broker.
        var second = executor
        second.takesSuspects = false
        let executors = [executor, second].map { executor in
            BackgroundJob("inbox", retryDelay: .seconds(60), wokenBy: inbox.claims.due) {
                try await PeriodicWork.$isCurrent.withValue(false) { try await executor.executeDueCommands(broker) }
                return .after(.seconds(60))
            }
        }
        return executors + database.serverChecks(broker.health) + [
            BackgroundJob("waiting commands", retryDelay: InboxMonitor.longInterval, wokenBy: inbox.waiting) {
                let delay = try await monitor.runOnce(broker)
                let age = Duration.seconds(2 * ServiceHealth.stallSeconds)
                broker.health.reportStall(of: QueueName.intakeAftersales, .service, await monitor.stall, age: age)
                return .after(delay)
            },
            BackgroundJob("offers", retryDelay: OfferUpdater.interval, wokenBy: inbox.outdatedOffers) {
                // A replica that cannot reach the broker leaves the offers and their replies to the others.
                guard broker.canConclude else { return .after(OfferUpdater.interval) }
                let hasMore = try await offers.runOnce { broker.send($0) }
                return .after(hasMore ? .zero : OfferUpdater.interval)
            },
            BackgroundJob("consumer reports", every: .seconds(1)) { try await registry.runOnce(broker) },
            BackgroundJob("grade comparison", retryDelay: .seconds(1)) {
                let delay = try await grades.runOnce(broker)
                broker.health.mayHaveFasterReplica = await grades.mayHaveFasterReplica
                return .after(delay)
            },
            BackgroundJob("foreign consumers", every: ForeignConsumers.interval) {
                broker.health.warn(ServiceHealth.Problem.sharedDatabase, try await foreignConsumers.check(broker))
            },
            BackgroundJob("heartbeat", every: .seconds(1), work: database.runHeartbeat),
            BackgroundJob("refused events", every: .seconds(1)) {
                try await RefusedEvents(database: database).runOnce(broker)
            },
            BackgroundJob("logins", every: .seconds(5), work: logins.reload),
            BackgroundJob("checkpoints", every: checkpoints.interval / 2, startsAtOnce: true) {
                try await checkpoints.runOnce(broker)
            },
            BackgroundJob("stuck bookings", every: sweeper.timeout) { try await sweeper.runOnce(broker) },
            BackgroundJob("old notes", every: .seconds(3_600), startsAtOnce: true, work: deleteExpiredRows),
            BackgroundJob("indexes", retryDelay: .seconds(60)) {
                await database.buildIndexes(url: databaseURL, files: settings.files)
                return .never
            },
        ]
    }

    /// Deletes the rows whose retention has ended.
    func deleteExpiredRows() async throws {
        try await runIndependently(
            { try await ReplyAddressRows.deleteExpired(in: database) },
            { try await GroupReplies.deleteExpired(in: database) }, { try await EditLog.deleteExpired(in: database) },
            { try await ErasureProgress.deleteExpired(in: database) },
            ExpiredEvents(database: database).delete,
            { try await HoldRows.deleteExpired(in: database) })
    }
}
