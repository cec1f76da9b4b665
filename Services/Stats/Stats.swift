import ArgumentParser
import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloRedis
import CarameloRuntime
import CarameloTime

/// The stats service. It counts each confirmed, rejected and cancelled booking once, and is the only user of Redis.
@main
struct Stats: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "stats",
        abstract: "Keeps the booking statistics in Redis. The subcommands verify or rebuild them.",
        discussion: Settings.help(
            port: 8084,
            more: [
                "REDIS_URL": "redis[s]://[user:password@]host[:port][/db] (redis://127.0.0.1:6379/0)",
                "REPORT_TIME_ZONE": "time zone in which the days of reports begin and end (\(LocalClock.defaultName))",
                "HTTP_ADMIN_TOKEN":
                    "login token, at least 16 characters; if unset, only pages without personal data open, and only on this machine (unset)",
                "HTTP_TRUSTED_PROXIES":
                    "addresses and networks of proxies whose X-Forwarded-For is trusted, separated by commas (none)",
                "HTTP_USER_HEADER": "header in which these proxies pass the authenticated user's name (none)",
                "LETTERS_PAGE_URL": "public URL of the dead-letter page, for links to it (unset)",
            ]),
        version: Contract.version,
        subcommands: [Verify.self, Rebuild.self])

    func run() async {
        await runService("stats", defaultPort: 8084) { service in
            let clock = try service.settings.localClock()
            let address = try RedisAddress(of: service.settings)
            let projection = Projection(
                address: address, virtualHost: service.settings.virtualHost, timeZone: clock.name,
                currency: service.settings.currency, isChild: service.isChild)
            let currency = InstallationCurrency(CurrencyMismatch(service))
            let durability = DurabilityCheck(address: address, logger: service.logger)
            let commentQueries = QueryClient.forComments(service)
            let lag = LagCheck(projection, dueOutcomes: commentQueries.dueOutcomes)
            let forecasts = Forecasts(projection: projection, clock: clock, isLagging: { try await lag.isLagging() })
            let pages = try Pages(forecasts, lag, currency, commentQueries, service)
            let counting = Counting(
                projection: projection, clock: clock, currency: currency,
                periods: ReconciliationPeriods(isFast: service.settings.fastRetry), logger: service.logger)
            let queries = [
                Handler(\.queryReport) { try await report($0, lag, commentQueries) },
                Handler(\.queryForecast) { $0.reply(try await forecasts.forecast($0.message)) },
                Handler(\.queryAdvice) { $0.reply(try await forecasts.advice($0.message)) },
            ]
            return ServicePlan(
                [
                    counting.events,
                    counting.checkpoints,
                    Subscription(QueueName.statsQueries, handlers: queries),
                    Subscription(QueueName.statsForecasts, handlers: queries),
                    Subscription(healthOf: .stats, service, dependency: "Redis", check: projection.check),
                ], prepare: projection.prepare, probe: projection.probe(service.health), recheck: projection.prepare,
                jobs: { broker in
                    [
                        ExpectedToday(forecasts: Forecasts(projection: projection, clock: clock)).job,
                        durability.job(broker.health),
                        projection.loginCheck(at: address, broker.health),
                    ]
                }, pages: pages.all)
        }
    }
}

extension RedisAddress {
    /// The address in `REDIS_URL`.
    /// - Throws: ``ConfigurationError`` if it is invalid.
    init(of settings: Settings) throws(ConfigurationError) {
        do {
            self = try RedisAddress(
                url: settings.text("REDIS_URL", default: "redis://127.0.0.1:6379/0"), files: settings.files)
        } catch {
            throw ConfigurationError("REDIS_URL", "\(error)")
        }
    }
}

/// Handles `query.report`. A publisher sends the query with its own routing key, and sees only its own bookings.
private func report(
    _ received: Received<ReportQuery>, _ lag: LagCheck, _ commentQueries: QueryClient
) async throws
    -> Disposition
{
    var query = received.message
    if let publisher = received.publisher { query.publisher = publisher }
    var report = try await lag.report(query, listsPublishers: true)
    await commentQueries.addCommentStatistics(to: &report, query)
    report.limitPublishers()
    return received.reply(report)
}
