import CarameloContract

/// A timestamp with a UTC offset, for formatting it as the local date and time.
package struct WallTime: Sendable, Equatable, CustomStringConvertible {
    private let time: Timestamp
    private let offset: Int

    /// - Parameter offset: how many seconds the clocks are ahead of UTC.
    package init(_ time: Timestamp, offset: Int) {
        self.time = time
        self.offset = offset
    }

    package var day: Day { Day(of: time, secondsFromGMT: offset) }

    /// The time of day with seconds, such as `14:30:05`.
    package var second: String { String(time.advanced(bySeconds: offset).description.dropFirst(11).prefix(8)) }

    /// The time of day, such as `14:30`.
    package var minute: String { String(second.prefix(5)) }

    /// The time on a 12-hour clock: `2:30` for both 02:30 and 14:30; see ``isBeforeNoon``.
    package var twelveHourMinute: String { "\((hour + 11) % 12 + 1):\(minute.suffix(2))" }

    package var isBeforeNoon: Bool { hour < 12 }

    private var hour: Int { (Int(time.milliseconds) + offset * 1000 - day.daysSince1970 * 86_400_000) / 3_600_000 }

    /// The date and the time, such as `2026-12-30 14:30`.
    package var withoutZone: String { "\(day) \(minute)" }

    /// The offset, such as `UTC`, `UTC−5` or `UTC+5:30`.
    package var zone: String {
        if offset == 0 { return "UTC" }
        let (hours, minutes) = (abs(offset) / 60).quotientAndRemainder(dividingBy: 60)
        let rest = minutes == 0 ? "" : (minutes < 10 ? ":0" : ":") + "\(minutes)"
        return "UTC\(offset < 0 ? "−" : "+")\(hours)\(rest)"
    }

    /// The date, time and offset, such as `2026-12-30 14:30 UTC−5`.
    package var description: String { "\(withoutZone) \(zone)" }

    /// The date, time with seconds, and offset, such as `2026-12-30 14:30:05 UTC−5`.
    package var toTheSecond: String { "\(day) \(second) \(zone)" }
}
