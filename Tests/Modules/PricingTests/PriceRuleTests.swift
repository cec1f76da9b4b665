import CarameloContract
import CarameloRandom
import Testing

@testable import CarameloPricing

/// `CARAMELO_TEST_SEED` repeats a run.
@Suite("The rules of a tariff")
struct PriceRuleTests {
    private let seedHint: Comment = "CARAMELO_TEST_SEED=\(SeededGenerator.seed)"

    private func tariff(_ rules: String) throws -> Tariff {
        try TariffSet.read(Array(#"{"rules": [\#(rules)]}"#.utf8)).tariff(revision: 1)
    }

    private func flight(_ id: String = "CM1", from origin: String = "Pasto", inDays days: Int = 30) -> PriceBasis {
        var flight = PricedFlight(destination: "Cali")
        flight.origin = origin
        flight.departsAt = now.advanced(bySeconds: days * 86_400)
        return PriceBasis(
            flightID: id, flight: flight, day: flight.departsAt.map { Day(of: $0) },
            destination: FareAmounts(baseFare: 100_000, tax: 1_000, petTax: 500))
    }

    /// The steps that booking-intake would read at a time.
    private func steps(of offer: Offer, at time: Timestamp) -> [PriceStep] {
        [PriceStep](text: offer.periods[offer.starts.count { $0 <= time }])
    }

    /// The times at which a price can change, and the millisecond before each.
    private func times(until departure: Timestamp?) -> [Timestamp] {
        let limits = (1...205).map { now.advanced(bySeconds: $0 * 21_600) }
        let times = limits.flatMap { [Timestamp(milliseconds: $0.milliseconds - 1), $0] }
        return [now] + times.filter { time in departure.map { time < $0 } ?? true }
    }

    @Test("percentages are added before the fare is rounded, and taxes follow the changed fare")
    func example() throws {
        let tariff = try tariff(
            """
            {"name": "a", "base_fare": 12345000, "tax_percent": 19}, {"name": "b", "percent": 15},
            {"name": "c", "percent": -5, "promotion": 12.5}
            """)
        let offer = PricingTask(tariff: tariff, now: now, flights: [flight()]).offers.offers[0]
        let expected = FareAmounts(baseFare: 13_579_500, tax: 1_000 + 2_580_105, petTax: 500, discount: 1_697_438)
        #expect(steps(of: offer, at: now).map(\.fare) == [expected])
    }

    @Test("a flight's own amount replaces that of a rule", arguments: FlightAmount.all)
    func ownAmount(amount: FlightAmount) throws {
        let tariff = try tariff(#"{"name": "a", "\#(amount.name)": 300}"#)
        for own in [nil, 700] {
            var priced = flight().flight
            priced[keyPath: amount.inPricedFlight] = own
            let basis = PriceBasis(
                flightID: "CM1", flight: priced, day: nil, destination: FareAmounts(baseFare: 1, tax: 1, petTax: 1))
            let offer = PricingTask(tariff: tariff, now: now, flights: [basis]).offers.offers[0]
            let amounts = steps(of: offer, at: now).map { $0[keyPath: amount.inStep] }
            #expect(amounts == [own ?? 300])
        }
    }

    @Test("an offer has the price that the rules give, at each time and load, for a week at least")
    func randomOffers() throws {
        var random = SeededGenerator(seed: SeededGenerator.seed)
        for _ in 0..<150 {
            let (tariff, basis) = (random.tariff(), random.basis())
            let offer = PricingTask(tariff: tariff, now: now, flights: [basis]).offers.offers[0]
            let end = offer.renewAt == nil ? nil : offer.starts.last
            if let end, let renewal = offer.renewAt {
                try #require(end > now.advanced(bySeconds: 7 * 86_400), seedHint)
                try #require(renewal > now && renewal <= end.advanced(bySeconds: -86_400), seedHint)
            }
            for time in times(until: basis.flight.departsAt) where time == now || random.happens(25) {
                let seats = random.one(of: [1, 3, 10, 48, 100]) ?? 1
                let load = random.number(1...seats)
                let offered = steps(of: offer, at: time).step(atLoad: load, of: seats).map { NaivePrice($0.fare) }
                let hasEnded = end.map { time >= $0 } ?? false
                let expected = hasEnded ? nil : NaivePrice(tariff, basis, at: time, load: load, of: seats)
                try #require(offered == expected, "at \(time), seat \(load) of \(seats); \(seedHint)")
            }
        }
    }

    @Test("the rules behind a step alone give the step's price")
    func randomExplanations() throws {
        var random = SeededGenerator(seed: SeededGenerator.seed)
        for _ in 0..<60 {
            let (tariff, basis) = (random.tariff(), random.basis())
            var task = PricingTask(tariff: tariff, now: now, flights: [basis])
            task.includesFuture = true
            for period in task.prices.flights[0].periods.prefix(8) {
                for step in period.steps {
                    let rules = tariff.rules.filter { step.rules?.contains($0.name) == true }
                    let expected = NaivePrice(
                        Tariff(revision: 1, rules: rules, roundTo: tariff.roundTo), basis, at: period.from ?? now,
                        load: (step.loadAbove ?? -1) + 1, of: 100)
                    try #require(NaivePrice(step.fare) == expected, seedHint)
                }
            }
        }
    }

    @Test("the offer of a tariff with hundreds of steps ends early, and is renewed")
    func largeOffer() throws {
        let days = (1...100).map { #"{"name": "d\#($0)", "within_days": \#($0), "percent": 1}"# }
        let loads = (1...20).map { #"{"name": "l\#($0)", "load_above": \#($0), "percent": 1}"# }
        let tariff = try tariff((days + loads).joined(separator: ","))
        let offer = PricingTask(tariff: tariff, now: now, flights: [flight()]).offers.offers[0]
        #expect(offer.starts.last == now.advanced(bySeconds: 8 * 86_400) && offer.periods.last == "")
        #expect(offer.renewAt == now.advanced(bySeconds: 5 * 86_400))
    }

    @Test("the explanation of many rules with long names omits the later periods")
    func largeExplanation() throws {
        let rules = (1...300).map {
            #"{"name": "\#($0)\#(String(repeating: "x", count: 97))", "within_days": \#($0), "percent": 1}"#
        }
        var task = PricingTask(
            tariff: try tariff(rules.joined(separator: ",")), now: now, flights: [flight(inDays: 200)])
        task.includesFuture = true
        #expect(JSON.encode(task.prices).count < PricingTask.maxBodySize && task.prices.flights[0].until != nil)
    }

    @Test("a preview finds changes at future steps, and the rules that are unmatched or overridden")
    func preview() throws {
        let flights = [flight("A"), flight("B", inDays: 40), flight("C", from: "Ipiales"), flight("D", from: "Neiva")]
        let kept = #"{"name": "Neiva", "origin": "Neiva", "base_fare": 70000}"#
        var task = PricingTask(tariff: try tariff(kept), now: now, flights: flights)
        task.proposed = try tariff(
            """
            \(kept), {"name": "late", "origin": "pasto", "within_days": 3, "load_above": 80, "percent": 200},
            {"name": "overridden", "origin": "Ipiales", "pet_tax": 1}, {"name": "pets", "origin": "Ipiales", "pet_tax": 2},
            {"name": "over", "sold_until": "2020-01-01T00:00:00Z", "percent": -10}
            """)
        let preview = task.preview
        #expect(preview.flights == 4 && preview.changed == 3 && preview.unusedRules == ["overridden", "over"])
        let late = now.advanced(bySeconds: 27 * 86_400)
        #expect(preview.largest == [.init(flights[0], from: late, loadAbove: 80, before: 101_000, after: 301_000)])
    }

    @Test(
        "a wrong rule is refused by the name of its field",
        arguments: [
            (#""percent": 10.005"#, "percent"), (#""percent": -90.01"#, "percent"), (#""percent": "10""#, "percent"),
            (#""promotion": 100.01"#, "promotion"), (#""tax": 0, "precent": 10"#, "precent"),
            (#""tax": 0, "load_above": 100"#, "load_above"), (#""tax": 0, "weekdays": []"#, "weekdays"),
            (#""tax": 0, "weekdays": ["friday"]"#, "weekdays"), (#""origin": "Cali""#, "base_fare"),
            (#""tax": 0, "departs_from": "2041-03-15", "departs_to": "2041-03-14""#, "departs_to"),
            (#""tax": 0, "sold_from": "2041-03-15T00:00:00Z", "sold_until": "2041-03-15T00:00:00Z""#, "sold_until"),
            (#""tax": 0, "name": "first""#, "name"),
        ])
    func wrongRules(fields: String, field: String) {
        let body = #"{"rules": [{"name": "first", "percent": 1.1}, {"name": "second", \#(fields)}]}"#
        #expect(RouteTable.routes.tariffSet.route.problems(Array(body.utf8)).map(\.field) == ["rules[1].\(field)"])
    }
}
