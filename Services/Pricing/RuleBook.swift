import CarameloContract

/// Selects the rules of a tariff that concern a flight, by the conditions on its route and its day.
struct RuleBook {
    let tariff: Tariff
    /// A number for each place that a rule names, by its name without case and accents. Numbers compare faster.
    private let places: [String: Int]
    private let conditions: [Conditions]

    private struct Conditions {
        let origin: Int?
        let destination: Int?
        /// Days since 1970.
        let days: ClosedRange<Int>
        /// One bit for each day of the week, from Monday.
        let weekdays: Int
        let needsFlight: Bool
    }

    init(_ tariff: Tariff) {
        var places: [String: Int] = [:]
        func number(of place: String) -> Int {
            let name = Text.withoutCaseAndAccents(place)
            if places[name] == nil { places[name] = places.count }
            return places[name, default: 0]
        }
        let week = TariffRule.Weekday.allCases
        conditions = tariff.rules.map { rule in
            let ofFlights: [Any?] = [
                rule.origin, rule.departsFrom, rule.departsTo, rule.weekdays, rule.withinDays, rule.loadAbove,
            ]
            let first = rule.departsFrom?.daysSince1970 ?? .min
            return Conditions(
                origin: rule.origin.map(number), destination: rule.destination.map(number),
                days: first...max(first, rule.departsTo?.daysSince1970 ?? .max),
                weekdays: week.indices.reduce(0) { rule.weekdays?.contains(week[$1]) == false ? $0 : $0 | 1 << $1 },
                needsFlight: ofFlights.contains { $0 != nil })
        }
        self.places = places
        self.tariff = tariff
    }

    /// The rules that can match a sale of the flight, at some time and load.
    func rules(for basis: PriceBasis) -> FlightRules {
        let origin = basis.flight.origin.flatMap { places[Text.withoutCaseAndAccents($0)] }
        let destination = places[Text.withoutCaseAndAccents(basis.flight.destination)]
        let isForTests = basis.flight.destination.hasPrefix(Contract.testPrefix)
        let departure = basis.day.map { (day: $0.daysSince1970, weekday: 1 << $0.weekday) }
        let indices = conditions.indices.filter { index in
            let rule = conditions[index]
            guard rule.destination.map({ $0 == destination }) ?? !isForTests else { return false }
            guard let departure else { return !rule.needsFlight }
            return (rule.origin == nil || rule.origin == origin) && rule.days.contains(departure.day)
                && rule.weekdays & departure.weekday != 0
        }
        return FlightRules(indices, of: tariff, for: basis)
    }
}
