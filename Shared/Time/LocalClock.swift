import CarameloContract
import Glibc

/// A time zone, which converts between timestamps and local dates and times.
package struct LocalClock: Sendable {
    /// The system's time zone database has no zone of this name.
    package struct UnknownZone: Error, CustomStringConvertible {
        private let name: String

        package init(name: String) { self.name = name }

        package var description: String { "'\(name)' is not a time zone that this system knows" }
    }

    /// The environment variable that names the time zone of all programs.
    package static let variable = "REPORT_TIME_ZONE"
    package static let defaultName = "America/Bogota"

    /// The name of the configured time zone.
    /// - Parameter environment: returns the value of a variable, or nil if the variable is unset or empty.
    package static func configuredName(in environment: (String) -> String?) -> String {
        environment(variable) ?? defaultName
    }

    package let name: String
    private let offsetAtTime: @Sendable (Timestamp) -> Int

    /// A zone with its own rule, such as a fixed offset.
    /// - Parameter offset: returns how many seconds the clocks are ahead of UTC at a time.
    package init(name: String, offset: @escaping @Sendable (Timestamp) -> Int) {
        self.name = name
        offsetAtTime = offset
    }

    /// A zone of the system's database, read by the C library. FoundationEssentials supports only fixed offsets.
    ///
    /// The C library supports one zone per process, which this sets in `TZ`. Call it before other threads read the
    /// environment.
    package init(timeZone name: String) throws(UnknownZone) {
        let isPlain = !name.isEmpty && !name.hasPrefix("/") && !name.split(separator: "/").contains("..")
        guard isPlain, Self.isZone("/usr/share/zoneinfo/" + name) else {
            guard name == Self.defaultName else { throw UnknownZone(name: name) }
            // The default also works without tzdata, because Colombia has no daylight saving time.
            self.init(name: name) { _ in -5 * 3600 }
            return
        }
        setenv("TZ", ":" + name, 1)
        tzset()
        self.init(name: name) { time in
            var seconds = time_t(time.milliseconds / 1000)
            var local = tm()
            localtime_r(&seconds, &local)
            return local.tm_gmtoff
        }
    }

    /// Whether a file is a time zone. The zone database also contains tables and folders.
    private static func isZone(_ path: String) -> Bool {
        guard let file = fopen(path, "re") else { return false }
        defer { fclose(file) }
        var magic = [UInt8](repeating: 0, count: 4)
        return fread(&magic, 1, 4, file) == 4 && magic == Array("TZif".utf8)
    }

    /// How many seconds the clocks are ahead of UTC at a time.
    package func offset(at time: Timestamp) -> Int { offsetAtTime(time) }

    /// The local date and time of day at a time.
    package func wallTime(_ time: Timestamp) -> WallTime { WallTime(time, offset: offset(at: time)) }

    /// The times at which the clocks show a reading, in order. There are none if the clocks skip the reading, and two
    /// if they go back.
    /// - Parameter reading: the date and the time of day, as if they were in UTC.
    package func times(showing reading: Timestamp) -> [Timestamp] {
        let offsets = Set([-86_400, 0, 86_400].map { offset(at: reading.advanced(bySeconds: $0)) })
        return offsets.filter { offset(at: reading.advanced(bySeconds: -$0)) == $0 }
            .map { reading.advanced(bySeconds: -$0) }.sorted()
    }

    /// When a local day begins.
    package func start(of day: Day) -> Timestamp {
        let midnight = Timestamp(milliseconds: Int64(day.daysSince1970) * 86_400_000)
        // The clocks may change between the two midnights.
        let guess = midnight.advanced(bySeconds: -offset(at: midnight))
        let start = midnight.advanced(bySeconds: -offset(at: guess))
        // Where the clocks go forward at midnight, as in Chile, the day has no midnight.
        return self.day(of: start) < day ? guess : start
    }

    /// The time from the beginning of the first day until the end of the last.
    package func time(of days: ClosedRange<Day>) -> Range<Timestamp> {
        start(of: days.lowerBound)..<max(start(of: days.upperBound.advanced(by: 1)), start(of: days.lowerBound))
    }

    /// The local date at a time.
    package func day(of time: Timestamp) -> Day { Day(of: time, secondsFromGMT: offset(at: time)) }
}
