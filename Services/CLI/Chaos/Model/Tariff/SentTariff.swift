/// A valid `tariff.set` whose rules all name one destination.
package struct SentTariff: Sendable, Hashable {
    /// A rule's other conditions, and its effects. Times are in milliseconds since 1970, and percentages in hundredths.
    package struct Rule: Sendable, Hashable {
        package var origin: String?
        package var sold: Range<Int>?
        package var withinDays: Int?
        package var loadAbove: Int?
        package var baseFare: Int?
        package var tax: Int?
        package var petTax: Int?
        package var percent: Int?
        package var taxPercent: Int?
        package var promotion: Int?

        package init(_ configure: (inout Rule) -> Void) { configure(&self) }

        /// The times at which the rule holds for a flight.
        fileprivate func times(for flight: FlightChange) -> (from: Int, until: Int) {
            let departs = TimeParser.milliseconds(flight.departs) ?? 0
            let isNear = withinDays.map { departs - $0 * 86_400_000 }
            return (max(sold?.lowerBound ?? .min, isNear ?? .min), sold?.upperBound ?? .max)
        }

        fileprivate func matches(_ flight: FlightChange, load: Int, at time: Int) -> Bool {
            if let origin, origin != flight.origin { return false }
            if let loadAbove, 100 * load <= loadAbove * flight.seats { return false }
            let (from, until) = times(for: flight)
            return from <= time && time < until
        }
    }

    package var rules: [Rule]
    package var roundTo: Int

    package init(_ rules: [Rule] = [], roundTo: Int = 100) {
        self.rules = rules
        self.roundTo = roundTo
    }

    /// The prices that a seat has at any time of a period, with pet and promotion.
    /// - Parameters:
    ///   - usual: the destination's fare.
    ///   - load: the taken and held seats, including those of the sale.
    package func prices(on flight: FlightChange, usual: Fare, load: Int, during period: ClosedRange<Int>) -> Set<
        Amounts
    > {
        let steps = rules.map { $0.times(for: flight) }.flatMap { [$0.from, $0.until] }.filter(period.contains)
        return Set(([period.lowerBound] + steps).map { price(on: flight, usual: usual, load: load, at: $0) })
    }

    private func price(on flight: FlightChange, usual: Fare, load: Int, at time: Int) -> Amounts {
        let matching = rules.filter { $0.matches(flight, load: load, at: time) }
        func last(_ effect: KeyPath<Rule, Int?>) -> Int? { matching.compactMap { $0[keyPath: effect] }.last }

        var base = flight.baseFare ?? last(\.baseFare) ?? usual.base
        let percent = min(max(matching.compactMap(\.percent).reduce(0, +), -9_000), 90_000)
        if percent != 0 { base = Self.divide(base * (10_000 + percent), by: 10_000 * roundTo) * roundTo }
        let tax = (last(\.tax) ?? usual.tax) + Self.divide(base * (last(\.taxPercent) ?? 0), by: 10_000)
        let discount = Self.divide(base * (last(\.promotion) ?? 1_000), by: 10_000)
        return Amounts(
            base: base, discount: discount, tax: tax, petTax: flight.petTax ?? last(\.petTax) ?? usual.petTax)
    }

    /// Divides, and rounds half up.
    private static func divide(_ dividend: Int, by divisor: Int) -> Int {
        dividend / divisor + (2 * (dividend % divisor) >= divisor ? 1 : 0)
    }
}
