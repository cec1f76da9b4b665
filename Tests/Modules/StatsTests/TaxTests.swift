import CarameloContract
import CarameloRedis
import CarameloSupport
import CarameloWorkbook
import Testing

@testable import CarameloStats

@Suite("The taxes of a period", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct TaxTests {
    /// Two sales of a publisher in September, each with a tax of 30 and a pet fee of 4.
    private let sales = (1...2).map { number in
        var sale = BookingOutcome.sample(number)
        sale.publisher = "shop"
        return sale
    }
    /// The cancellation of the second sale, in October.
    private var refund: BookingOutcome { sales[1].cancelled(at: sales[1].occurredAt.advanced(bySeconds: 20 * 86_400)) }
    private let months = ReportQuery(from: Day("2026-09-01"), to: Day("2026-10-31"), by: .month)

    /// Leaves the statistics as release 2.0 counts them.
    private func removeTaxes(from stats: StatsHarness) async throws {
        let script = """
            for _, key in ipairs(redis.call('KEYS', 'stats:*')) do
                if key:find(':seen:taxed_') then
                    redis.call('DEL', key)
                elseif redis.call('TYPE', key).ok == 'hash' then
                    redis.call('HDEL', key, 'taxed_sales', 'sold_tax', 'sold_pet_tax', 'taxed_refunds', 'refunded_tax',
                        'refunded_pet_tax')
                end
            end
            return 0
            """
        _ = try await stats.redis.evaluate(RedisScript(script))
    }

    @Test("stay in the month of the sale, and are deducted in the month of the refund")
    func closedMonth() async throws {
        let stats = try await StatsHarness()
        try await stats.count(sales.map(SampleMessage.init))
        try await stats.count([SampleMessage(refund)])
        var own = months
        own.publisher = "shop"
        own.destination = "Cali"
        for query in [months, own] {
            let report = try await stats.report(query)
            let periods = try #require(report.periods)
            #expect(report.netTax == 30 && report.netPetTax == 4)
            #expect(periods.map(\.netTax) == [60, -30] && periods.map(\.netPetTax) == [8, -4])
            #expect(periods.map(\.taxCollected) == [34, 0])
        }
        let sheet = try await stats.report(months).spreadsheet(title: "")
        #expect(sheet.headings.suffix(2) == ["Taxes in revenue (COP)", "Pet fees in revenue (COP)"])
        #expect(sheet.rows.map { Array($0.suffix(2)) } == [[.amount(60), .amount(8)], [.amount(-30), .amount(-4)]])
    }

    @Test("are unknown for the events that 2.0 has counted, until one replay adds them and changes nothing else")
    func upgrade() async throws {
        let stats = try await StatsHarness()
        func checkpoint(_ number: Int, last: Int = 2) async throws -> RebuildRequest? {
            let time = refund.occurredAt.advanced(bySeconds: 10 * number)
            return try await stats.deliver(
                FiguresCheckpoint(checkpoint: number, madeAt: time, lastBooking: last, eventsWaiting: 0, chunks: []))
        }
        #expect(try await checkpoint(1, last: 0) == nil)
        // The first passenger was too old for candies, but is replayed with them, as under a higher age limit.
        try await stats.count(sales.map(SampleMessage.init) + [SampleMessage(sales[1].sampleCandies)])
        try await removeTaxes(from: stats)
        try await stats.count([SampleMessage(refund)])
        let before = try await stats.report(months)
        #expect(before.netTax == nil && before.periods?.map(\.netTax) == [nil, -30])
        #expect(before.spreadsheet(title: "").rows.first?.last == .text(""))

        #expect(try await checkpoint(2) == nil, "2.0 may still be counting")
        let rebuild = try #require(try await checkpoint(3))
        #expect(try await stats.report(months).totalCollected == before.totalCollected)
        try await stats.replay([sales[0], refund], generation: rebuild.generation)
        let after = try await stats.report(months)
        #expect(after.rebuilding == nil && after.periods?.map(\.netTax) == [60, -30] && after.netPetTax == 4)
        #expect(after.revenue == before.revenue && after.destinations == before.destinations)
        #expect(after.candies == before.candies && after.loyaltyPoints == before.loyaltyPoints)
        for number in 4...5 { #expect(try await checkpoint(number) == nil) }
    }
}
