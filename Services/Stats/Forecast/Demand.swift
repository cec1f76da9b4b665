import Glibc

/// Forecasts the bookings of the coming days from the daily counts so far. It uses exponential smoothing
/// (``Smoothing``) and a seasonal factor, and derives the prediction intervals from the errors of backtests.
struct Demand {
    /// The expected value with its prediction intervals: `low` to `high` for 80 %, `widest` for 95 %.
    struct Range: Equatable {
        var expected = 0.0
        var low = 0.0
        var high = 0.0
        var widest = 0.0...0.0

        fileprivate init(_ expected: Double, _ halfWidth: (narrow: Double, wide: Double)) {
            self.expected = expected
            low = max(0, expected - halfWidth.narrow)
            high = expected + halfWidth.narrow
            widest = max(0, expected - halfWidth.wide)...(expected + halfWidth.wide)
        }

        /// Creates a range in which all values are 0.
        init() {}
    }

    /// Days older than this are ignored.
    static let maxHistoryDays = 1_000
    /// The number of past errors needed to estimate the width of an interval.
    private static let minErrors = 80

    /// The daily counts that the forecast is based on.
    let history: [Double]
    private let weights: Smoothing.Weights
    /// The fraction of a deviation that remains after 0, 1, 2 … days.
    private let decayFactors: [Double]
    /// The expected count of each of the coming days.
    let expected: [Double]
    /// The starting points of the backtests: each day of the last year, with the smoothing state before that day.
    private let backtests: [(day: Int, state: Smoothing)]

    /// - Parameters:
    ///   - history: the daily counts, oldest first; NaN for an unknown day.
    ///   - days: how many days to forecast.
    init(history all: [Double], days: Int) {
        let history = Array(all.suffix(Self.maxHistoryDays).drop(while: \.isNaN))
        self.history = history
        guard !history.isEmpty else {
            weights = Smoothing.Weights(level: 0, offsets: 0, decayRate: 0)
            decayFactors = []
            backtests = []
            expected = Array(repeating: 0, count: days)
            return
        }
        let weights = Smoothing.weights(for: history)
        self.weights = weights
        let decayFactors = (0...days + 7).map { pow(weights.decayRate, Double($0)) }
        self.decayFactors = decayFactors
        var state = Smoothing(startOf: history)
        var backtests: [(day: Int, state: Smoothing)] = []
        let firstBacktest = max(Smoothing.warmUpDays, history.count - 365)
        for day in history.indices {
            if day >= firstBacktest { backtests.append((day, state)) }
            state.update(history[day], day: day, (weights.level, weights.offsets))
        }
        self.backtests = backtests
        if Self.hasStopped(history) {
            expected = Array(repeating: 0, count: days)
        } else {
            let last = state
            expected = (1...days).map { ahead in
                let day = history.count + ahead - 1
                let count = last.level + last.offsets[day % 7] + decayFactors[ahead] * last.deviation(weights)
                return max(0, count) * Self.seasonalFactor(history, ahead)
            }
        }
    }

    /// The seasonal factor for a day that is `ahead` days away. It compares the target week with the two weeks before
    /// today, both a year earlier, and has more weight for more distant days.
    private static func seasonalFactor(_ history: [Double], _ ahead: Int) -> Double {
        let count = history.count
        guard count >= 392, let targetWeek = mean(history[(count + ahead - 368)...(count + ahead - 362)]),
            let referenceWeeks = mean(history[(count - 378)...(count - 365)])
        else { return 1 }
        let factor = min(max((targetWeek + 1) / (referenceWeeks + 1), 0.2), 5)
        return pow(factor, Double(ahead) / Double(ahead + 60))
    }

    private static func mean(_ days: ArraySlice<Double>) -> Double? {
        let known = days.filter { !$0.isNaN }
        return known.isEmpty ? nil : known.reduce(0, +) / Double(known.count)
    }

