import CarameloContract
import CarameloRedis
import CarameloSupport
import Testing

@Suite("The currency of the statistics", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct StoredCurrencyTests {
    private let euro = Currency(known: "EUR")

    private func booking(_ number: Int, in currency: String) -> BookingOutcome {
        var outcome = BookingOutcome.sample(number)
        outcome.currency = currency
        return outcome
    }

    @Test("comes from the events regardless of the setting, even if a rejection comes first")
    func events() async throws {
        let stats = try await StatsHarness(currency: .cop)
        let sale = booking(2, in: "EUR")
        let rejection = BookingOutcome(status: .rejected, requestID: "r", bookingNumber: 1, occurredAt: sale.occurredAt)
        try await stats.count([SampleMessage(rejection)])
        try await stats.count([SampleMessage(sale)])
        let report = try await stats.report()
        #expect(report.currency == "EUR" && report.bookingsConfirmed == 1 && report.bookingsRejected == 1)
    }

    @Test("is the setting only until a checkpoint names it")
    func empty() async throws {
        let stats = try await StatsHarness(currency: euro)
        #expect(try await stats.report().currency == "EUR")
        #expect(try await stats.checkpoint(1, [], currency: "CHF") == nil)
        #expect(try await stats.report().currency == "CHF")
    }

    @Test("is COP for the data of an earlier release, which the upgrade keeps")
    func earlierRelease() async throws {
        let stats = try await StatsHarness(currency: euro)
        let sale = booking(1, in: "COP")
        try await stats.count([SampleMessage(sale)])
        _ = try await stats.redis.command("HDEL", "stats:control", "currency")
        #expect(try await stats.report().currency == "COP")
        _ = try await stats.checkpoint(1, [sale], currency: "COP")
        let report = try await stats.report()
        #expect(report.currency == "COP" && report.totalCollected == sale.totalPrice)
    }

    @Test("keeps other currencies out of the sums, until a checkpoint shows that the database has changed")
    func newDatabase() async throws {
        let stats = try await StatsHarness(currency: euro)
        let sale = booking(3, in: "EUR")
        try await stats.count([SampleMessage(booking(1, in: "COP"))])
        try await stats.count([SampleMessage(sale), SampleMessage(booking(2, in: "COP"))])
        let before = try await stats.report()
        #expect(before.currency == "COP" && before.bookingsConfirmed == 2)

        _ = try await stats.checkpoint(1, [sale], currency: "EUR")
        let emptied = try await stats.report()
        #expect(emptied.currency == "EUR" && emptied.totalCollected == 0 && emptied.rebuilding == true)
        let rebuild = try #require(try await stats.checkpoint(2, [sale], currency: "EUR"))
        try await stats.replay([sale], generation: rebuild.generation)
        let after = try await stats.report()
        #expect(after.currency == "EUR" && after.totalCollected == sale.totalPrice && after.rebuilding == nil)
    }
}
