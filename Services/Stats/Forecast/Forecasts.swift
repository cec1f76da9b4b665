import CarameloContract
import CarameloRuntime
import CarameloTime

/// Computes the replies to `query.forecast` and `query.advice` from the daily counts of bookings.
struct Forecasts: Sendable {
    let projection: Projection
    let clock: LocalClock
    /// Whether the statistics lack recent bookings.
    var isLagging: @Sendable () async throws -> Bool = { false }

    /// Forecasts the bookings from today on.
    /// - Parameters:
    ///   - listsDestinations: whether to add a forecast for each destination.
    ///   - pageSize: the page size for the list of destinations.
    func forecast(
        _ query: ForecastQuery, listsDestinations: Bool = true, pageSize: Int = Page.size
    ) async throws -> Forecast {
        let today = clock.day(of: .now)
        let isLagging = try await isLagging()
        var counts = try await projection.dailyCounts(of: query.destination, before: today)
        // Only the total of all destinations shows whether sales had paused.
        let all = query.destination == nil ? counts : try await projection.dailyCounts(of: nil, before: today)
        counts.markUnknown(all.pauses)
        let history = counts.sum
        let demand = Demand(history: history, days: query.days)
        let bookings = demand.total
        let listed = listsDestinations ? counts.histories : []
        let lines = await mapYielding(listed) { destination, history in
            let before = Int(history.suffix(query.days).reduce(0) { $1.isNaN ? $0 : $0 + $1 })
            return Forecast.Line(
                destination: destination, .init(Demand(history: history, days: query.days).total), before: before)
        }.sorted { ($1.expected, $0.destination) < ($0.expected, $1.destination) }
        let (page, next) = Self.page(lines, after: query.after, size: pageSize)
        return Forecast(
            from: today, days: query.days, historyDays: demand.history.count, bookings: .init(bookings),
            collected: .init(bookings, times: counts.perBooking(\.collected)),
            candies: .init(bookings, times: counts.perBooking(\.candies)),
            daily: demand.daily.enumerated().map { .init(day: today.advanced(by: $0.offset), .init($0.element)) },
            destinations: page, next: next, rebuilding: counts.isRebuilding || isLagging ? true : nil)
    }

    /// The reply to `query.advice`: how many candies to buy, and which fares to change.
    func advice(_ query: AdviceQuery) async throws -> Advice {
        let (candies, fares, isRebuilding) = try await advice()
        let (page, next) = Self.page(fares.map(Advice.Fare.init), after: query.after, size: Page.size)
        return Advice(candies: candies, fares: page, next: next, rebuilding: isRebuilding ? true : nil)
    }

    /// The candies to buy, and the fare advice for each destination, ordered by name.
    func advice() async throws -> (
        candies: Advice.Candies, fares: [(destination: String, advice: FareAdvice)], isRebuilding: Bool
    ) {
        let days = FareAdvice.days
        let isLagging = try await isLagging()
        var counts = try await projection.dailyCounts(of: nil, before: clock.day(of: .now))
        counts.markUnknown(counts.pauses)
        let bookings = Demand(history: counts.sum, days: days).total
        let buy = (bookings.high * counts.perBooking(\.candies)).rounded(.up)
        let candyCost = counts.recent.candies > 0 ? counts.recent.candyCost / counts.recent.candies : 0
        let candies = Advice.Candies(days: days, buy: Int(buy), cost: Int((buy * candyCost).rounded()))
        let fares = await mapYielding(counts.histories) {
            (destination: $0, advice: FareAdvice(Demand(history: $1, days: days)))
        }
        return (candies, fares, counts.isRebuilding || isLagging)
    }

    /// Maps the destinations with `body`, and regularly yields to other tasks.
    private func mapYielding<Result>(
        _ histories: [(destination: String, counts: [Double])], _ body: (String, [Double]) -> Result
    ) async -> [Result] {
        var results: [Result] = []
        for (destination, history) in histories {
            results.append(body(destination, history))
            if results.count.isMultiple(of: 8) { await Task.yield() }
        }
        return results
    }

    /// The page of lines after the cursor, and the cursor of the next page.
    static func page<Line: Encodable>(
        _ lines: [Line], after: String?, size limit: Int
    ) -> (page: [Line], next: String?) {
        let start = after.flatMap { Int($0) } ?? 0
        let rest = lines.dropFirst(start)
        let count = Page.count(of: rest, size: limit)
        return (Array(rest.prefix(count)), count < rest.count ? "\(start + count)" : nil)
    }
}

extension DailyCounts {
    /// The average per booking, over the last 28 days with bookings.
    fileprivate func perBooking(_ sum: KeyPath<Recent, Double>) -> Double {
        recent.bookings > 0 ? recent[keyPath: sum] / recent.bookings : 0
    }
}

extension Forecast.Range {
    /// - Parameter factor: the amount per booking.
    fileprivate init(_ range: Demand.Range, times factor: Double = 1) {
        self.init(expected: range.expected * factor, low: range.low * factor, high: range.high * factor)
    }
}
