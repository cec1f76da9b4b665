import CarameloContract
import CarameloLanguages

/// Parses calendar dates, weekdays, months, parts of a year, and years.
extension PeriodReader {
    /// The month numbers by name. Only English abbreviations are recognised, because the Spanish abbreviations `ago`
    /// and `set` are English words.
    private static let months = (1...12).reduce(into: LocalizedFormatter.monthNumbers.merging(["sept": 9]) { $1 }) {
        months, month in
        months[LocalizedFormatter(language: .english).name(ofMonth: month).prefix(3).lowercased()] = month
    }
    private static let weekdays = numbered(
        "lunes monday,martes tuesday,miercoles wednesday,jueves thursday,viernes friday,sabado saturday,domingo sunday")
    private static let ordinals = numbered(
        """
        first primer primero,second segundo,third tercer,fourth cuarto,fifth,sixth,seventh,eighth,ninth,tenth,\
        eleventh,twelfth,thirteenth,fourteenth,fifteenth,sixteenth,seventeenth,eighteenth,nineteenth,twentieth
        """)
    private static let years = 2000...2100

    /// Maps each name to the index of its group. Groups are separated by commas, and their synonyms by spaces.
    private static func numbered(_ lists: String) -> [String: Int] {
        let pairs = lists.split(separator: ",").enumerated().flatMap { number, names in
            String(names).entries.map { ($0, number) }
        }
        return Dictionary(uniqueKeysWithValues: pairs)
    }

    /// A day, a month, a part of a year, or a year.
    mutating func date() -> ClosedRange<Day>? {
        attempt { $0.inDigits() } ?? attempt { $0.weekday() } ?? attempt { $0.partOfYear() }
            ?? attempt { $0.dayAndMonth() } ?? attempt { $0.month() } ?? attempt { $0.wholeYear() }
    }

    /// Reads `2026-11-03`, or `3/11/2026` with the day first. The answer spells out the month, so that the user can
    /// check the order.
    private mutating func inDigits() -> ClosedRange<Day>? {
        guard index < words.count else { return nil }
        let text = words[index].text
        index += 1
        if let day = Day(text) { return Self.years ~= day.year ? day.asRange : nil }
        let parts = text.split(separator: "/").map { Int($0) ?? 0 }
        guard 2...3 ~= parts.count, parts.count == 2 || Self.years ~= parts[2] else { return nil }
        let (day, month) = parts[1] > 12 ? (parts[1], parts[0]) : (parts[0], parts[1])
        return occurrence(in: parts.count == 3 ? parts[2] : nil) { Day(year: $0, month: month, day: day)?.asRange }
    }

    /// Reads a weekday, such as `Friday`, `last Monday` or `el viernes 4 de diciembre`.
    private mutating func weekday() -> ClosedRange<Day>? {
        let before = direction()
        // `los lunes` means every Monday, which is not a single day.
        guard let weekday = Self.weekdays[word], wordBefore != "los" else { return nil }
        index += 1
        skip("the")
        if let date = attempt({ $0.dayAndMonth() }) ?? attempt({ $0.month() }) {
            return date.lowerBound == date.upperBound ? date : nil
        }
        let ahead = (weekday - today.weekday + 7) % 7
        let offset =
            switch before ?? directionAfterNoun() {
            case 1: ahead == 0 ? 7 : ahead
            case -1: ahead - 7
            default: looksAhead || ahead == 0 ? ahead : ahead - 7
            }
        return today.advanced(by: offset).asRange
    }

    /// Reads a quarter or a half year, such as `Q3`, `tercer trimestre de 2025` or `the first half of the year`.
    private mutating func partOfYear() -> ClosedRange<Day>? {
        var number = ["q1", "q2", "q3", "q4", "t1", "t2", "t3", "t4"].firstIndex(of: word).map { $0 % 4 }
        var length = 3
        if number != nil {
            index += 1
        } else {
            guard let ordinal = Self.ordinals[word] else { return nil }
            index += 1
            number = ordinal
            if accept("half", "semestre") { length = 6 } else if !accept("quarter", "trimestre") { return nil }
        }
        guard let number, number * length < 12 else { return nil }
        var year = attempt { $0.year() }
        if year == nil, accept("of the year", "del ano") { year = today.year }
        // `the first half of October` is not a half year.
        var rest = self
        if year == nil, rest.accept("of"), rest.month() != nil { return nil }
        return occurrence(in: year) { Day(year: $0, month: 1, day: 1)?.months(length, from: number * length) }
    }

