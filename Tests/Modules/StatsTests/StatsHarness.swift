import CarameloContract
import CarameloRedis
import CarameloRuntime
import CarameloSupport
import CarameloTime
import Logging

@testable import CarameloStats

/// Runs the handlers of stats against a separate Redis database, without a broker.
struct StatsHarness {
    let redis: RedisConnection
    private let address: RedisAddress
    private let counting: Counting

    var projection: Projection { counting.projection }

    /// - Parameters:
    ///   - currency: the setting `CURRENCY`.
    ///   - other: a harness whose Redis database this harness shares.
    init(currency: Currency = .cop, virtualHost: String = "/", sharingRedisWith other: StatsHarness? = nil) async throws
    {
        // The time zone is process-wide, so all tests use the same zone.
        let zone = "America/Bogota"
        address = try other?.address ?? RedisAddress(url: TestEnvironment.shared.redisURL(TestEnvironment.newNumber()))
        redis = RedisConnection(address: address)
        if other == nil { _ = try await redis.command("FLUSHDB") }
        let logger = Logger(label: "tests") { _ in SwiftLogNoOpLogHandler() }
        counting = Counting(
            projection: Projection(
                address: address, virtualHost: virtualHost, timeZone: zone, currency: currency, isChild: false),
            clock: try LocalClock(timeZone: zone),
            currency: InstallationCurrency(CurrencyMismatch(own: currency, logger: logger)),
            periods: ReconciliationPeriods(isFast: false),
            logger: logger)
        try await counting.projection.prepare()
    }

    /// Counts messages as one batch.
    @discardableResult
    func count(_ batch: [SampleMessage]) async throws -> [Disposition] {
        try await counting.events.handle(
            batch.enumerated().map { $1.delivery(from: QueueName.statsSettled, place: $0 + 1) })
    }

    /// Delivers a checkpoint for these confirmed bookings, made an hour after the last one.
    /// - Returns: the rebuild that stats requests.
    func checkpoint(_ number: Int, _ bookings: [BookingOutcome], gaps: [NumberGap]? = nil, currency: String? = nil)
        async throws
        -> RebuildRequest?
    {
        let latest = bookings.map(\.occurredAt).max() ?? .earliest
        let chunk = SettledChunk(
            chunk: 0, confirmed: bookings.count, rejected: 0, cancelled: 0,
            prices: bookings.compactMap(\.totalPrice).reduce(0, +),
            times: bookings.map { Int($0.occurredAt.milliseconds) % SettledChunk.divisor }.reduce(0, +),
            changedAt: latest)
        var checkpoint = FiguresCheckpoint(
            checkpoint: number, madeAt: latest.advanced(bySeconds: 3_600 + 10 * number),
            lastBooking: bookings.map(\.bookingNumber).max() ?? 0, eventsWaiting: 0, chunks: [chunk])
        checkpoint.gaps = gaps
        checkpoint.currency = currency
        return try await deliver(checkpoint)
    }

    /// - Returns: the rebuild that stats requests.
    @discardableResult
    func deliver(_ checkpoint: FiguresCheckpoint, key: String = RoutingKey.figuresSettled) async throws
        -> RebuildRequest?
    {
        let message = SampleMessage(key, JSON.encode(checkpoint))
        let disposition = try await counting.checkpoints.handle([message.delivery(from: QueueName.statsCheckpoints)])[0]
        return try disposition.messages.bodies(RoutingKey.figuresReplay, as: RebuildRequest.self).first
    }

    /// Replays the first part of a rebuild, as booking-intake and candy-accounting do.
    func replay(_ bookings: [BookingOutcome], generation: Int) async throws {
        let candies = RebuildCandies(generation: generation, part: 0, candies: bookings.map(\.sampleCandies))
        try await count([
            SampleMessage(
                RoutingKey.bookingReplayed,
                JSON.encode(RebuildBookings(generation: generation, part: 0, outcomes: bookings))),
            SampleMessage(RoutingKey.candyReplayed, JSON.encode(candies)),
        ])
    }

    func report(_ query: ReportQuery = ReportQuery()) async throws -> Report {
        try await counting.projection.report(query, listsPublishers: true)
    }

    func health() async throws -> ServiceHealth {
        var health = ServiceHealth(of: .stats)
        try await counting.projection.check(&health)
        return health
    }
}
