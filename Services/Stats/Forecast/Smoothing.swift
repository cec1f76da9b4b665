/// Exponential smoothing of daily counts. The state is a level, an offset for each weekday, and the last day's
/// deviation, whose effect decays over time.
///
/// A weekday is the day's index modulo 7, so no calendar is needed. A day whose count is unknown is NaN.
struct Smoothing {
    /// The smoothing factors of the level and the offsets, and the fraction of the deviation that remains after a day.
    struct Weights: Equatable {
        let level: Double
        let offsets: Double
        let decayRate: Double
    }

    /// The three candidates for `decayRate`; the fourth lane is unused. The level and the offsets do not depend on the
    /// rate, so all candidates are evaluated in one pass.
    private static let decayRates = SIMD4<Double>(0, 0.5, 0.8, 0)
    /// The candidates for `level` and `offsets`. (0, 0) is left out: with few bookings it would forecast 0 for ever.
    private static let candidates: [(level: Double, offsets: Double)] = [
        (0.03, 0.05), (0.03, 0.2), (0.1, 0.05), (0.1, 0.2), (0.3, 0.05), (0.3, 0.2), (0, 0.05), (0, 0.2), (0, 1),
    ]
    /// The forecast horizons, in days, at which the weights are scored.
    private static let horizons = [0, 2, 6, 13, 27]
    /// The first days only initialise the state, and their forecasts are not scored.
    static let warmUpDays = 14

    private(set) var level: Double
    private(set) var offsets = SIMD8<Double>.zero
    /// The deviation of the last day, for each of ``decayRates``.
    private var deviation = SIMD4<Double>.zero

    /// Creates the initial state for a history, whose first day must be known.
    init(startOf history: [Double]) {
        func known(_ days: Int) -> [(offset: Int, element: Double)] {
            history.prefix(days).enumerated().filter { !$0.element.isNaN }
        }
        let first = known(28)
        let mean = first.reduce(0) { $0 + $1.element } / Double(first.count)
        var offsets = SIMD8<Double>.zero
        if history.count >= Self.warmUpDays {
            for weekday in 0..<7 {
                let days = first.filter { $0.offset % 7 == weekday }
                offsets[weekday] = days.reduce(0) { $0 + $1.element - mean } / Double(days.count + 1)
            }
        }
        let start = known(14)
        level = start.reduce(0) { $0 + $1.element - offsets[$1.offset % 7] } / Double(start.count)
        self.offsets = offsets
    }

    /// Advances the state by one day with that day's count.
    mutating func update(_ count: Double, day: Int, _ weights: (level: Double, offsets: Double)) {
        if count.isNaN {
            deviation *= Self.decayRates
            return
        }
        let weekday = day % 7
        let error = count - level - offsets[weekday]
        level += weights.level * error
        offsets[weekday] += weights.offsets * error
        deviation = SIMD4(repeating: count - level - offsets[weekday])
    }

    /// The last day's deviation, for the decay rate in `weights`.
    func deviation(_ weights: Weights) -> Double {
        deviation[(0..<3).first { Self.decayRates[$0] == weights.decayRate } ?? 0]
    }

    /// The candidate weights with the smallest total absolute error over the history.
    static func weights(for history: [Double]) -> Weights {
        let start = Smoothing(startOf: history)
        let decayFactors = horizons.map { horizon in
            (0...horizon).reduce(SIMD4<Double>(repeating: 1)) { power, _ in power * decayRates }
        }
        let errors = candidates.map { weights in
            var smoothing = start
            var sum = SIMD4<Double>.zero
            for day in history.indices {
                if day >= warmUpDays {
                    for (horizon, decayFactor) in zip(horizons, decayFactors) where day + horizon < history.count {
                        let count = history[day + horizon]
                        if count.isNaN { continue }
                        let error =
                            SIMD4(repeating: count - smoothing.level - smoothing.offsets[(day + horizon) % 7])
                            - decayFactor * smoothing.deviation
                        sum += error.replacing(with: -error, where: error .< 0)
                    }
                }
                smoothing.update(history[day], day: day, weights)
            }
            return sum
        }
        var best = (
            weights: Weights(level: candidates[0].level, offsets: candidates[0].offsets, decayRate: 0),
            error: Double.infinity
        )
        for index in 0..<3 {
            for (candidate, error) in zip(candidates, errors) where error[index] < best.error {
                best = (
                    Weights(level: candidate.level, offsets: candidate.offsets, decayRate: decayRates[index]),
                    error[index]
                )
            }
        }
        return best.weights
    }
}
