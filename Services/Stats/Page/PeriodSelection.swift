import CarameloContract
import CarameloLanguages
import CarameloWebPages

/// The period that a page shows, and the period that it is compared with, as selected by the URL.
struct PeriodSelection {
    enum Span: String, CaseIterable {
        case today, week, month, year

        var name: LocalizedText {
            switch self {
            case .today: LocalizedText("Today", "Hoy")
            case .week: LocalizedText("7 days", "7 días")
            case .month: LocalizedText("30 days", "30 días")
            case .year: LocalizedText("12 months", "12 meses")
            }
        }

        fileprivate var days: Int {
            switch self {
            case .today: 1
            case .week: 7
            case .month: 30
            case .year: 365
            }
        }
    }

    /// The preset that ends today; nil for custom dates.
    let span: Span?
    let days: ClosedRange<Day>
    let today: Day
    /// Whether to compare with the same days a year earlier, instead of the preceding period.
    let comparesWithLastYear: Bool

    /// - Throws: a `CommandReply` for dates that can't be read.
    init(_ query: Form, today: Day) throws(CommandReply) {
        self.today = today
        comparesWithLastYear = query["before"] == "year"
        guard query["from"] != nil || query["to"] != nil else {
            let span = query["time"].flatMap(Span.init) ?? .month
            self.span = span
            days = today.advanced(by: 1 - span.days)...today
            return
        }
        func day(_ name: String) throws(CommandReply) -> Day? {
            guard let text = query[name] else { return nil }
            guard let day = Day(text) else { throw .wrong(name, "must be a date like 2026-11-21") }
            return day
        }
        let from = try day("from")
        let to = try day("to")
        span = nil
        // A single date means that day. Two dates may come in either order.
        let both = (from ?? to ?? today, to ?? from ?? today)
        days = min(both.0, both.1)...max(both.0, both.1)
    }

    var comparisonDays: ClosedRange<Day> {
        if comparesWithLastYear { return days.lowerBound.aYearBefore...days.upperBound.aYearBefore }
        return days.lowerBound.advanced(by: -length)...days.lowerBound.advanced(by: -1)
    }

    var length: Int { days.upperBound.daysSince1970 - days.lowerBound.daysSince1970 + 1 }
    var includesToday: Bool { days.contains(today) }

    /// The unit for charts and tables, chosen so that they stay readable; nil if the period has more than 100 months.
    var unit: ReportUnit? {
        switch length {
        case ...62: .day
        case ...372: .week
        default: ReportUnit.month.periods(of: days, limit: 101).count > 100 ? nil : .month
        }
    }

    /// The URL parameters that select the same period.
    var form: Form {
        let before: Form = comparesWithLastYear ? ["before": "year"] : [:]
        if let span { return ["time": span.rawValue] + before }
        return ["from": days.lowerBound.description, "to": days.upperBound.description] + before
    }
}

extension Day {
    /// The same date a year earlier. 29 February becomes 28 February.
    fileprivate var aYearBefore: Day {
        Day(year: year - 1, month: month, day: day) ?? Day(year: year - 1, month: month, day: 28) ?? self
    }
}
