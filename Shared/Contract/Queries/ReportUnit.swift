/// The length of the periods into which ``ReportQuery/by`` divides a report.
public enum ReportUnit: String, Codable, Sendable, CaseIterable {
    /// A calendar day.
    case day
    /// A week from Monday to Sunday.
    case week
    /// A calendar month.
    case month

    /// Divides a range of days into periods, and returns at most the first `limit` of them. The first and the last
    /// period of the range are clipped to the range.
    public func periods(of days: ClosedRange<Day>, limit: Int = .max) -> [ClosedRange<Day>] {
        var periods: [ClosedRange<Day>] = []
        var first = days.lowerBound
        while periods.count < limit {
            let last = min(end(of: first), days.upperBound)
            periods.append(first...last)
            if last == days.upperBound { break }
            first = last.advanced(by: 1)
        }
        return periods
    }

    /// Returns the last day of the period that contains `day`.
    private func end(of day: Day) -> Day {
        switch self {
        case .day: day
        case .week: day.advanced(by: 6 - day.weekday)
        case .month: day.lastOfMonth
        }
    }
}

extension Day {
    /// Returns the day that is `days` later, or earlier for a negative number. The result is clamped to the years 0000
    /// to 9999.
    public func advanced(by days: Int) -> Day {
        let days = daysSince1970 + min(max(days, -4_000_000), 4_000_000)
        return Day(of: Timestamp(milliseconds: Int64(days) * 86_400_000))
    }

    /// The day of the week, from 0 for Monday to 6 for Sunday.
    public var weekday: Int { daysSince1970 + 3 - (daysSince1970 + 3).floorDivided(by: 7) * 7 }
}
