import CarameloContract

/// A time zone, which converts between timestamps and local dates and times.
package struct LocalClock: Sendable {
    /// The system's time zone database has no zone of this name.
    package struct UnknownZone: Error, CustomStringConvertible {
        private let name: String

        package init(name: String) { self.name = name }

        package var description: String { "'\(name)' is not a time zone known to this system" }
    }

    /// The environment variable that names the time zone of all programs.
    package static let variable = "REPORT_TIME_ZONE"
    package static let defaultName = "America/Bogota"
    package static let utc = LocalClock(name: "UTC") { _ in 0 }

    /// Whether the default zone can be taken for the local time of an installation that has not named a zone.
    package static func isDefaultLocal(with currency: Currency) -> Bool { currency == .cop }

    package let name: String
    /// False for the default zone in an installation where it is not the local time. The days of reports still begin in
    /// that zone, but no local time is read in it, and no flight is shown in it.
    package var isChosen = true
    private let offsetAtTime: @Sendable (Timestamp) -> Int

    /// A zone with its own rule, such as a fixed offset.
    /// - Parameter offset: returns how many seconds the clocks are ahead of UTC at a time.
    package init(name: String, offset: @escaping @Sendable (Timestamp) -> Int) {
        self.name = name
        offsetAtTime = offset
    }

    /// A zone of the system's database.
    package init(timeZone name: String) throws(UnknownZone) {
        let isPlain = !name.hasPrefix("/") && !name.utf8.contains(0) && !name.split(separator: "/").contains("..")
        if isPlain, let rules = ZoneRules(path: "/usr/share/zoneinfo/" + name) {
            self.init(name: name) {
                rules.offset(atSecond: Int(($0.milliseconds - ($0.milliseconds < 0 ? 999 : 0)) / 1000))
            }
        } else if name == Self.defaultName {
            // The default also works without tzdata, because Colombia has no daylight saving time.
            self.init(name: name) { _ in -5 * 3600 }
        } else {
            throw UnknownZone(name: name)
        }
    }

    /// How many seconds the clocks are ahead of UTC at a time.
    package func offset(at time: Timestamp) -> Int { offsetAtTime(time) }

    /// The local date and time of day at a time.
    package func wallTime(_ time: Timestamp) -> WallTime { WallTime(time, offset: offset(at: time)) }

    /// Returns the times at which the zone's clocks show a local time, in ascending order. There is no such time if the
    /// clocks skip it, and there are two if the clocks are set back over it.
    /// - Parameter localTime: the date and the time of day, encoded as if they were in UTC.
    package func times(showing localTime: Timestamp) -> [Timestamp] {
        let offsets = Set([-86_400, 0, 86_400].map { offset(at: localTime.advanced(bySeconds: $0)) })
        return offsets.filter { offset(at: localTime.advanced(bySeconds: -$0)) == $0 }
            .map { localTime.advanced(bySeconds: -$0) }.sorted()
    }

    /// Returns the time at which a local day begins.
    package func start(of day: Day) -> Timestamp {
        let midnight = Timestamp(milliseconds: Int64(day.daysSince1970) * 86_400_000)
        // The offset may change between midnight in UTC and local midnight, so apply it a second time.
        let guess = midnight.advanced(bySeconds: -offset(at: midnight))
        let start = midnight.advanced(bySeconds: -offset(at: guess))
        // Where the clocks go forward at midnight, as in Chile, the day has no midnight.
        return self.day(of: start) < day ? guess : start
    }

    /// Returns the time range from the beginning of the first day to the end of the last day.
    package func time(of days: ClosedRange<Day>) -> Range<Timestamp> {
        start(of: days.lowerBound)..<max(start(of: days.upperBound.advanced(by: 1)), start(of: days.lowerBound))
    }

    /// The local date at a time.
    package func day(of time: Timestamp) -> Day { Day(of: time, secondsFromGMT: offset(at: time)) }
}
