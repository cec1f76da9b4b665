import ArgumentParser
import CarameloAMQP
import CarameloContract
import CarameloPostgres
import CarameloRuntime
import Logging

/// Accepts booking requests, confirms or rejects them, and owns PostgreSQL.
@main
struct BookingIntake: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "booking-intake",
        abstract: "Stores booking requests once, confirms or rejects them, and publishes the outcome.",
        discussion: Settings.help(
            port: 8081,
            more: [
                "DATABASE_URL": "PostgreSQL, libpq's URI (postgres://postgres@127.0.0.1:5432/bookings)",
                "REPORT_TIME_ZONE": "the time zone of the days in lists (America/Bogota)",
                "PUBLISH_BOOKING_CHANGED": "0 keeps booking.changed from listeners; passengers still get mails (1)",
            ]),
        version: Contract.version)

    @OptionGroup var maintenance: Maintenance

    func run() async {
        await runService("booking-intake", defaultPort: 8081) { service in
            let url = service.settings.text(
                "DATABASE_URL", default: "postgres://postgres@127.0.0.1:5432/bookings")
            if let problem = PostgresConnection.problem(inURL: url) { throw WrongSetting("DATABASE_URL", problem) }
            let logger = service.logger
            let isFast = service.settings.fastRetry
            let clock = try LocalClock(
                timeZone: service.settings.text("REPORT_TIME_ZONE", default: "America/Bogota"),
                setting: "REPORT_TIME_ZONE")
            let store = BookingStore(
                url: url, files: service.settings.files,
                publishesChanges: try service.settings.flag("PUBLISH_BOOKING_CHANGED", default: true), logger: logger)
            let handlers = Handlers(store: store, clock: clock, retrySchedule: service.retrySchedule)
            if let plan = maintenance.plan(handlers.inbox) { return plan }
            let sweeper = Sweeper(store: store, timeout: .seconds(isFast ? 12 : 120), logger: logger)
            let checkpoints = CheckpointPublisher(store: store, interval: .seconds(isFast ? 1 : 10), logger: logger)
            let files = service.settings.files
            let health = Subscription(healthOf: .bookingIntake, service, dependency: "PostgreSQL") { health in
                health = try await store.health()
            }
            return ServicePlan(
                handlers.subscriptions + [health],
                prepare: store.migrate,
                probe: ServerProbe("PostgreSQL") { try await store.run("SELECT 1") },
                background: { broker in
                    handlers.rebuilds.begin(broker)
                    async let beating: Void = store.keepHeartbeat()
                    async let deleting: Void = store.enforceRetention()
                    async let checkpointing: Void = checkpoints.run(broker)
                    async let following: Void = handlers.logins.follow()
                    async let indexing: Void = BackgroundIndex.buildAll(url: url, files: files, logger: logger)
                    async let executing: Void = handlers.executor.run(broker)
                    async let watching: Void = InboxWatch(inbox: handlers.inbox).run(broker)
                    async let offering: Void = RefusedEvents(store: store).run(broker.offer)
                    await sweeper.run(broker)
                    await beating
                    await deleting
                    await checkpointing
                    await following
                    await indexing
                    await executing
                    await watching
                    await offering
                },
                finish: { _ in await handlers.executor.finish() })
        }
    }
}
