import ArgumentParser
import CarameloClient
import CarameloContract
import CarameloPostgres
import CarameloRuntime
import CarameloTime
import Glibc

/// Accepts booking requests, confirms or rejects them, and owns PostgreSQL.
@main
struct BookingIntake: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "booking-intake",
        abstract: "Stores booking requests once, confirms or rejects them, and publishes the outcome.",
        discussion: Settings.help(
            port: 8081,
            more: [
                "DATABASE_URL": "PostgreSQL connection URI (postgres://postgres@127.0.0.1:5432/bookings)",
                "REPORT_TIME_ZONE":
                    "the time zone of dates, and of places without their own zone; with another CURRENCY than COP, the default applies only to dates (America/Bogota)",
                "SAMPLE_DESTINATIONS": "1 gives a new database in COP sample destinations, for trials (0)",
                "LOYALTY_POINT_AMOUNT":
                    "the amount in minor units that earns a point (1000000 with COP, otherwise 100)",
                "REQUIRE_FLIGHT":
                    "1 requires a flight_id for all destinations, and 0 for none (required if the destination has flights)",
                "HOLD_MAX_SECONDS": "the longest time for which seats can be held (1800)",
                "HOLD_MAX_SEATS": "the most seats that one publisher can hold at a time (2000)",
                "BROKER_FAILOVER_SECONDS":
                    "the wait for the messages of a lost broker node; 30 with the shipped settings (150)",
            ]),
        version: Contract.version)

    @OptionGroup var maintenance: Maintenance

    func run() async {
        // A maintenance task runs with the settings of a replica, whose port may be in use.
        if maintenance.isRequested { unsafe setenv("HTTP_PORT", "0", 1) }
        await runService("booking-intake", defaultPort: 8081) { service in
            let url = service.settings.text("DATABASE_URL", default: "postgres://postgres@127.0.0.1:5432/bookings")
            if let problem = PostgresConnection.problem(inURL: url) {
                throw ConfigurationError("DATABASE_URL", problem)
            }
            let clock = try service.settings.localClock()
            guard try service.settings.flag("PUBLISH_BOOKING_CHANGED", default: true) else {
                throw ConfigurationError(
                    "PUBLISH_BOOKING_CHANGED", "listeners always receive booking.changed; remove this setting")
            }
            let sale = try SaleSettings(service.settings)
            let unchecked = Database(
                url: url, files: service.settings.files, currency: sale.currency, logger: service.logger)
            let memory = DatabaseMemory(service)
            let migrate = { @Sendable in try await unchecked.migrate(withSampleDestinations: sale.hasSampleDestinations)
            }
            let admission = Admission(of: unchecked, memory: memory, peers: service.peers, migrate: migrate)
            // The skipped numbers must be stored before the database is adopted, and so begins to sell.
            let database = maintenance.lostSince == nil ? unchecked.guarded(by: admission) : unchecked
            let handlers = Handlers(
                outbox: Outbox(database: database), sale: sale, clock: clock,
                retrySchedule: service.retrySchedule,
                failoverTime: try service.settings.brokerFailoverTime())
            let adoption = Adoption(database: unchecked, memory: memory, migrate: migrate)
            if let plan = maintenance.plan(handlers, adoption) { return plan }
            let health = Subscription(healthOf: .bookingIntake, service, dependency: "PostgreSQL") { health in
                // An admission waits for these replies, so they must not wait for an admission.
                health = try await RequiredDatabase.$id.withValue(admission.admittedID) {
                    try await HealthCheck(database: unchecked, timeZone: clock.name).read()
                }
                health.locked = await database.lockedSubjects()
            }
            let pricing = QueryClient("offers", of: service, timeout: OfferUpdater.timeout)
            return ServicePlan(
                handlers.subscriptions + [health],
                prepare: {
                    try await handlers.migrate()
                    try await handlers.logins.reload()
                },
                probe: database.probe,
                jobs: { broker in
                    handlers.rebuilds.begin(broker)
                    return handlers.jobs(broker, pricing: pricing, databaseURL: url, settings: service.settings)
                        + [admission.job(reportingTo: service.health)]
                },
                finish: { _ in await handlers.executor.finish() })
        }
    }
}

extension SaleSettings {
    fileprivate init(_ settings: Settings) throws(ConfigurationError) {
        self.init()
        currency = settings.currency
        pointAmount = try settings.integer(
            "LOYALTY_POINT_AMOUNT", default: Loyalty.pointAmount(in: currency), in: 1...Contract.amounts.upperBound)
        hasSampleDestinations = try settings.flag("SAMPLE_DESTINATIONS", default: hasSampleDestinations)
        if settings.text("REQUIRE_FLIGHT", default: "unset") != "unset" {
            requiresFlight = try settings.flag("REQUIRE_FLIGHT", default: false)
        }
        maxHoldSeconds = try settings.integer("HOLD_MAX_SECONDS", default: maxHoldSeconds, in: SeatHold.durations)
        maxHeldSeats = try settings.integer("HOLD_MAX_SEATS", default: maxHeldSeats, in: 0...1_000_000)
    }
}
