import CarameloContract

/// The result of parsing a time as people, spreadsheets and databases write it. The default zone is Colombia's, and the
/// default time of day is noon.
enum ImportTime: Equatable {
    case time(Timestamp)
    /// The date is ambiguous, or its year has two digits.
    case date(ImportDate)

    /// Reads an RFC 3339 time, and every date that ``ImportDate`` reads with or without a time of day:
    /// `1/12/2025 2:30 p. m.`; nil for anything else.
    init?(_ text: String, order: ImportDate.Order? = nil) {
        if let time = Timestamp(text.asTime) {
            self = .time(time)
            return
        }
        // The offset may be a separate word, as in `2025-12-01 03:30:00 +0000`.
        if case (var local, let seconds)? = Self.offset(text) {
            // Go writes the zone twice: `+0000 UTC`, `-0500 -05`.
            if let repeated = Self.offset(local), repeated.seconds == seconds { local = repeated.local }
            guard !Self.hasZone(local), case .time(let time) = ImportTime(local, order: order) else { return nil }
            self = .time(Timestamp(milliseconds: time.milliseconds - Int64(seconds - Day.colombianOffset) * 1000))
            return
        }
        guard let date = ImportDate(text, order: order) else { return nil }
        guard case .day(let day) = date else {
            self = .date(date)
            return
        }
        guard let seconds = Self.secondsOfDay(text),
            let time = Timestamp("\(day)T00:00:00-05:00")
        else { return nil }
        self = .time(Timestamp(milliseconds: time.milliseconds + Int64(seconds) * 1000))
    }

    /// Whether a time names its zone.
    static func hasZone(_ text: String) -> Bool { Timestamp(text.asTime) != nil || offset(text) != nil }

    /// Splits a trailing UTC offset off a time. Returns the local time, and the offset in seconds.
    static func offset(_ text: String) -> (local: String, seconds: Int)? {
        guard text.contains(":") else { return nil }
        let words = text.split(separator: " ")
        guard var zone = words.last, words.count > 1 else { return nil }
        if ["UTC", "GMT", "Z"].contains(zone) { return (words.dropLast().joined(separator: " "), 0) }
        for name in ["UTC", "GMT"] where zone.hasPrefix(name) { zone = zone.dropFirst(3) }
        let digits = zone.dropFirst().filter { $0 != ":" }
        guard let sign = zone.first, "+-".contains(sign), (1...4).contains(digits.count), let number = Int(digits)
        else {
            return nil
        }
        let minutes = digits.count <= 2 ? number * 60 : number / 100 * 60 + number % 100
        return (words.dropLast().joined(separator: " "), (sign == "-" ? -60 : 60) * minutes)
    }

    /// The time of day after a date: noon if there is none, nil if it can't be read.
    static func secondsOfDay(_ text: String) -> Int? {
        guard let colon = text.firstIndex(of: ":") else { return 12 * 3600 }
        let clock = (text[..<colon].suffix(2).filter(\.isNumber) + text[colon...]).lowercased()
        let digits = clock.prefix { $0.isNumber || ":.".contains($0) }
        // Fractions of a second don't matter.
        let parts = digits.split(separator: ":").map { Int($0.prefix { $0 != "." }) }
        guard (2...3).contains(parts.count), var hour = parts[0], let minute = parts[1],
            let second = parts.count == 3 ? parts[2] : 0, hour < 24, minute < 60, second < 60
        else { return nil }
        // Only `am` or `pm` may follow the digits.
        let rest = clock.dropFirst(digits.count)
        guard rest.allSatisfy({ $0.isLetter || $0 == "." || $0.isWhitespace }) else { return nil }
        switch rest.filter(\.isLetter) {
        case "": break
        case "am" where (1...12).contains(hour): hour %= 12
        case "pm" where (1...12).contains(hour): hour = hour % 12 + 12
        default: return nil
        }
        return hour * 3600 + minute * 60 + second
    }
}
