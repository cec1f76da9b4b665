import CarameloContract
import CarameloRedis
import CarameloSupport
import Testing

@Suite("Gaps in the booking numbers", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct GapTests {
    private let gaps = [NumberGap(first: 11, last: 100_002)]

    @Test(
        "show a loss if a booking inside a gap was counted",
        arguments: [(10, false), (11, true), (500, true), (40_000, true), (100_002, true), (100_003, false)])
    func loss(number: Int, isLost: Bool) async throws {
        let stats = try await StatsHarness()
        _ = try await stats.checkpoint(1, [])
        try await stats.count([SampleMessage(BookingOutcome.sample(number))])
        _ = try await stats.checkpoint(2, [], gaps: gaps)
        #expect(try await stats.redis.command("HEXISTS", "stats:control", "lost_at").int == (isLost ? 1 : 0))
        #expect(try await stats.report().bookingsConfirmed == (isLost ? 0 : 1))
    }

    @Test("take one message in a rebuild, however large they are")
    func rebuild() async throws {
        let stats = try await StatsHarness()
        let booking = BookingOutcome.sample(5_000_000_000_000)
        let request = try #require(try await stats.checkpoint(1, [booking]))
        #expect(request.first == 0 && request.last == booking.bookingNumber / RebuildRequest.partSize)
        var bookings = RebuildBookings(generation: request.generation, part: request.last, outcomes: [booking])
        bookings.skipped = request.last
        var candies = RebuildCandies(generation: request.generation, part: request.last, candies: [])
        candies.skipped = request.last
        let first = SampleMessage(RoutingKey.bookingReplayed, JSON.encode(bookings))
        try await stats.count([first, first])
        #expect(try await stats.report().rebuilding == true)
        try await stats.count([SampleMessage(RoutingKey.candyReplayed, JSON.encode(candies))])
        let report = try await stats.report()
        #expect(report.rebuilding != true && report.bookingsConfirmed == 1)
    }
}
