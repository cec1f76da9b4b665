import CarameloContract

/// A zone's rule for all future years, in the form of the POSIX variable `TZ`: `CET-1CEST,M3.5.0,M10.5.0/3`.
struct RecurringRule: Sendable {
    /// The day and the local time at which daylight saving time begins or ends.
    private struct Change {
        enum Date {
            /// `M3.5.0`: Sunday is 0, and week 5 is the last.
            case weekday(Int, week: Int, month: Int)
            /// `J60` counts from 1 and skips 29 February; `59` counts from 0 and does not.
            case ordinal(Int, skipsLeapDay: Bool)
        }

        let date: Date
        /// The local time of the change, in seconds after midnight.
        let seconds: Int
    }

    /// The offset of standard time, in seconds ahead of UTC.
    private let standard: Int
    private var daylight: (offset: Int, start: Change, end: Change)?

    init?(_ text: String) {
        let parts = text.split(separator: ",")
        var zones = parts.first ?? ""
        guard let secondsBehindUTC = Self.seconds(Self.offsetText(&zones)) else { return nil }
        standard = -secondsBehindUTC
        if parts.count == 1, zones.isEmpty { return }
        guard parts.count == 3, let start = Self.change(parts[1]), let end = Self.change(parts[2]) else { return nil }
        daylight = (Self.seconds(Self.offsetText(&zones)).map(-) ?? standard + 3_600, start, end)
    }

    /// Returns how many seconds the clocks are ahead of UTC at a Unix time.
    func offset(atSecond time: Int) -> Int {
        guard let daylight else { return standard }
        let year = Day(of: Timestamp(milliseconds: Int64(time) * 1_000)).year
        // A change near New Year can belong to the previous or the next year.
        var latest = (time: Int.min, offset: standard)
        for year in year - 1...year + 1 {
            let changes = [(daylight.start, standard, daylight.offset), (daylight.end, daylight.offset, standard)]
            for (change, before, after) in changes {
                guard let day = Self.day(change.date, in: year) else { continue }
                let at = day * 86_400 + change.seconds - before
                if at <= time, at >= latest.time { latest = (at, after) }
            }
        }
        return latest.offset
    }

    /// Returns the date of a change as days since 1970; nil for a year outside the range of ``Day``.
    private static func day(_ date: Change.Date, in year: Int) -> Int? {
        switch date {
        case .weekday(let weekday, let week, let month):
            guard let first = Day(year: year, month: month, day: 1) else { return nil }
            // `Day.weekday` counts from Monday.
            let offset = (weekday + 6 - first.weekday) % 7 + (week - 1) * 7
            return first.daysSince1970 + (offset < first.lastOfMonth.day ? offset : offset - 7)
        case .ordinal(let number, let skipsLeapDay):
            let isAfterLeapDay = skipsLeapDay && number >= 60 && Day(year: year, month: 2, day: 29) != nil
            let offset = number - (skipsLeapDay && !isAfterLeapDay ? 1 : 0)
            return Day(year: year, month: 1, day: 1).map { $0.daysSince1970 + offset }
        }
    }

    /// Removes a zone abbreviation, such as `CET` or `<-05>`, and the offset after it from the front of `text`. Returns
    /// the offset.
    private static func offsetText(_ text: inout Substring) -> Substring {
        text = text.first == "<" ? text.drop { $0 != ">" }.dropFirst() : text.drop(while: \.isLetter)
        let offset = text.prefix { !$0.isLetter && $0 != "<" }
        text = text.dropFirst(offset.count)
        return offset
    }

    /// Parses a duration of the form `2`, `-1` or `5:45` into seconds.
    private static func seconds(_ text: Substring) -> Int? {
        let numbers = text.split(separator: ":").map { Int16($0).map { abs(Int($0)) } }
        guard (1...3).contains(numbers.count), !numbers.contains(nil) else { return nil }
        let total = zip(numbers.compactMap(\.self), [3_600, 60, 1]).map(*).reduce(0, +)
        return text.first == "-" ? -total : total
    }

    private static func change(_ text: Substring) -> Change? {
        let parts = text.split(separator: "/")
        guard let date = parts.first, let seconds = parts.count > 1 ? seconds(parts[1]) : 7_200 else { return nil }
        let numbers = date.drop(while: \.isLetter).split(separator: ".").compactMap { UInt16($0).map(Int.init) }
        switch (date.first, numbers.count) {
        case ("M", 3): return Change(date: .weekday(numbers[2], week: numbers[1], month: numbers[0]), seconds: seconds)
        case (let prefix, 1): return Change(date: .ordinal(numbers[0], skipsLeapDay: prefix == "J"), seconds: seconds)
        default: return nil
        }
    }
}
