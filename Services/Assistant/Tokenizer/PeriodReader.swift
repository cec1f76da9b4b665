import CarameloContract

/// A backtracking parser for the period at one position of a question, such as `la semana pasada`, `until November` or
/// `del 1 al 9 de julio`.
///
/// A method that fails may leave ``index`` anywhere. Call it through ``attempt(_:)`` to restore the position.
struct PeriodReader {
    let words: [Word]
    let today: Day
    /// Whether a date without a year is the next such date, rather than the last.
    let looksAhead: Bool
    private let readsRanges: Bool
    var index: Int
    /// See ``Period/daysAhead``.
    var daysAhead: Int?
    /// The year for a date that has no year of its own, such as March in `from March to May 2025`.
    var impliedYear: Int?
    /// The explicit year of the most recently parsed date.
    var namedYear: Int?

    init(_ words: [Word], at index: Int, today: Day, looksAhead: Bool, readsRanges: Bool) {
        self.words = words
        self.index = index
        self.today = today
        self.looksAhead = looksAhead
        self.readsRanges = readsRanges
    }

    /// Reads the period at the current word, and advances past it.
    mutating func period() -> ClosedRange<Day>? {
        if readsRanges, let days = attempt({ $0.range() }) { return days }
        return attempt { $0.openRange() } ?? attempt { $0.listed() }
    }

    /// Reads a single period, which may also be one end of a range.
    private mutating func singlePeriod() -> ClosedRange<Day>? {
        skip("el", "la", "los", "las", "the")
        return attempt { $0.relative() } ?? attempt { $0.date() }
    }

    /// Reads a period that may share its year with the following period, as in `October and November 2025`.
    private mutating func listed() -> ClosedRange<Day>? {
        var rest = self
        guard rest.singlePeriod() != nil else { return nil }
        if rest.namedYear == nil, rest.accept("y", "and", "o", "or", "vs", "con", "with", "to"), rest.date() != nil {
            impliedYear = rest.namedYear
        }
        return singlePeriod()
    }

    /// Reads a range, such as `entre el 3 y el 9 de noviembre`, `from March to May` or `3 to 9 November`.
    private mutating func range() -> ClosedRange<Day>? {
        let isBetween = accept("entre", "between")
        if !isBetween { skip("desde", "since", "from", "del", "de") }
        skip("el", "the")
        var first = self
        // The month may be given only once, after the second day.
        let isBare = attempt { $0.singlePeriod() } == nil
        guard let bare = isBare ? dayOfMonth() : 0 else { return nil }
        guard isBetween ? accept("y", "and") : accept("hasta", "al", "a", "to", "until", "till", "through") else {
            return nil
        }
        namedYear = nil
        guard let last = singlePeriod() else { return nil }
        var start: Day?
        if isBare {
            let end = last.upperBound
            start = last.lowerBound == end ? Day(year: end.year, month: end.month, day: bare) : nil
        } else {
            // The start has no year: take the latest year that keeps it before the end.
            for year in [last.upperBound.year - 1, last.upperBound.year] {
                var reader = first
                reader.impliedYear = year
                if let day = reader.singlePeriod()?.lowerBound, day <= last.upperBound { start = day }
            }
        }
        guard let start, start <= last.upperBound else { return nil }
        daysAhead = nil
        // If no year is given and today is within the range, use the current occurrence. An example is `from 1 to 30
        // November` in mid-November.
        if namedYear == nil, !looksAhead, let later = Self.aYearLater(start...last.upperBound) {
            first.impliedYear = nil
            if later.contains(today), later.upperBound > today, isBare || first.singlePeriod()?.lowerBound != start {
                return later
            }
        }
        return start...last.upperBound
    }

    private static func aYearLater(_ days: ClosedRange<Day>) -> ClosedRange<Day>? {
        let ends = [days.lowerBound, days.upperBound].compactMap {
            Day(year: $0.year + 1, month: $0.month, day: $0.day)
        }
        return ends.count == 2 ? ends[0]...ends[1] : nil
    }

    /// Reads a range with one open end, such as `since July`, `hasta septiembre`, `before Friday` or `from Monday on`.
    private mutating func openRange() -> ClosedRange<Day>? {
        defer { daysAhead = nil }
        if accept("desde", "since", "a partir de", "a partir del", "starting from", "starting") {
            return singlePeriod().flatMap { Day.span($0.lowerBound, Period.end) }
        }
        if accept("hasta", "until", "till", "up to", "up until", "through") {
            return singlePeriod().flatMap { Day.span(Period.beginning, $0.upperBound) }
        }
        if attempt({ $0.relative() }) != nil { return nil }
        if accept("antes de", "antes del", "before", "prior to") {
            return singlePeriod().flatMap { Day.span(Period.beginning, $0.lowerBound.advanced(by: -1)) }
        }
        if accept("despues de", "despues del", "after") {
            return singlePeriod().flatMap { Day.span($0.upperBound.advanced(by: 1), Period.end) }
        }
        guard accept("from", "de", "del"), let days = singlePeriod() else { return nil }
        let isOpen = accept("onwards", "onward", "en adelante") || (index == words.count - 1 && accept("on"))
        return isOpen ? Day.span(days.lowerBound, Period.end) : nil
    }

    // MARK: Words

    /// The current word; empty at the end.
    var word: String { index < words.count ? words[index].folded : "" }

    /// The word before the current one; empty at the start.
    var wordBefore: String { index > 0 ? words[index - 1].folded : "" }

    /// Runs `read`, and keeps its changes to the reader only if it returns a value.
    mutating func attempt<Value>(_ read: (inout PeriodReader) -> Value?) -> Value? {
        var reader = self
        guard let value = read(&reader) else { return nil }
        self = reader
        return value
    }

    /// Advances past the first phrase that matches at the current word. Returns whether any phrase matched.
    mutating func accept(_ phrases: String...) -> Bool {
        let first = word.utf8
        for phrase in phrases where !first.isEmpty && phrase.utf8.starts(with: first) {
            let parts = phrase.entries
            guard words[index...].prefix(parts.count).map(\.folded) == parts else { continue }
            index += parts.count
            return true
        }
        return false
    }

    mutating func skip(_ skipped: String...) {
        while skipped.contains(word) { index += 1 }
    }
}
