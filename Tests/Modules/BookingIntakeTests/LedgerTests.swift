import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("The ledger", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct LedgerTests {
    private func pages(_ query: SalesQuery, key: String = "query.sales", in intake: Intake) async throws
        -> [[LedgerEntry]]
    {
        var query = query
        var pages: [[LedgerEntry]] = []
        repeat {
            let page = try await intake.handle(SampleMessage(key, JSON.encode(query))).answer(as: SalesList.self)
            pages.append(page.sales)
            query.after = page.next
        } while query.after != nil
        return pages
    }

    /// Stores bookings with a total of 110 that were sold on 30 November in Bogotá. Every third booking was cancelled
    /// in the same millisecond.
    private func fill(_ intake: Intake, count: Int) async throws {
        try await intake.execute(
            """
            INSERT INTO bookings (request_id, content_hash, accepted_at, settled_at, cancelled_at, status, destination,
                base_fare, discount, tax, pet_tax, total_price, publisher)
            SELECT 'r' || n, 1, at, at, CASE WHEN n % 3 = 0 THEN at END,
                CASE WHEN n % 3 = 0 THEN 'cancelled' ELSE 'confirmed' END, 'Cali', 100, 10, 20, 0, 110,
                CASE WHEN n IN (1, \(count)) THEN 'rare' END
            FROM generate_series(1, \(count)) n,
                LATERAL (SELECT timestamptz '2025-12-01 04:59:59Z' + n % 2 * interval '1 millisecond' AS at) t
            """)
    }

    @Test("an exchange is a refund and a sale, with the flight and without rejected or test bookings")
    func entries() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            try await intake.offer("friday", day: 11, #""base_fare": 40000000, "origin": "Cali""#)
            try await intake.exchange(Family.exchange(["ana-out"], to: "friday"))
            try await intake.book(SampleRequest(flight: "none"))
            var test = SampleRequest()
            test.destination = Contract.testPrefix + "1"
            let fare = DestinationSet(destination: test.destination, baseFare: 5, tax: 0, petTax: 0)
            try await intake.handle(SampleMessage("destination.set", JSON.encode(fare)))
            try await intake.book(test)

            let rows = try await pages(SalesQuery(), in: intake).flatMap(\.self)
            #expect(rows.map(\.totalPrice) == Array(repeating: usualPrice, count: 4) + [-usualPrice, 42_560_000])
            #expect(rows.suffix(2).map(\.tax) == [-usualTax, usualTax])
            #expect(rows.last?.origin == "Cali" && rows.last?.flightID == "friday" && rows.last?.groupID == "g")
            var named = SalesQuery()
            named.destination = test.destination
            #expect(try await pages(named, in: intake).flatMap(\.self).map(\.totalPrice) == [5])

            let revenue = try await intake.ask("query.revenue", "{}", as: RevenueList.self).routes
            #expect(revenue.map(\.origin) == [nil, "Cali"])
            #expect(revenue.map { $0.sold - $0.refunded } == [3 * usualPrice, 42_560_000])
        }
    }

    @Test("the pages of sums have each route or publisher once, and add up to the entries")
    func subtotals() async throws {
        try await Intake.with { intake in
            try await fill(intake, count: 1_500)
            try await intake.execute("UPDATE bookings SET destination = 'Place ' || number % 500")
            for (grouping, count) in [(RevenueQuery.Grouping.route, 500), (.publisher, 2)] {
                var query = RevenueQuery()
                query.by = grouping
                var lines: [LedgerSubtotal] = []
                repeat {
                    let message = SampleMessage("query.revenue", JSON.encode(query))
                    let page = try await intake.handle(message).answer(as: LedgerSubtotals.self)
                    lines += page.lines
                    query.after = page.next
                } while query.after != nil
                func sum(_ value: (LedgerSubtotal) -> Int) -> Int { lines.map(value).reduce(0, +) }
                #expect(lines.count == count && Set(lines.map { [$0.route.destination, $0.publisher] }).count == count)
                #expect([sum(\.route.sales), sum(\.route.refunds), sum(\.route.refunded)] == [1_500, 500, 55_000])
                #expect([sum(\.fare), sum(\.discount), sum(\.tax), sum(\.pets)] == [100_000, 10_000, 20_000, 0])
            }
        }
    }

    @Test("pages have each entry once and in order, also within one millisecond")
    func paging() async throws {
        try await Intake.with { intake in
            try await fill(intake, count: 900)
            let (last, next) = (try #require(Day("2025-11-30")), try #require(Day("2025-12-01")))
            let rows = try await pages(SalesQuery(days: last...last), in: intake).flatMap(\.self)
            let numbers = Array(stride(from: 2, through: 900, by: 2)) + stride(from: 1, through: 900, by: 2)
            let expected = numbers.flatMap { $0 % 3 == 0 ? ["r\($0) sale", "r\($0) refund"] : ["r\($0) sale"] }
            #expect(rows.map { "\($0.requestID) \($0.kind)" } == expected)
            #expect(try await pages(SalesQuery(days: next...next), in: intake) == [[]])
        }
    }

    @Test("a publisher gets its own entries, however many other entries lie between them")
    func publisher() async throws {
        try await Intake.with { intake in
            try await fill(intake, count: 20_003)
            let pages = try await pages(SalesQuery(), key: "query.sales.rare", in: intake)
            #expect(pages.count == 3 && pages.joined().map(\.requestID) == ["r1", "r20003"])
        }
    }
}
