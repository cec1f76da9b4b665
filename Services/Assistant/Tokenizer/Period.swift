import CarameloContract

/// The days that a question names. `December` is the last one for sales, and the next one for flights.
struct Period: Sendable, Equatable {
    /// The first day of `until September`.
    static let beginning = Day(of: Timestamp(milliseconds: 946_684_800_000))
    /// The last day of `since September`.
    static let end = Day(of: Timestamp(milliseconds: 32_503_593_600_000))

    /// The days, where the question looks back.
    let past: ClosedRange<Day>
    /// The days, where the question looks ahead.
    let coming: ClosedRange<Day>
    /// The length of `next week` or `the next 14 days`, for a forecast, which begins today.
    let daysAhead: Int?

    /// The period that begins at a word, and how many words it has.
    /// - Parameter isComparison: whether `between October and November` are two periods.
    static func at(_ index: Int, of words: [Word], today: Day, isComparison: Bool) -> (period: Period, length: Int)? {
        var back = PeriodReader(words, at: index, today: today, looksAhead: false, readsRanges: !isComparison)
        var ahead = PeriodReader(words, at: index, today: today, looksAhead: true, readsRanges: !isComparison)
        guard let past = back.period() else { return nil }
        let coming = ahead.period().flatMap { ahead.index == back.index ? $0 : nil }
        return (Period(past: past, coming: coming ?? past, daysAhead: back.daysAhead), back.index - index)
    }

    /// The first day of a period without an end. A date without a year means its nearest occurrence, so that
    /// `after December 30` does not begin a year later on the next day. A weekday always means the coming day.
    func nearestStart(to today: Day) -> Day {
        let (earlier, later) = (past.lowerBound, coming.lowerBound)
        let isDate = earlier.advanced(by: 7) < later
        return isDate && today <= earlier.advanced(by: 182) ? earlier : later
    }

    /// The days up to today; nil if all are still to come.
    func elapsed(by today: Day) -> ClosedRange<Day>? {
        past.lowerBound <= today ? past.lowerBound...min(past.upperBound, today) : nil
    }
}

extension Day {
    /// The days from one to another; nil if one is missing, or they are in the wrong order.
    static func span(_ first: Day?, _ last: Day?) -> ClosedRange<Day>? {
        guard let first, let last, first <= last else { return nil }
        return first...last
    }

    var asRange: ClosedRange<Day> { self...self }
    var wholeWeek: ClosedRange<Day> { advanced(by: -weekday)...advanced(by: 6 - weekday) }
    var wholeMonth: ClosedRange<Day> { advanced(by: 1 - day)...lastOfMonth }

    /// Whole months, the first of them `offset` months after this day's.
    func months(_ count: Int, from offset: Int) -> ClosedRange<Day> {
        func first(_ offset: Int) -> Day {
            let months = year * 12 + month - 1 + offset
            return Day(year: months / 12, month: months % 12 + 1, day: 1) ?? self
        }
        let start = first(offset)
        return start...max(start, first(offset + count - 1).lastOfMonth)
    }
}
