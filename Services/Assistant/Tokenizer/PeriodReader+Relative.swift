import CarameloContract

/// Parses periods that are relative to today.
extension PeriodReader {
    private enum Unit: CaseIterable {
        case day, week, weekend, month, quarter, half, year

        var names: [String] {
            switch self {
            case .day: ["day", "days", "dia", "dias"]
            case .week: ["week", "weeks", "semana", "semanas"]
            case .weekend: ["weekend", "fin de semana"]
            case .month: ["month", "months", "mes", "meses"]
            case .quarter: ["quarter", "trimestre"]
            case .half: ["half year", "half", "semestre"]
            case .year: ["year", "years", "ano", "anos"]
            }
        }

        /// The unit's length in days, for phrases such as `the last 3 months`.
        var days: Int? { [Unit.day: 1, .week: 7, .month: 30, .year: 365][self] }
    }

    mutating func relative() -> ClosedRange<Day>? {
        attempt { $0.namedDay() } ?? attempt { $0.counted() } ?? attempt { $0.ago() } ?? attempt { $0.adjacentUnit() }
            ?? attempt { $0.currentUnit() }
    }

    private mutating func namedDay() -> ClosedRange<Day>? {
        if accept("day before yesterday", "anteayer", "antier", "antes de ayer") {
            return today.advanced(by: -2).asRange
        }
        if accept("day after tomorrow", "pasado manana") { return today.advanced(by: 2).asRange }
        _ = accept("dia de")
        if accept("yesterday", "ayer") { return today.advanced(by: -1).asRange }
        if accept("today", "hoy") { return today.asRange }
        // `la mañana` is the morning.
        let isMorning = ["la", "esta"].contains(wordBefore)
        return !isMorning && accept("tomorrow", "manana") ? today.advanced(by: 1).asRange : nil
    }

    /// Reads a number of units that end or begin today, such as `los últimos 7 días` or `the next two weeks`.
    private mutating func counted() -> ClosedRange<Day>? {
        let isPast = accept("ultimos", "ultimas", "last", "past", "previous")
        guard isPast || accept("proximos", "proximas", "siguientes", "next", "coming"), let count = count(),
            let length = unit()?.days
        else { return nil }
        if isPast { return today.advanced(by: 1 - count * length)...today }
        daysAhead = count * length
        return today...today.advanced(by: count * length - 1)
    }

    /// Reads a phrase such as `hace 3 días` or `two weeks ago`.
    private mutating func ago() -> ClosedRange<Day>? {
        let isSpanish = accept("hace")
        guard let count = count(), let unit = unit(), isSpanish || accept("ago") else { return nil }
        return whole(unit, -count)
    }

    /// Reads the previous, current or next calendar unit, such as `last month` or `la semana que viene`.
    private mutating func adjacentUnit() -> ClosedRange<Day>? {
        var offset = direction()
        guard let unit = unit(), unit != .day else { return nil }
        if offset == nil { offset = directionAfterNoun() }
        guard let offset else { return nil }
        // `the last week of October` is not last week.
        var rest = self
        if rest.accept("of", "de", "del", "in"), rest.date() != nil || rest.unit() != nil { return nil }
        if offset == 1 { daysAhead = unit.days }
        return whole(unit, offset)
    }

    /// Reads the current calendar unit in a phrase such as `del mes`, `en lo que va del año` or `year to date`.
    private mutating func currentUnit() -> ClosedRange<Day>? {
        if accept("ytd") { return whole(.year, 0) }
        let followsDay = Unit.day.names.contains(wordBefore)
        let hasArticle = accept("lo que va del", "lo que va de la", "lo que va de", "del", "de la", "of the")
        guard let unit = unit(), hasArticle || accept("to date") else { return nil }
        // `day of the week` is a weekday.
        if followsDay, unit == .week { return nil }
        var rest = self
        let continues = rest.directionAfterNoun() != nil || rest.accept("de", "del", "of") || rest.date() != nil
        return continues ? nil : whole(unit, 0)
    }

    /// -1 for `last`, 0 for `this`, 1 for `next`.
    mutating func direction() -> Int? {
        if accept("last", "previous", "past", "ultimo", "ultima", "pasado", "pasada") { return -1 }
        if accept("next", "coming", "this coming", "proximo", "proxima", "siguiente") { return 1 }
        return accept("this", "current", "este", "esta", "presente") ? 0 : nil
    }

    mutating func directionAfterNoun() -> Int? {
        if accept("pasado", "pasada", "anterior") { return -1 }
        if accept("que viene", "entrante", "proximo", "proxima", "siguiente") { return 1 }
        return accept("actual", "en curso") ? 0 : nil
    }

    private mutating func count() -> Int? {
        if accept("a", "un", "una") { return 1 }
        guard index < words.count, let count = words[index].number, 1...1_000 ~= count else { return nil }
        index += 1
        return count
    }

    private mutating func unit() -> Unit? {
        for unit in Unit.allCases {
            for name in unit.names where accept(name) { return unit }
        }
        return nil
    }

    /// Returns the whole calendar unit that is `offset` units after the unit that contains today.
    private func whole(_ unit: Unit, _ offset: Int) -> ClosedRange<Day> {
        func months(_ count: Int) -> ClosedRange<Day> {
            today.months(count, from: offset * count - (today.month - 1) % count)
        }
        let week = today.advanced(by: 7 * offset).wholeWeek
        return switch unit {
        case .day: today.advanced(by: offset).asRange
        case .week: week
        case .weekend: week.upperBound.advanced(by: -1)...week.upperBound
        case .month: months(1)
        case .quarter: months(3)
        case .half: months(6)
        case .year: months(12)
        }
    }
}
