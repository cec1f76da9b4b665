import CarameloContract
import Glibc

/// Local time in one time zone, from the C library. FoundationEssentials supports only fixed offsets.
public struct LocalClock: Sendable {
    /// Sets the time zone of the process. The C library supports one zone at a time, and nothing else uses it.
    /// - Parameters:
    ///   - name: such as `America/Bogota`.
    ///   - setting: the environment variable that names it.
    /// - Throws: ``WrongSetting`` if the database has no such zone.
    public init(timeZone name: String, setting: String) throws(WrongSetting) {
        let isPlain = !name.isEmpty && !name.hasPrefix("/") && !name.split(separator: "/").contains("..")
        guard isPlain, Self.isZone("/usr/share/zoneinfo/" + name) else {
            throw WrongSetting(setting, "'\(name)' is no time zone that this system knows")
        }
        setenv("TZ", ":" + name, 1)
        tzset()
    }

    /// Whether a file is a time zone. The zone database also contains tables and folders.
    private static func isZone(_ path: String) -> Bool {
        guard let file = fopen(path, "r") else { return false }
        defer { fclose(file) }
        var magic = [UInt8](repeating: 0, count: 4)
        return fread(&magic, 1, 4, file) == 4 && magic == Array("TZif".utf8)
    }

    /// How many seconds the clocks are ahead of UTC at a time.
    public func offset(at time: Timestamp) -> Int {
        var seconds = time_t(time.unixSeconds)
        var local = tm()
        localtime_r(&seconds, &local)
        return local.tm_gmtoff
    }

    /// When a local day begins.
    public func start(of day: Day) -> Timestamp {
        let midnight = Timestamp(milliseconds: Int64(day.daysSince1970) * 86_400_000)
        // The clocks may change between the two midnights.
        let guess = midnight.advanced(bySeconds: -offset(at: midnight))
        let start = midnight.advanced(bySeconds: -offset(at: guess))
        // Where the clocks go forward at midnight, as in Chile, the day has no midnight.
        return self.day(of: start) < day ? guess : start
    }

    /// The time from the beginning of the first day until the end of the last.
    public func time(of days: ClosedRange<Day>) -> Range<Timestamp> {
        start(of: days.lowerBound)..<max(start(of: days.upperBound.advanced(by: 1)), start(of: days.lowerBound))
    }

    /// The local date at a time.
    public func day(of time: Timestamp) -> Day { Day(of: time, secondsFromGMT: offset(at: time)) }
}
