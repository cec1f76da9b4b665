import CarameloContract
import CarameloRedis
import CarameloSupport
import Testing

/// Two installations in one Redis database. Events are written as words, ten seconds apart by the databases' clocks:
/// - `P7` and `S7`: the checkpoint 7 of production and of staging
/// - `F7`: a copy of production's first checkpoint 7, which candy-accounting forwards late
/// - `L7`: production's checkpoint 7, which is made now, but arrives only with the word `D7`
/// - `wait`: the observation period passes
/// - `outage`: the observation period passes, and no checkpoint arrives in it
private struct Installations {
    let production: StatsHarness
    private let staging: StatsHarness
    private let stagingClockOffset: Int
    private var time = Timestamp.now
    private var firstCheckpoints: [Int: FiguresCheckpoint] = [:]

    init(stagingHost: String, stagingClockOffset: Int = 0) async throws {
        production = try await StatsHarness(virtualHost: "caramelo")
        staging = try await StatsHarness(virtualHost: stagingHost, sharingRedisWith: production)
        self.stagingClockOffset = stagingClockOffset
    }

    mutating func play(_ events: String) async throws {
        for event in events.split(separator: " ") {
            guard let number = Int(event.dropFirst()) else {
                try await passObservationPeriod(isOutage: event == "outage")
                continue
            }
            time = time.advanced(bySeconds: 10)
            let madeAt = time.advanced(bySeconds: event.first == "P" ? 0 : stagingClockOffset)
            let checkpoint = FiguresCheckpoint(
                checkpoint: number, madeAt: madeAt, lastBooking: 0, eventsWaiting: 0, chunks: [])
            switch event.first {
            case "P":
                firstCheckpoints[number] = firstCheckpoints[number] ?? checkpoint
                try await production.deliver(checkpoint)
            case "L": firstCheckpoints[number] = checkpoint
            case "D": try await production.deliver(#require(firstCheckpoints[number]))
            case "S": try await staging.deliver(checkpoint)
            default:
                try await production.deliver(#require(firstCheckpoints[number]), key: RoutingKey.figuresCheckpoint)
            }
        }
    }

    var reportsLoss: Bool { get async throws { try await production.health().rewound != nil } }
    var note: String? { get async throws { try await production.health().dependencies.first?.note } }

    /// Moves the stored arrival times a minute into the past.
    private func passObservationPeriod(isOutage: Bool) async throws {
        let script = """
            for _, name in ipairs(redis.call('HKEYS', 'stats:control')) do
                if name == 'shared_at' or name == 'lost_at' then
                    redis.call('HINCRBY', 'stats:control', name, -60000)
                elseif name:find('^series:') then
                    local series = cjson.decode(redis.call('HGET', 'stats:control', name))
                    series.interrupted_at = series.interrupted_at and series.interrupted_at - 60000
                    if \(isOutage) then series.seen_at = series.seen_at - 60000 end
                    redis.call('HSET', 'stats:control', name, cjson.encode(series))
                end
            end
            return 0
            """
        _ = try await production.redis.evaluate(RedisScript(script))
    }
}

@Suite("A shared Redis database", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct SharedRedisTests {
    @Test(
        "is named and not taken for a loss, and the statistics recover after the other installation's end",
        arguments: [
            "P99 S1 P100", "P99 S500 P100", "S500 P99 S501 P100", "S1 P99 S2 P100",
            // Staging has been made from a fresh dump.
            "P98 S98 P99 S99 P100", "P98 S99 P99 S100 P100",
            // Production's stats is down while staging starts.
            "P98 S1 S2 wait S3 S4 P99 S5 P100",
        ], ["staging", "caramelo"])
    func sharing(events: String, stagingHost: String) async throws {
        var both = try await Installations(stagingHost: stagingHost)
        try await both.play(events)
        #expect(try await both.note?.hasPrefix("another installation") == true)
        #expect(try await both.production.report().rebuilding == true)
        #expect(try await !both.reportsLoss)
        try await both.play("wait P101 P102 wait P103")
        #expect(try await both.note == nil)
        #expect(try await !both.reportsLoss)
    }

    @Test("is named although the databases' clocks differ", arguments: [-300, 300], [1, 5_000])
    func clocks(offset: Int, number: Int) async throws {
        var both = try await Installations(stagingHost: "caramelo", stagingClockOffset: offset)
        try await both.play("P999 S\(number) P1000 S\(number + 1) P1001")
        #expect(try await both.note?.hasPrefix("another installation") == true)
        try await both.play("wait P1002 wait P1003")
        #expect(try await !both.reportsLoss)
    }

    @Test("loses the other installation's bookings, currency and time zone in the recovery")
    func recovery() async throws {
        var both = try await Installations(stagingHost: "staging")
        try await both.play("P99 S1 P100")
        #expect(try await both.note?.contains("'staging'") == true)
        var foreign = BookingOutcome.sample(1)
        foreign.currency = "EUR"
        try await both.production.count([SampleMessage(foreign)])
        _ = try await both.production.redis.command(
            "HSET", "stats:control", "zone", "Europe/Madrid 2", "zone_since", "9000000000000")
        try await both.play("wait P101")
        try await both.production.count([SampleMessage(BookingOutcome.sample(2))])
        let report = try await both.production.report()
        #expect(report.bookingsConfirmed == 1 && report.currency == "COP")
    }

    @Test(
        "does not hide a restore",
        arguments: [
            "P100 P50 P51", "P51 P51", "P50 P51 P51", "P99 P100 P50 F99 F100 P51",
            // Two restores, and a restore after lost checkpoints.
            "P100 P70 P50 P51", "P100 P50 P51 P50 P51", "P90 P100 P50 P51",
            // A restore during and after the other installation's activity.
            "P100 S1 P50 S2 P51", "P99 S1 P100 wait P101 P50 P51",
        ])
    func restore(events: String) async throws {
        var both = try await Installations(stagingHost: "staging")
        try await both.play(events + " wait P52")
        #expect(try await both.reportsLoss)
        #expect(try await both.note?.contains("installation") != true)
    }

    @Test("does not report the other installation's restore")
    func otherRestore() async throws {
        var both = try await Installations(stagingHost: "staging")
        try await both.play("P99 S60 P100 S50 wait S51 wait S52 S40 wait S41 P101 wait P102 wait P103")
        #expect(try await !both.reportsLoss)
    }

    @Test(
        "is not suspected after lost, late or moved checkpoints",
        arguments: [
            "P1 P3 P5 P6", "P1 P2 F1 P3", "S1 S2 P3 P4",
            // An outage delays a checkpoint, or its repetition, beyond a later one.
            "P5 L6 P7 outage D6 P8", "P5 P6 P7 outage D6 P8", "P5 L6 P7 L8 P9 outage D6 D8 P10",
        ])
    func oneInstallation(events: String) async throws {
        var both = try await Installations(stagingHost: "former")
        try await both.play(events)
        #expect(try await both.note == nil)
        #expect(try await !both.reportsLoss)
    }

    @Test("has one fingerprint in all replicas, and another database has another fingerprint")
    func fingerprint() async throws {
        let first = try await StatsHarness()
        let settings = try await first.health().settings
        #expect(try await StatsHarness(sharingRedisWith: first).health().settings == settings)
        #expect(try await StatsHarness().health().settings != settings)
    }
}
