import CarameloContract

/// The suffix `+1`, with which timetables mark an arrival on the day after the departure. It must not be mistaken for a
/// UTC offset.
struct DayMark {
    /// The text before the mark.
    let time: String
    let days: Int

    /// Reads `06:35 +1`, `06:35+1` and `06:35 (+1)`, but not `06:35 UTC+1` or `06:35 +01`.
    init?(_ text: String) {
        guard let plus = text.lastIndex(of: "+"), case let digits = text[plus...].filter({ !"+ )".contains($0) }),
            digits.count == 1, let days = Int(digits), (1...3).contains(days)
        else { return nil }
        time = String(text[..<plus].filter { $0 != "(" }).cleaned
        self.days = days
        if time.hasSuffix("UTC") || time.hasSuffix("GMT") { return nil }
    }

    /// Removes the mark from an arrival whose date agrees with the mark.
    static func removed(from text: String, departure: Day, order: ImportDate.Order? = nil, century: Int? = nil)
        -> String
    {
        guard let mark = DayMark(text),
            ImportDate(mark.time, order: order, century: century) == .day(departure.advanced(by: mark.days))
        else { return text }
        return mark.time
    }
}
