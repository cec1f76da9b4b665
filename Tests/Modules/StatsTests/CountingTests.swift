import CarameloContract
import CarameloRedis
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloStats

@Suite("Handlers of stats", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct CountingTests {
    private enum Kind { case confirmed, cancelled, candies, replayed }

    @Test(
        "give the same statistics for any order of confirmation, cancellation, candies and replay, each sent twice",
        arguments: [true, false])
    func orders(isOneBatch: Bool) async throws {
        let stats = try await StatsHarness()
        let stored = try await stats.redis.command("HGET", "stats:control", "generation").string
        let generation = try #require(stored.flatMap { Int($0) })
        let kept = ordersWithDuplicates([Kind.confirmed, .candies, .replayed])
        let cancelled = ordersWithDuplicates([Kind.confirmed, .candies, .cancelled])
        for (index, order) in (kept + cancelled).enumerated() {
            // Each part has one booking, so that each booking is replayed separately.
            let outcome = BookingOutcome.sample((index + 1) * RebuildRequest.partSize)
            let part = RebuildBookings(generation: generation, part: index + 1, outcomes: [outcome])
            let messages = order.map { kind in
                switch kind {
                case .confirmed: SampleMessage(outcome)
                case .cancelled: SampleMessage(outcome.cancelled(at: outcome.occurredAt.advanced(bySeconds: 60)))
                case .candies: SampleMessage(outcome.sampleCandies)
                case .replayed: SampleMessage(RoutingKey.bookingReplayed, JSON.encode(part))
                }
            }
            for batch in isOneBatch ? [messages] : messages.map({ [$0] }) { try await stats.count(batch) }
        }
        let report = try await stats.report()
        let all = kept.count + cancelled.count
        #expect((report.bookingsConfirmed, report.bookingsCancelled) == (kept.count, cancelled.count))
        #expect((report.totalCollected, report.taxCollected) == (kept.count * 2_000_034, kept.count * 34))
        #expect((report.candies.count, report.candies.cost) == (kept.count * 3, kept.count * 150_000))
        #expect((report.pets, report.infants, report.customers) == (kept.count, kept.count, all))
        #expect(report.loyaltyPoints == all * 500 + kept.count * 2)
        let month = try await stats.report(ReportQuery(from: Day("2026-09-01"), to: Day("2026-09-30")))
        #expect(month.sold?.tax == all * 30 && month.refunded?.tax == cancelled.count * 30)
        #expect(month.netPetTax == kept.count * 4)
    }

    @Test("make a dead letter of an unreadable event, and count the others of its batch")
    func unreadable() async throws {
        let stats = try await StatsHarness()
        let batch = [
            SampleMessage(BookingOutcome.sample(1)), SampleMessage("booking.confirmed", "{}"),
            SampleMessage(BookingOutcome.sample(2)),
        ]
        #expect(try await stats.count(batch).map(\.deadLetterReason) == [nil, "unexpected_fields", nil])
        #expect(try await stats.report().bookingsConfirmed == 2)
    }

    @Test("count a booking to a test destination only under that destination")
    func testDestination() async throws {
        let stats = try await StatsHarness()
        var outcome = BookingOutcome.sample(1)
        outcome.destination = "caramelo-test-1"
        try await stats.count([SampleMessage(outcome)])
        let day = Day(of: outcome.occurredAt)
        var days = ReportQuery(destination: outcome.destination, from: day.advanced(by: -1), to: day, by: .day)
        #expect(try await stats.report(days).bookingsConfirmed == 1)
        days.destination = nil
        let all = try await stats.report()
        let byDays = try await stats.report(days)
        #expect(all.bookingsConfirmed == 0 && all.customers == 0 && all.loyaltyPoints == 0)
        #expect(byDays.sold?.count == 0 && byDays.periods?.map(\.bookingsConfirmed) == [0, 0])
    }

    @Test("ask for a rebuild when a checkpoint has a booking that is not counted, and only then")
    func missingBooking() async throws {
        let stats = try await StatsHarness()
        let bookings = (1...3).map { BookingOutcome.sample($0) }
        #expect(try await stats.checkpoint(1, []) == nil)
        try await stats.count(bookings.prefix(2).map(SampleMessage.init))
        #expect(try await stats.checkpoint(2, Array(bookings.prefix(2))) == nil)
        let rebuild = try #require(try await stats.checkpoint(3, bookings))
        try await stats.replay(bookings, generation: rebuild.generation)
        #expect(try await stats.report().bookingsConfirmed == 3)
        #expect(try await stats.checkpoint(4, bookings) == nil)
    }

    @Test("ask for no rebuild if events and checkpoints overtake each other after an outage")
    func outage() async throws {
        let stats = try await StatsHarness()
        let bookings = (1...3).map { BookingOutcome.sample($0) }
        #expect(try await stats.checkpoint(1, []) == nil)
        try await stats.count(bookings.prefix(2).map(SampleMessage.init))
        #expect(try await stats.checkpoint(2, Array(bookings.prefix(2))) == nil)
        #expect(try await stats.checkpoint(3, Array(bookings.prefix(1))) == nil, "a delayed checkpoint")
        #expect(try await stats.checkpoint(7, bookings) == nil, "the event may still be queued")
        #expect(try await stats.checkpoint(8, bookings) != nil, "the event is lost")
    }

    @Test("take a missing value in a script's result as an error")
    func missingValue() throws {
        let result = try ScriptResult(.array([.text("generation"), .text("7")]))
        #expect(try result.int("generation") == 7)
        #expect(throws: ScriptResult.Malformed.self) { try Projection.Version(result) }
    }

    @Test("rebuild everything after Redis was emptied, say so meanwhile, and ignore the parts of an earlier rebuild")
    func emptied() async throws {
        let stats = try await StatsHarness()
        let bookings = (1...3).map { BookingOutcome.sample($0) }
        let earlier = try #require(try await stats.checkpoint(1, bookings))
        _ = try await stats.redis.command("FLUSHDB")
        // The first checkpoint may be older than the loss.
        #expect(try await stats.checkpoint(2, bookings) == nil)
        let rebuild = try #require(try await stats.checkpoint(3, bookings))
        try await stats.replay(bookings, generation: earlier.generation)
        let during = try await stats.report()
        #expect(during.rebuilding == true && during.bookingsConfirmed == 0)
        try await stats.replay(bookings, generation: rebuild.generation)
        let after = try await stats.report()
        #expect(after.rebuilding == nil && after.bookingsConfirmed == 3 && after.candies.count == 9)
    }
}