    /// Reads a date that begins with the day, such as `3 de noviembre` or `the 3rd of November 2025`.
    private mutating func dayAndMonth() -> ClosedRange<Day>? {
        skip("dia")
        guard let day = dayOfMonth() else { return nil }
        skip("de", "of")
        guard let month = Self.months[word] else { return nil }
        index += 1
        let year = attempt { $0.year() }
        return occurrence(in: year) { Day(year: $0, month: month, day: day)?.asRange }
    }

    /// Reads a phrase that begins with a month, such as `November`, `el mes de octubre pasado`, `November 3` or
    /// `November 3 to 9`.
    private mutating func month() -> ClosedRange<Day>? {
        _ = accept("mes de", "month of")
        let before = direction()
        guard let month = Self.months[word] else { return nil }
        // `may` is a verb, too.
        let next = index + 1 < words.count ? words[index + 1].folded : ""
        if word == "may", ["i", "we", "you", "be", "have"].contains(next) { return nil }
        index += 1
        let day = attempt { reader -> Int? in
            reader.skip("the")
            return reader.dayOfMonth()
        }
        let last = attempt { reader -> Int? in
            guard let day, reader.accept("to", "through"), let last = reader.dayOfMonth(), last > day else {
                return nil
            }
            return Self.months[reader.word] == nil && reader.word != "of" ? last : nil
        }
        var year = attempt { $0.year() }
        switch before ?? directionAfterNoun() {
        case -1: year = year ?? today.year - (month < today.month ? 0 : 1)
        case 1: year = year ?? today.year + (month > today.month ? 0 : 1)
        default: break
        }
        return occurrence(in: year) { year in
            guard let day else { return Day(year: year, month: month, day: 1)?.wholeMonth }
            return Day.span(Day(year: year, month: month, day: day), Day(year: year, month: month, day: last ?? day))
        }
    }

    private mutating func wholeYear() -> ClosedRange<Day>? {
        _ = accept("ano", "year")
        guard index < words.count, let year = Int(words[index].text), Self.years ~= year else { return nil }
        index += 1
        return Day(year: year, month: 1, day: 1)?.months(12, from: 0)
    }

    /// Reads a day of the month, such as `3`, `1st`, `primero` or `twenty first`.
    mutating func dayOfMonth() -> Int? {
        guard index < words.count else { return nil }
        let suffix = word.drop(while: \.isNumber)
        let isOrdinal = ["st", "nd", "rd", "th", "ro"].contains(suffix)
        var day = words[index].number ?? Self.ordinals[word].map { $0 + 1 } ?? (isOrdinal ? Int(word.dropLast(2)) : nil)
        index += 1
        if let tens = day, tens == 20 || tens == 30, let ordinal = Self.ordinals[word] {
            day = tens + ordinal + 1
            index += 1
        }
        return day.flatMap { 1...31 ~= $0 ? $0 : nil }
    }

    /// The year after a date: `2025`, `of last year`, `del año pasado`.
    private mutating func year() -> Int? {
        skip("de", "del", "of", "in")
        if let days = attempt({ $0.wholeYear() }) { return days.lowerBound.year }
        let before = direction()
        guard accept("year", "ano"), let offset = before ?? directionAfterNoun() else { return nil }
        return today.year + offset
    }

    /// Returns the days in the given or implied year. Without a year, returns the latest occurrence that has begun or,
    /// if ``looksAhead`` is true, the next occurrence that has not ended.
    private mutating func occurrence(in year: Int?, _ days: (Int) -> ClosedRange<Day>?) -> ClosedRange<Day>? {
        namedYear = year
        if let year = year ?? impliedYear { return days(year) }
        let candidates = (today.year - 1...today.year + 1).compactMap(days)
        let today = today
        return looksAhead ? candidates.first { $0.upperBound >= today } : candidates.last { $0.lowerBound <= today }
    }
}
