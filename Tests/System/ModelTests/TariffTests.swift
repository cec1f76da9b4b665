import CarameloModel
import Testing

@Suite("Oracle: the tariff")
struct TariffTests {
    private static let fare = Fare(base: 25_000_000, tax: 1_250_000, petTax: 4_000_000)
    /// One day before the sample flight departs.
    private static let lastDay = 4_070_822_400_000

    /// Sells a flight with four seats, step by step. Tariff 1 has a fare of 100, which rises to 150 above half of the
    /// seats, and by another 20 on the last day. Tariff 2 has a fare of 300.
    private struct Run {
        var sales = TariffSales(fare: fare)
        var outcomes: [String: Outcomes] = [:]
        var time = 0
        var revisions = 1...1

        init() {
            let first: [SentTariff.Rule] = [
                .init { ($0.baseFare, $0.tax) = (100, 0) }, .init { ($0.loadAbove, $0.percent) = (50, 5_000) },
                .init { ($0.withinDays, $0.percent) = (1, 2_000) },
            ]
            sales.tariffs += [SentTariff(first, roundTo: 1), SentTariff([.init { ($0.baseFare, $0.tax) = (300, 0) }])]
            sales.replies = [1, 2]
            sales.flights = [.init(Sample.flight(4))]
        }

        mutating func add(_ action: TariffSales.Action, held: Int? = nil, refusal: String? = nil) {
            var step = TariffSales.Step(action, period: time...time + 10, revisions: revisions)
            step.held = held.map { Amounts(base: $0, discount: $0 / 10, tax: 0, petTax: fare.petTax) }
            step.refusal = refusal
            sales.flights[0].steps.append(step)
        }

        /// Books a passenger at each of these fares. A fare of nil stands for a rejection.
        mutating func book(at fares: Int?..., hold: String? = nil) {
            let requests = fares.map { base in
                var request = Sample.request("r\(outcomes.count)", ["flight_id": .text("F")])
                request.fields["hold_id"] = hold.map(Value.text)
                var outcome = Sample.rejected(request, "sale_closed")
                if let base {
                    outcome = Sample.confirmed(request, isFirst: outcomes.isEmpty)
                    outcome.amounts = Amounts(base: base, discount: 0, tax: 0, petTax: 0)
                    outcome.points = outcomes.isEmpty ? 500 : 0
                }
                outcomes[request.id] = Outcomes(decided: outcome)
                return request
            }
            add(.book(requests))
        }
    }

    private func findings(_ perform: (inout Run) -> Void) -> [Difference.Kind] {
        var run = Run()
        perform(&run)
        var phase = Phase(outcomes: run.outcomes)
        phase.tariffSales = run.sales
        var oracle = Oracle()
        return oracle.check(phase).map(\.kind)
    }

    @Test("computes the contract's example from the last matching rules")
    func example() {
        var flight = Sample.flight(4)
        flight.origin = "Cali"
        let tariff = SentTariff([
            .init { ($0.baseFare, $0.taxPercent) = (1, 500) },
            .init { ($0.origin, $0.baseFare) = ("Cali", 12_345_000) },
            .init { ($0.origin, $0.baseFare) = ("Leticia", 2) }, .init { ($0.percent, $0.taxPercent) = (1_500, 1_900) },
            .init { ($0.percent, $0.promotion) = (-500, 1_250) },
        ])
        let expected = Amounts(base: 13_579_500, discount: 1_697_438, tax: 1_250_000 + 2_580_105, petTax: 4_000_000)
        #expect(tariff.prices(on: flight, usual: Self.fare, load: 1, during: 0...0) == [expected])
    }

    @Test("all seats of a party cost what the last of them costs")
    func party() {
        #expect(findings { $0.book(at: 100, 100) } == [])
        #expect(findings { $0.book(at: 150, 150, 150) } == [])
        #expect(findings { $0.book(at: 100, 100, 150) }.contains(.offTariff))
        #expect(findings { $0.book(at: 101) } == [.offTariff])
    }

    @Test("held seats count once in the load until they are released, and keep their price", arguments: 0..<5)
    func holds(wrongStep: Int) {
        func price(_ right: Int, _ step: Int) -> Int { step == wrongStep ? 250 - right : right }
        let found = findings { run in
            run.add(.hold("a", seats: 2), held: 100)
            run.add(.hold("b", seats: 1), held: price(150, 1))
            run.book(at: price(100, 2), hold: "a")
            run.add(.release("a"))
            run.add(.release("b"))
            run.book(at: price(100, 3))
            run.book(at: price(150, 4))
        }
        #expect(found == (wrongStep == 0 ? [] : [.offTariff]))
    }

    @Test(
        "a former price is allowed only until the new tariff is answered",
        arguments: [(1...1, [100]), (1...2, [100, 300]), (2...2, [300])])
    func newTariff(revisions: ClosedRange<Int>, allowed: [Int]) {
        for fare in [100, 300] {
            let found = findings { run in
                run.revisions = revisions
                run.book(at: fare)
            }
            #expect(found == (allowed.contains(fare) ? [] : [.offTariff]))
        }
    }

    @Test(
        "a step by time may go either way only for a sale near that time",
        arguments: [(-2_000, [100]), (0, [100, 120]), (2_000, [120])])
    func time(offset: Int, allowed: [Int]) {
        for fare in [100, 120] {
            let found = findings { run in
                run.time = Self.lastDay + offset
                run.book(at: fare)
            }
            #expect(found == (allowed.contains(fare) ? [] : [.offTariff]))
        }
    }

    @Test("no price is expected once a hold may have expired")
    func expiry() {
        let found = findings { run in
            run.add(.hold("a", seats: 2), held: 100)
            run.time = TariffSales.holdSeconds * 1_000
            run.book(at: 100)
            #expect(run.sales.expectations.map(\.prices?.count) == [1, nil])
        }
        #expect(found == [])
    }

    @Test("only a new destination closes a flight's sale", arguments: ["Cartagena", "Cali"])
    func newDestination(destination: String) throws {
        var oracle = try #require(Oracle.after([([(.schedule(Sample.flight(4, revision: 1)), .done)], [:])]))
        var change = Sample.flight(4, revision: 2)
        change.destination = destination
        let request = Sample.request("r", ["flight_id": .text("F")])
        var phase = Phase(
            [IssuedCommand(.schedule(change)), IssuedCommand(.request(request))],
            outcomes: ["r": Outcomes(decided: Sample.rejected(request, "sale_closed"))])
        phase.tariffSales = TariffSales(fare: Self.fare)
        #expect(oracle.check(phase).map(\.kind) == (destination == "Cali" ? [] : [.unexpected]))
    }

    @Test("a scheduled flight is on sale, and each tariff is stored once")
    func otherErrors() {
        #expect(findings { $0.book(at: nil) } == [.unexpected])
        #expect(findings { $0.add(.hold("a", seats: 1), refusal: "sale_closed") } == [.unexpected])
        #expect(findings { $0.add(.book([Sample.request("r")])) } == [.lost])
        #expect(findings { $0.sales.replies = [2, 3] } == [.duplicated])
        #expect(findings { $0.sales.replies = [1, 1] } == [.lost])
        #expect(findings { $0.sales.replies = [1, nil] } == [.unexpected])
    }
}
