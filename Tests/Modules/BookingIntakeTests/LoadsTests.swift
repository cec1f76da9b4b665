import CarameloContract
import CarameloPostgres
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("The ledger by date of travel", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct LoadsTests {
    private let days: ClosedRange<Day>

    init() throws { days = try #require(Day("2100-01-10"))...#require(Day("2100-01-20")) }

    /// The flights of ``days``, as PostgreSQL computes local dates.
    private let flightsOfPeriod: PostgresStatement = """
        (SELECT f.* FROM flights f LEFT JOIN destinations o ON o.destination = f.origin
        WHERE (departs_at AT TIME ZONE coalesce(o.time_zone, 'America/Bogota'))::date BETWEEN '2100-01-10' AND '2100-01-20')
        """

    /// Sells seats on flights at both ends of ``days``, and then moves, exchanges, cancels and rebooks some of them.
    private func sellSeason(_ intake: Intake) async throws {
        let madrid = """
            {"destination": "Madrid", "base_fare": 1, "tax": 0, "pet_tax": 0, "time_zone": "Europe/Madrid"}
            """
        #expect(try await intake.ask("destination.set", madrid) == .done)
        let flights = [
            ("madrid-before", "Madrid", "09T22:59"), ("madrid-first", "Madrid", "09T23:00"),
            ("madrid-after", "Madrid", "20T23:00"), ("cali-before", "Cali", "10T04:59"),
            ("cali-last", "Cali", "21T04:59"), ("cali-after", "Cali", "21T05:00"), ("storm", "Cali", "15T10:00"),
            ("unsold", "Pasto", "15T10:00"), ("withdrawn", "Neiva", "15T10:00"),
        ]
        for (index, (id, origin, time)) in flights.enumerated() {
            let flight = """
                {"flight_id": "\(id)", "origin": "\(origin)", "destination": "San Andrés", "seats": \(10 + index),
                "departs_at": "2100-01-\(time):00Z", "base_fare": \(1_000 * (20 - index)), "tax": 100, "pet_tax": 10}
                """
            #expect(try await intake.ask("flight.schedule", flight) == .done)
        }
        func sell(_ flight: String, hasExtras: Bool = false) async throws -> SampleRequest {
            var request = SampleRequest(flight: flight)
            (request.hasPet, request.hasPromotion) = (hasExtras, hasExtras)
            #expect(try await intake.book(request).status == .confirmed)
            return request
        }
        try await intake.bookFamily()
        for flight in ["madrid-before", "madrid-first", "madrid-after", "cali-last", "storm"] {
            _ = try await sell(flight, hasExtras: true)
        }
        for (from, to) in [("cali-before", "cali-last"), ("cali-last", "cali-after")] {
            let move = try await sell(from).command("booking.change", #""flight_id": "\#(to)""#)
            #expect(try await intake.handle(move).code == "ok")
        }
        #expect(try await intake.handle(sell("madrid-first").command("booking.cancel")).code == "ok")
        #expect(try await intake.book(SampleRequest(flight: "out")).reason == .flightFull)
        let lost = try await sell("storm")
        for flight in ["storm", "withdrawn"] {
            #expect(try await intake.ask("flight.cancel", #"{"flight_id": "\#(flight)"}"#).ok)
        }
        let rebooking = TripExchange(requests: [.init(of: lost.id, with: Family.request("new", on: "cali-last"))])
        for exchange in [
            Family.exchange(["ana-out"], to: "madrid-first"), Family.exchange(["teo-back"], to: "madrid-after"),
            SampleMessage("trip.exchange", JSON.encode(rebooking)),
        ] {
            #expect(try await intake.exchange(exchange).bookings.map(\.status) == [.confirmed])
        }
        // This request stays pending.
        try await intake.handle(SampleRequest(flight: "unsold").message)
    }

    private func lines(_ query: LoadsQuery, _ intake: Intake) async throws -> [LoadList.Line] {
        var query = query
        var lines: [LoadList.Line] = []
        repeat {
            let page = try await intake.handle(SampleMessage("query.loads", JSON.encode(query)))
                .answer(as: LoadList.self)
            lines += page.lines
            query.after = page.next
        } while query.after != nil
        return lines
    }

    private func ledger(_ intake: Intake, key: String = "query.sales") async throws -> [LedgerEntry] {
        var query = SalesQuery()
        (query.departsFrom, query.departsTo) = (days.lowerBound, days.upperBound)
        return try await intake.handle(SampleMessage(key, JSON.encode(query))).answer(as: SalesList.self).sales
    }

    @Test("the loads equal those of a plain query", arguments: [LoadsQuery.Grouping.route, .flight])
    func loads(by grouping: LoadsQuery.Grouping) async throws {
        try await Intake.with { intake in
            try await sellSeason(intake)
            let subject: PostgresStatement = grouping == .flight ? "f.flight_id" : "coalesce(f.origin, '')"
            func sold(_ value: PostgresStatement) -> PostgresStatement {
                "sum((SELECT \(value) FROM bookings b WHERE b.flight_id = f.flight_id AND status = 'confirmed'))"
            }
            let rows = try await intake.database.run(
                """
                SELECT \(subject) AS subject, concat_ws(' ', count(*), sum(seats), \(sold("count(*)")),
                    \(sold("coalesce(sum(b.base_fare - b.discount), 0)")), \(sold("coalesce(sum(b.tax), 0)")),
                    \(sold("coalesce(sum(b.pet_tax), 0)")), \(sold("coalesce(sum(b.total_price), 0)"))) AS figures
                FROM \(flightsOfPeriod) f WHERE cancelled_at IS NULL GROUP BY 1
                """)
            var expected = try Dictionary(
                uniqueKeysWithValues: rows.map { try ($0.string("subject"), $0.string("figures")) })
            // The sales and refunds of a cancelled flight are in the ledger, so that flight has a line without seats.
            if grouping == .flight { expected["storm"] = "0 0 0 0 0 0 0" }

            var found: [String: String] = [:]
            for line in try await lines(LoadsQuery(by: grouping, departing: days), intake) {
                let (load, sums) = (try #require(line.load), line.sums)
                let total = sums.route.sold - sums.route.refunded
                let figures = [load.flights, load.seats, load.sold, load.fares, sums.tax, sums.pets, total]
                found[line.flightID ?? sums.route.origin ?? ""] = figures.map { "\($0)" }.joined(separator: " ")
            }
            #expect(found == expected)
            let flights = ["back", "cali-last", "madrid-first", "out", "storm", "unsold"]
            #expect(found.keys.sorted() == (grouping == .flight ? flights : ["", "Cali", "Madrid", "Pasto"]))
        }
    }

    @Test("the entries equal those of a plain query, and add up to the sums of every grouping")
    func entries() async throws {
        try await Intake.with { intake in
            try await sellSeason(intake)
            let expected = try await intake.database.run(
                """
                SELECT request_id || ' ' || kind AS entry FROM bookings b JOIN \(flightsOfPeriod) f USING (flight_id)
                JOIN (VALUES ('sale', 'confirmed'), ('sale', 'cancelled'), ('refund', 'cancelled')) k (kind, status)
                    USING (status)
                """)
            let entries = try await ledger(intake)
            let found = entries.map { "\($0.requestID) \($0.kind)" }
            #expect(try found.sorted() == expected.map { try $0.string("entry") }.sorted() && found.count == 17)
            #expect(try await ledger(intake, key: "query.sales.other") == [])

            for grouping in LoadsQuery.Grouping.allCases {
                let sums = try await lines(LoadsQuery(by: grouping, departing: days), intake).map(\.sums.route)
                func sum(_ value: (RouteRevenue) -> Int) -> Int { sums.map(value).reduce(0, +) }
                #expect(sum { $0.sales + $0.refunds } == entries.count && sum { $0.exchanges ?? 0 } == 2)
                #expect(sum { $0.sold - $0.refunded } == entries.map(\.totalPrice).reduce(0, +))
            }
        }
    }

    @Test("a publisher's share, or that of a period of sale, has no loads")
    func shares() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            try await intake.exchange(Family.exchange(["ana-out"], to: "back"))
            try await intake.execute(
                "UPDATE bookings SET settled_at = '2025-12-01 04:59Z', publisher = 'early' WHERE request_id = 'ana-out'"
            )
            var (early, november) = (LoadsQuery(by: .flight, departing: days), LoadsQuery(by: .flight, departing: days))
            early.publisher = "early"
            (november.from, november.to) = (Day("2025-11-01"), Day("2025-11-30"))
            for (query, refunds) in [(early, 1), (november, 0)] {
                let lines = try await lines(query, intake)
                #expect(lines.map(\.flightID) == ["out"] && lines.allSatisfy { $0.load == nil })
                #expect(lines.map { [$0.sums.route.sales, $0.sums.route.refunds] } == [[1, refunds]])
            }
        }
    }

    @Test("the pages have each flight or route once, and no destination for tests")
    func paging() async throws {
        try await Intake.with { intake in
            try await intake.execute(
                """
                INSERT INTO flights (flight_id, origin, destination, departs_at, seats)
                SELECT 'F' || n, 'Place ' || n % 350, CASE WHEN n = 0 THEN '\(Contract.testPrefix)1' ELSE 'Cali' END,
                    '2100-01-15 10:00Z', 3
                FROM generate_series(0, 700) n
                """)
            for (grouping, count) in [(LoadsQuery.Grouping.flight, 700), (.route, 350)] {
                let lines = try await lines(LoadsQuery(by: grouping, departing: days), intake)
                #expect(lines.count == count && Set(lines.map { $0.flightID ?? $0.sums.route.origin }).count == count)
                #expect(lines.compactMap(\.load?.seats).reduce(0, +) == 2_100)
            }
        }
    }

    @Test("a flight's bookings are looked up in their index", arguments: LoadsQuery.Grouping.allCases)
    func plan(by grouping: LoadsQuery.Grouping) async throws {
        try await Intake.with { intake in
            let loads = Loads(query: LoadsQuery(by: grouping, departing: days), travel: nil, salePeriod: nil)
            let plan = try await intake.database.run("EXPLAIN \(loads.statement)").map { try $0.string(0) }
            #expect(plan.contains { $0.contains("Index Cond: (flight_id = ") }, "\(plan)")
        }
    }

    @Test("the figures need no lock that a sale holds")
    func locks() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            try await intake.holding("SELECT FROM flights, bookings FOR UPDATE") {
                let lines = try await lines(LoadsQuery(by: .route, departing: days), intake)
                #expect(lines.map(\.load?.sold) == [4])
            }
        }
    }
}
