import CarameloContract

extension TariffSet {
    /// A tariff with a fare for each destination and each of the next 20 weeks, five steps by load, three steps by
    /// time, and a percentage of tax.
    init(seasonTo destinations: [String]) {
        self.init()
        func add(_ fill: (inout TariffRule) -> Void) {
            var rule = TariffRule(name: "rule \(rules.count + 1)")
            fill(&rule)
            rules.append(rule)
        }
        for destination in destinations {
            for week in 0..<20 {
                let start = Day(of: .now).advanced(by: 7 * week)
                add {
                    $0.destination = destination
                    ($0.departsFrom, $0.departsTo) = (start, start.advanced(by: 6))
                    $0.baseFare = 30_000_000 + 100_000 * week
                }
            }
        }
        for load in [20, 40, 60, 80, 90] { add { ($0.loadAbove, $0.percent) = (load, Percentage(10)) } }
        for days in [21, 7, 3] { add { ($0.withinDays, $0.percent) = (days, Percentage(10)) } }
        add { $0.taxPercent = Percentage(19) }
    }
}
