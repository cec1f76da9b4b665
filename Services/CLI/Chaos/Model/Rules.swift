/// The settings and the contract's constants that the expected results depend on. Settings have their default values.
package struct Rules: Sendable {
    /// `LOYALTY_POINT_AMOUNT`, in minor units.
    package var pointAmount: Int
    /// `CANDY_MAX_AGE`: younger passengers get candies.
    package var candyMaximumAge = 12
    /// `CANDIES_PER_CHILD`
    package var candiesPerChild = 3
    /// `CANDY_COST`, in minor units.
    package var candyCost: Int
    /// Younger passengers count as infants.
    package let infantsBelow = 12
    /// The points for a customer's first confirmed booking. A cancellation doesn't take them back.
    package let firstBookingPoints = 500
    /// `REQUIRE_FLIGHT`: whether a request without `flight_id` is invalid. If nil, it is invalid if its destination has
    /// a flight.
    package let requiresFlight: Bool?

    /// - Parameter currency: `CURRENCY`, which determines the default amounts.
    package init(requiresFlight: Bool? = nil, currency: String = "COP") {
        self.requiresFlight = requiresFlight
        pointAmount = currency == "COP" ? 1_000_000 : 100
        candyCost = currency == "COP" ? 50_000 : 10
    }

    /// The loyalty points that a price earns.
    package func points(for amounts: Amounts) -> Int { amounts.total / pointAmount }
}

// MARK: Settings that no query returns

extension Rules {
    /// Changes ``pointAmount`` to the amount that explains the points of the most bookings. Bookings with other points
    /// then violate the rules.
    package mutating func inferPointAmount(from outcomes: [Outcome]) {
        var bookings: [ClosedRange<Int>: Int] = [:]
        for outcome in outcomes {
            guard let total = outcome.amounts?.total, let points = outcome.points else { continue }
            let earned = points - (outcome.isFirst == true ? firstBookingPoints : 0)
            guard earned >= 0 else { continue }
            // The range of values of `pointAmount` for which this total earns these points.
            let (lowest, highest) = (total / (earned + 1) + 1, earned == 0 ? .max : total / earned)
            if lowest <= highest { bookings[lowest...highest, default: 0] += 1 }
        }
        pointAmount = Self.best(of: bookings.keys.map(\.lowerBound), preferring: pointAmount) { amount in
            bookings.filter { $0.key.contains(amount) }.values.reduce(0, +)
        }
    }

    /// Changes ``candyCost`` to the cost that explains the most events.
    /// - Parameter costs: the `cost` of each `candy.accounted`.
    package mutating func inferCandyCost(from costs: [Int]) {
        let count = candiesPerChild
        candyCost = Self.best(of: costs.map { $0 / count }, preferring: candyCost) { cost in
            costs.count { $0 == cost * count }
        }
    }

    private static func best(of candidates: [Int], preferring usual: Int, by score: (Int) -> Int) -> Int {
        var best = (value: usual, score: score(usual))
        for value in Set(candidates).sorted() where score(value) > best.score { best = (value, score(value)) }
        return best.value
    }
}
