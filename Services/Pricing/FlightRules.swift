import CarameloContract

/// The rules that concern one flight. They make its price a step function of the time and the load.
struct FlightRules {
    /// A rule with its conditions on the time of the sale and the load.
    struct Match {
        /// The rule's position in the tariff.
        let index: Int
        let from: Timestamp?
        let until: Timestamp?
        let loadAbove: Int?

        func holds(at time: Timestamp) -> Bool { time >= from ?? time && until.map { time < $0 } ?? true }
    }

    let tariff: Tariff
    let basis: PriceBasis
    /// Ordered by load.
    private let matches: [Match]

    /// - Parameter indices: the rules whose conditions on the route and the day hold.
    init(_ indices: [Int], of tariff: Tariff, for basis: PriceBasis) {
        self.tariff = tariff
        self.basis = basis
        matches = indices.map { index in
            let rule = tariff.rules[index]
            let lastDays = rule.withinDays.flatMap { basis.flight.departsAt?.advanced(bySeconds: -$0 * 86_400) }
            let from = rule.soldFrom.map { max($0, lastDays ?? $0) } ?? lastDays
            return Match(index: index, from: from, until: rule.soldUntil, loadAbove: rule.loadAbove)
        }.sorted { $0.loadAbove ?? -1 < $1.loadAbove ?? -1 }
    }

    /// The bytes that the names of all these rules take.
    var sizeOfNames: Int { matches.reduce(0) { $0 + tariff.rules[$1.index].name.utf8.count } }

    /// The times between `now` and the departure at which a rule begins or ends, in ascending order.
    func changes(after now: Timestamp) -> [Timestamp] {
        var times: Set<Timestamp> = []
        for match in matches {
            if let from = match.from { times.insert(from) }
            if let until = match.until { times.insert(until) }
        }
        return times.filter { time in time > now && basis.flight.departsAt.map { time < $0 } ?? true }.sorted()
    }

    /// The combined effects for each step of the load, at one time.
    func effects(at time: Timestamp) -> [Effects] {
        var steps = [Effects()]
        for match in matches where match.holds(at: time) {
            if match.loadAbove != steps[steps.count - 1].loadAbove {
                steps.append(steps[steps.count - 1])
                steps[steps.count - 1].loadAbove = match.loadAbove
            }
            steps[steps.count - 1].add(rule: match.index, of: tariff, to: basis.flight)
        }
        return steps
    }

    /// The positions of the rules that determine the amounts of any of the steps, which apply at `time`.
    func rules(behind steps: [Effects], at time: Timestamp) -> Set<Int> {
        let load = steps.last?.loadAbove ?? -1
        var rules: Set<Int> = []
        for step in steps { step.insertDecidingRules(into: &rules) }
        for match in matches where match.holds(at: time) && match.loadAbove ?? -1 <= load {
            if tariff.rules[match.index].percent?.hundredths ?? 0 != 0 { rules.insert(match.index) }
        }
        return rules
    }

    /// Inserts the positions of the rules that determine an amount at any step from `now` on.
    func insertUsedRules(into used: inout Set<Int>, from now: Timestamp) {
        var unused = matches.filter { !used.contains($0.index) }
        for time in [now] + changes(after: now) where unused.contains(where: { $0.holds(at: time) }) {
            used.formUnion(rules(behind: effects(at: time), at: time))
            unused.removeAll { used.contains($0.index) }
        }
    }

    /// The steps at one time, without those that equal the step before.
    /// - Parameter namesRules: whether each step lists the rules behind it.
    func steps(at time: Timestamp, namesRules: Bool = false) -> [PriceStep] {
        var steps: [PriceStep] = []
        for effects in effects(at: time) {
            var step = effects.step(of: tariff, for: basis)
            if namesRules { step.rules = rules(behind: [effects], at: time).sorted().map { tariff.rules[$0].name } }
            var previous = steps.last
            previous?.loadAbove = step.loadAbove
            if step != previous { steps.append(step) }
        }
        return steps
    }

    /// The periods from `now` on, each of which differs from the period before.
    /// - Parameter isEnough: whether to omit the periods from a time on, given the number of steps before that time.
    /// - Returns: also the start of the first omitted period.
    func periods(from now: Timestamp, namesRules: Bool = false, until isEnough: (Timestamp, Int) -> Bool)
        -> (periods: [FlightPrices.Period], end: Timestamp?)
    {
        var periods = [FlightPrices.Period(from: nil, steps: steps(at: now, namesRules: namesRules))]
        var count = periods[0].steps.count
        for time in changes(after: now) {
            let steps = steps(at: time, namesRules: namesRules)
            if steps == periods.last?.steps { continue }
            if isEnough(time, count) { return (periods, time) }
            periods.append(FlightPrices.Period(from: time, steps: steps))
            count += steps.count
        }
        return (periods, nil)
    }
}