    /// Whether there has been no booking for at least a week, and for more than twice the longest earlier gap.
    private static func hasStopped(_ history: [Double]) -> Bool {
        var longest = 0
        var run = 0
        for count in history where !count.isNaN {
            if count == 0 {
                run += 1
            } else {
                longest = max(longest, run)
                run = 0
            }
        }
        return run >= 7 && run > 2 * longest
    }
}

// MARK: Intervals

extension Demand {
    /// The forecast for each coming day. If a week ahead has too few backtest errors, its interval is extrapolated from
    /// an earlier week.
    var daily: [Range] {
        if history.isEmpty { return expected.map { _ in Range() } }
        let weeks = (expected.count + 6) / 7
        var errors = [[Double]](repeating: [], count: weeks)
        for (today, state) in backtests {
            for day in today..<min(history.count, today + weeks * 7) where !history[day].isNaN {
                errors[(day - today) / 7].append(
                    abs(history[day] - forecast(of: day, on: today, state)))
            }
        }
        var last = 0
        var halfWidth = Self.halfWidths(of: history)
        let weeklyHalfWidths = errors.enumerated().map { week, errors in
            if errors.count >= Self.minErrors {
                last = week
                halfWidth = halfWidths(errors)
            }
            let growth = Double(week + 1).squareRoot() / Double(last + 1).squareRoot()
            return (narrow: halfWidth.narrow * growth, wide: halfWidth.wide * growth)
        }
        return expected.enumerated().map { Range($0.element, weeklyHalfWidths[$0.offset / 7]) }
    }

    /// The forecast for the total of all coming days. Its interval comes from the errors of backtests of such totals.
    var total: Range {
        if history.isEmpty { return Range() }
        let sum = expected.reduce(0, +)
        let days = expected.count
        // The longest span for which there are enough past errors.
        let measured = min(days, backtests.count - Self.minErrors + 1)
        guard measured > 0 else { return Range(sum, Self.halfWidths(of: history, days: days)) }
        let errors = backtestTotals(of: measured).map { abs($0.actual - $0.forecast) }
        let halfWidth = halfWidths(errors)
        let growth = Double(days) / Double(measured)
        return Range(sum, (halfWidth.narrow * growth, halfWidth.wide * growth))
    }

    /// The forecast for `day` as it would have been made on `today`, which must not be later than `day`.
    private func forecast(of day: Int, on today: Int, _ state: Smoothing) -> Double {
        state.level + state.offsets[day % 7] + decayFactors[day - today + 1] * state.deviation(weights)
    }

    /// For each day of the last year, the forecast total and the actual total of the next `days` days. Unknown days are
    /// left out of both totals.
    func backtestTotals(of days: Int) -> [(today: Int, forecast: Double, actual: Double)] {
        backtests.prefix(max(0, backtests.count - days + 1)).map { today, state in
            var sum = (today: today, forecast: 0.0, actual: 0.0)
            for day in today..<today + days where !history[day].isNaN {
                sum.forecast += forecast(of: day, on: today, state)
                sum.actual += history[day]
            }
            return sum
        }
    }

    /// The half-widths of the intervals: the sizes that 80 % and 95 % of the errors did not exceed, widened for a short
    /// history.
    private func halfWidths(_ errors: [Double]) -> (narrow: Double, wide: Double) {
        let sorted = errors.sorted()
        func width(_ percent: Int) -> Double {
            sorted[min(sorted.count, (percent * (sorted.count + 1) + 99) / 100) - 1] * (1 + 7 / Double(history.count))
        }
        return (width(80), width(95))
    }

    /// The half-widths for a history that is too short for backtests. They assume Poisson noise, and a level that may
    /// be wrong by 50 %.
    private static func halfWidths(of history: [Double], days: Int = 1) -> (narrow: Double, wide: Double) {
        let known = history.filter { !$0.isNaN }
        let mean = (known.reduce(0, +) + 1) / Double(known.count) * Double(days)
        let deviation = (mean + mean * mean / 4).squareRoot()
        return (1.28 * deviation, 1.96 * deviation)
    }
}
