import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloWebPages

extension Pages {
    /// A chart shows at least this many days, because a single day shows no trend.
    private static let minDays = 14

    /// The chart of a measure over time. A chart by day continues with the forecast, if there is one.
    /// - Parameter daysAhead: how many days to forecast, if the period includes today.
    func chart(
        of measure: Measure, _ selection: PeriodSelection, _ context: RequestContext, daysAhead: Int? = nil
    ) async throws -> HTML {
        guard let unit = selection.unit else { return HTML() }
        let first = min(selection.days.lowerBound, selection.days.upperBound.advanced(by: 1 - Self.minDays))
        let days = first...selection.days.upperBound
        let periods = try await report(days, context, by: unit).periods ?? []
        var forecast: Forecast?
        if unit == .day, selection.includesToday {
            let days = daysAhead ?? max(7, min(28, selection.length / 2))
            forecast = try await forecastCache.forecast(ForecastQuery(days: days, destination: context.destination))
        }
        let bars = bars(of: measure, periods, forecast, unit, context.formatter)
        let name = measure.name(in: context.language)
        let title = "\(name) \(Self.phrase(unit)(in: context.language))"
        let hasForecast = bars.contains { $0.forecast != nil }
        let currency = context.currency == .cop ? "pesos" : context.currency.code
        return tag("figure") {
            tag("figcaption") {
                tag("h2") { title + (measure.isAmount ? context.localized(", in ", ", en ") + currency : "") }
                if hasForecast { legend(context) }
            }
            BarChart(
                bars: bars, summary: "\(title): \(context.formatter.range(days))",
                minStep: measure.isAmount && !context.currency.hasNegligibleCents ? 100 : 1,
                axis: { context.formatter.short(measure.isAmount ? $0 / 100 : $0) }
            ).html
        }
    }

    private func bars(
        of measure: Measure, _ periods: [Report], _ forecast: Forecast?, _ unit: ReportUnit,
        _ formatter: LocalizedFormatter
    ) -> [BarChart.Bar] {
        var expected: [Day: Forecast.DayRange] = [:]
        let factor = forecast.flatMap(measure.perBooking)
        // Without any history there is no forecast to show.
        if factor != nil, let forecast, forecast.historyDays > 0 {
            for day in forecast.daily { expected[day.day] = day }
        }
        func bar(_ day: Day, _ value: Int?) -> BarChart.Bar {
            var title = unit == .month ? formatter.month(day) : formatter.long(day)
            if unit == .week {
                title =
                    formatter.language == .spanish
                    ? "semana del \(formatter.short(day))" : "week of \(formatter.short(day))"
            }
            if let value { title += ": \(measure.text(value, formatter))" }
            var range: (low: Double, expected: Double, high: Double)?
            if let factor, let day = expected[day] {
                let low = Double(day.low) * factor
                let high = Double(day.high) * factor
                range = (low, day.expected * factor, high)
                title += formatter.language == .spanish ? "; se esperan de " : "; expected "
                title += [low, high].map { measure.text(Int($0.rounded()), formatter) }.joined(
                    separator: formatter.language == .spanish ? " a " : " to ")
            }
            return BarChart.Bar(
                label: unit == .month ? "\(formatter.month(day).prefix(3)) \(day.year % 100)" : formatter.short(day),
                title: title,
                value: value.map(Double.init), forecast: range)
        }
        let past = periods.compactMap { period in period.from.map { bar($0, measure.value(in: period)) } }
        let last = periods.last?.to
        return past + expected.keys.sorted().filter { day in last.map { day > $0 } ?? true }.map { bar($0, nil) }
    }

    static func phrase(_ unit: ReportUnit) -> LocalizedText {
        switch unit {
        case .day: LocalizedText("by day", "por día")
        case .week: LocalizedText("by week", "por semana")
        case .month: LocalizedText("by month", "por mes")
        }
    }

    private func legend(_ context: RequestContext) -> HTML {
        tag("p", ["class": "legend"]) {
            tag("span", ["class": "of-bar"]) { context.localized("so far", "hasta ahora") }
            tag("span", ["class": "of-band"]) {
                context.localized("expected in 8 of 10 cases", "lo esperado en 8 de 10 casos")
            }
        }
    }
}
