import CarameloContract
import CarameloRandom

let now = Timestamp(milliseconds: 2_000_000_000_000)

extension SeededGenerator {
    private static let places = ["Quibdó", "QUIBDO", "Nuquí", "nuqui", "Cali", "caramelo-test-1"]

    mutating func tariff() -> Tariff {
        let rules = (0..<number(happens(20) ? 0...80 : 0...10)).map { rule(named: "rule \($0)") }
        return Tariff(revision: 1, rules: rules, roundTo: one(of: [1, 7, 100, 100, 100_000]) ?? 1)
    }

    mutating func basis() -> PriceBasis {
        var flight = PricedFlight(destination: one(of: Self.places) ?? "")
        if happens(85) {
            flight.departsAt = time()
            flight.origin = maybe(80) { $0.one(of: Self.places) ?? "" }
            flight.baseFare = maybe(20) { $0.amount() }
            flight.tax = maybe(20) { $0.amount() }
            flight.petTax = maybe(20) { $0.amount() }
        }
        return PriceBasis(
            flightID: flight.departsAt.map { _ in "CM1" }, flight: flight, day: flight.departsAt.map { Day(of: $0) },
            destination: FareAmounts(baseFare: amount(), tax: amount(), petTax: amount()))
    }

    /// A multiple of six hours from `now`, so that the limits of different rules often coincide.
    mutating func time() -> Timestamp { now.advanced(bySeconds: number(-8...160) * 21_600) }

    private mutating func rule(named name: String) -> TariffRule {
        var rule = TariffRule(name: name)
        rule.origin = maybe(15) { $0.one(of: Self.places) ?? "" }
        rule.destination = maybe(25) { $0.one(of: Self.places) ?? "" }
        let (first, second) = (time(), time())
        rule.departsFrom = maybe(15) { _ in Day(of: min(first, second)) }
        rule.departsTo = maybe(15) { _ in Day(of: max(first, second)) }
        rule.weekdays = maybe(15) { random in [.fri] + TariffRule.Weekday.allCases.filter { _ in random.happens(30) } }
        let start = time()
        rule.soldFrom = maybe(25) { _ in start }
        rule.soldUntil = maybe(25) { start.advanced(bySeconds: $0.number(1...40) * 21_600) }
        rule.withinDays = maybe(25) { $0.number(0...30) }
        rule.loadAbove = maybe(35) { $0.one(of: [0, 10, 25, 33, 50, 51, 80, 99]) ?? 0 }
        rule.baseFare = maybe(25) { $0.amount() }
        rule.tax = maybe(15) { $0.amount() }
        rule.petTax = maybe(15) { $0.amount() }
        rule.percent = maybe(60) { $0.percentage($0.happens(10) ? -9_000...90_000 : -3_000...3_000) }
        rule.taxPercent = maybe(20) { $0.percentage(0...10_000) }
        rule.promotion = maybe(20) { $0.percentage(0...10_000) }
        return rule
    }

    private mutating func amount() -> Int {
        number(0...(one(of: [20, 50_000_000, 50_000_000, 1_000_000_000_000_000]) ?? 0))
    }

    private mutating func percentage(_ limits: ClosedRange<Int>) -> Percentage {
        Percentage(hundredths: happens(30) ? one(of: [0, 500, 5_000]) ?? 0 : number(limits))
    }

    private mutating func maybe<Value>(_ percent: Int, _ make: (inout Self) -> Value) -> Value? {
        happens(percent) ? make(&self) : nil
    }
}
