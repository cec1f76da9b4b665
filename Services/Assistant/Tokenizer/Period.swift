import CarameloContract

/// A range of days that a question names. A phrase such as `December` has two interpretations: the latest December for
/// sales, and the next December for flights.
struct Period: Sendable, Equatable {
    /// The lower bound of periods without a start, such as `until September`.
    static let beginning = Day(of: Timestamp(milliseconds: 946_684_800_000))
    /// The upper bound of periods without an end, such as `since September`.
    static let end = Day(of: Timestamp(milliseconds: 32_503_593_600_000))

    /// The days if the question is about the past.
    let past: ClosedRange<Day>
    /// The days if the question is about the future.
    let coming: ClosedRange<Day>
    /// The length in days of a phrase such as `next week` or `the next 14 days`. A forecast uses this length, because
    /// forecasts always begin today.
    let daysAhead: Int?

    /// Returns the period that begins at the word `index`, and the number of words in the period.
    /// - Parameter isComparison: whether `between October and November` means two periods instead of one range.
    static func at(_ index: Int, of words: [Word], today: Day, isComparison: Bool) -> (period: Period, length: Int)? {
        var back = PeriodReader(words, at: index, today: today, looksAhead: false, readsRanges: !isComparison)
        var ahead = PeriodReader(words, at: index, today: today, looksAhead: true, readsRanges: !isComparison)
        guard let past = back.period() else { return nil }
        let coming = ahead.period().flatMap { ahead.index == back.index ? $0 : nil }
        return (Period(past: past, coming: coming ?? past, daysAhead: back.daysAhead), back.index - index)
    }

    /// Returns the first day of a period that has no end. A date without a year means its nearest occurrence, so that
    /// `after December 30`, when asked on December 31, does not refer to the next year. A weekday always means the
    /// coming day.
    func nearestStart(to today: Day) -> Day {
        let (earlier, later) = (past.lowerBound, coming.lowerBound)
        let isDate = earlier.advanced(by: 7) < later
        return isDate && today <= earlier.advanced(by: 182) ? earlier : later
    }

    /// Returns the part of the period up to today, or nil if the whole period is in the future.
    func elapsed(by today: Day) -> ClosedRange<Day>? {
        past.lowerBound <= today ? past.lowerBound...min(past.upperBound, today) : nil
    }
}

extension Day {
    /// Returns the range from `first` to `last`, or nil if a bound is nil or the bounds are in the wrong order.
    static func span(_ first: Day?, _ last: Day?) -> ClosedRange<Day>? {
        guard let first, let last, first <= last else { return nil }
        return first...last
    }

    var asRange: ClosedRange<Day> { self...self }
    var wholeWeek: ClosedRange<Day> { advanced(by: -weekday)...advanced(by: 6 - weekday) }
    var wholeMonth: ClosedRange<Day> { advanced(by: 1 - day)...lastOfMonth }

    /// Returns `count` whole months, starting `offset` months after this day's month.
    func months(_ count: Int, from offset: Int) -> ClosedRange<Day> {
        func first(_ offset: Int) -> Day {
            let months = year * 12 + month - 1 + offset
            return Day(year: months / 12, month: months % 12 + 1, day: 1) ?? self
        }
        let start = first(offset)
        return start...max(start, first(offset + count - 1).lastOfMonth)
    }
}
