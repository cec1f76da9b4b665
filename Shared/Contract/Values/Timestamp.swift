import FoundationEssentials

/// A point in time with millisecond precision.
///
/// It is encoded in RFC 3339, always in UTC and with three decimals, as in `2026-11-21T10:00:00.123Z`, so that equal
/// times have equal bytes.
///
/// The type has its own parser and formatter, because each booking needs them many times. FoundationEssentials takes
/// 1.0 µs instead of 0.2 µs to parse a time, and reads 30 February as 2 March.
public struct Timestamp: Sendable, Hashable, Comparable, Codable, CustomStringConvertible {
    /// Milliseconds since 1970-01-01T00:00:00Z without leap seconds, in the years 0000 to 9999.
    public let milliseconds: Int64

    /// The earliest time, the beginning of the year 0000.
    public static let earliest = Timestamp(milliseconds: .min)
    /// The latest time, the end of the year 9999.
    public static let latest = Timestamp(milliseconds: .max)

    /// Creates a time from milliseconds since 1970-01-01T00:00:00Z, clamped to the years 0000 to 9999.
    public init(milliseconds: Int64) {
        self.milliseconds = min(max(milliseconds, -62_167_219_200_000), 253_402_300_799_999)
    }

    /// Parses an RFC 3339 `date-time` with any UTC offset. Fails for any other text, for a date that does not exist,
    /// and for a time outside the years 0000 to 9999 in UTC.
    ///
    /// `T` and `Z` may be in lower case. Decimals beyond milliseconds are dropped. A leap second is valid only at
    /// 23:59:60 UTC, and becomes 23:59:59.999.
    public init?(_ text: String) {
        var rest = DateScanner(text)
        guard let year = rest.number(4), rest.take("-"), let month = rest.number(2), rest.take("-"),
            let day = rest.number(2), rest.take("T") || rest.take("t"),
            let hour = rest.number(2), rest.take(":"), let minute = rest.number(2), rest.take(":"),
            let second = rest.number(2), let fraction = rest.milliseconds(), let offset = rest.offset(), rest.isAtEnd,
            let date = Day(year: year, month: month, day: day), hour < 24, minute < 60, second <= 60
        else { return nil }
        let minutes = date.daysSince1970 * 1440 + hour * 60 + minute - offset
        let isLeapSecond = second == 60
        if isLeapSecond, minutes.floorDivided(by: 1440) * 1440 + 1439 != minutes { return nil }
        let exact = Int64(minutes) * 60_000 + (isLeapSecond ? 59_999 : Int64(second * 1000 + fraction))
        self.init(milliseconds: exact)
        guard milliseconds == exact else { return nil }
    }

    /// The current time by the system clock.
    public static var now: Timestamp {
        Timestamp(milliseconds: Int64(Date().timeIntervalSince1970 * 1000))
    }

    /// The whole seconds since 1970-01-01T00:00:00Z, as in AMQP's `timestamp`; 0 for earlier times.
    public var unixSeconds: UInt64 { UInt64(max(0, milliseconds / 1000)) }

    /// Returns the time that is `seconds` later, or earlier for a negative number. The result is clamped to the years
    /// 0000 to 9999.
    public func advanced(bySeconds seconds: Int) -> Timestamp {
        Timestamp(milliseconds: milliseconds + Int64(seconds.clampedToCalendar) * 1000)
    }

    /// The time in RFC 3339, in UTC and with three decimals, such as `2026-11-21T10:00:00.123Z`.
    public var description: String {
        var bytes = ByteBuffer(capacity: 24)
        bytes.append(self)
        return bytes.text
    }

    /// Returns whether `left` is earlier than `right`.
    public static func < (left: Timestamp, right: Timestamp) -> Bool { left.milliseconds < right.milliseconds }

    /// Decodes an RFC 3339 string, and throws for any other value.
    public init(from decoder: any Decoder) throws {
        let text = try decoder.singleValueContainer().decode(String.self)
        guard let time = Timestamp(text) else { throw JSONDecoding.Mismatch(field: "", expected: "a time") }
        self = time
    }

    /// Encodes the time as an RFC 3339 string in UTC.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(description)
    }
}

extension ByteBuffer {
    /// Appends a time in RFC 3339, in UTC and with three decimals.
    mutating func append(_ timestamp: Timestamp) {
        let days = timestamp.milliseconds.floorDivided(by: 86_400_000)
        let time = UInt(timestamp.milliseconds - days * 86_400_000)
        append(Day(daysSince1970: Int(days)))
        append(UInt8(ascii: "T"))
        append(decimal: time / 3_600_000, digits: 2)
        append(UInt8(ascii: ":"))
        append(decimal: time / 60_000 % 60, digits: 2)
        append(UInt8(ascii: ":"))
        append(decimal: time / 1000 % 60, digits: 2)
        append(UInt8(ascii: "."))
        append(decimal: time % 1000, digits: 3)
        append(UInt8(ascii: "Z"))
    }

    /// Appends a date as `yyyy-MM-dd`.
    mutating func append(_ day: Day) {
        append(decimal: UInt(day.year), digits: 4)
        append(UInt8(ascii: "-"))
        append(decimal: UInt(day.month), digits: 2)
        append(UInt8(ascii: "-"))
        append(decimal: UInt(day.day), digits: 2)
    }
}

extension BinaryInteger {
    /// The quotient rounded towards minus infinity, which `/` does not do below zero.
    func floorDivided(by divisor: Self) -> Self {
        let quotient = self / divisor
        return quotient * divisor > self ? quotient - 1 : quotient
    }
}

extension Int {
    /// A number of seconds, clamped to slightly more than 10,000 years, so that adding it to a time cannot overflow.
    var clampedToCalendar: Int { Swift.min(Swift.max(self, -400_000_000_000), 400_000_000_000) }
}

/// A date in the proleptic Gregorian calendar, without a time zone. It is encoded as a string such as `2026-11-21`.
public struct Day: Sendable, Hashable, Comparable, Codable, CustomStringConvertible {
    /// The year, 0 to 9999.
    public let year: Int
    /// The month, from 1 for January to 12 for December.
    public let month: Int
    /// The day of the month, 1 to 31.
    public let day: Int

    /// Creates a date. Fails if the date does not exist, or if the year is outside 0 to 9999.
    public init?(year: Int, month: Int, day: Int) {
        guard 0...9999 ~= year, 1...12 ~= month, 1...Self.length(ofMonth: month, in: year) ~= day else { return nil }
        self.year = year
        self.month = month
        self.day = day
    }

    /// Parses exactly the form `yyyy-MM-dd`. Fails for any other text, and for a date that does not exist.
    public init?(_ text: String) {
        var digits = DateScanner(text)
        guard let year = digits.number(4), digits.take("-"), let month = digits.number(2), digits.take("-"),
            let day = digits.number(2), digits.isAtEnd
        else { return nil }
        self.init(year: year, month: month, day: day)
    }

    /// Creates the date that a time has in a zone that is `secondsFromGMT` ahead of UTC. The result is clamped to the
    /// years 0000 to 9999.
    public init(of time: Timestamp, secondsFromGMT: Int = 0) {
        let local = Timestamp(milliseconds: time.milliseconds + Int64(secondsFromGMT.clampedToCalendar) * 1000)
        self.init(daysSince1970: Int(local.milliseconds.floorDivided(by: 86_400_000)))
    }

    /// The number of days since 1970-01-01; negative for earlier dates.
    public var daysSince1970: Int {
        // This is Howard Hinnant's `days_from_civil`. It starts each year in March, so that the leap day comes last.
        let shifted = month > 2 ? year : year - 1
        let era = shifted.floorDivided(by: 400)
        let yearOfEra = shifted - era * 400
        let dayOfYear = (153 * (month > 2 ? month - 3 : month + 9) + 2) / 5 + day - 1
        return era * 146_097 + yearOfEra * 365 + yearOfEra / 4 - yearOfEra / 100 + dayOfYear - 719_468
    }

    /// Creates the date with this ``daysSince1970``. The date must be in the years 0 to 9999.
    init(daysSince1970 days: Int) {
        let shifted = days + 719_468
        let era = shifted.floorDivided(by: 146_097)
        let dayOfEra = shifted - era * 146_097
        let yearOfEra = (dayOfEra - dayOfEra / 1460 + dayOfEra / 36_524 - dayOfEra / 146_096) / 365
        let dayOfYear = dayOfEra - (365 * yearOfEra + yearOfEra / 4 - yearOfEra / 100)
        let shiftedMonth = (5 * dayOfYear + 2) / 153
        day = dayOfYear - (153 * shiftedMonth + 2) / 5 + 1
        month = shiftedMonth < 10 ? shiftedMonth + 3 : shiftedMonth - 9
        year = yearOfEra + era * 400 + (month <= 2 ? 1 : 0)
    }

    /// The last day of the month that contains this date.
    public var lastOfMonth: Day { advanced(by: Self.length(ofMonth: month, in: year) - day) }

    private static func isLeapYear(_ year: Int) -> Bool { year % 4 == 0 && (year % 100 != 0 || year % 400 == 0) }

    private static func length(ofMonth month: Int, in year: Int) -> Int {
        switch month {
        case 2: isLeapYear(year) ? 29 : 28
        case 4, 6, 9, 11: 30
        default: 31
        }
    }

    /// The date as `yyyy-MM-dd`, such as `2026-11-21`.
    public var description: String {
        var bytes = ByteBuffer(capacity: 24)
        bytes.append(self)
        return bytes.text
    }

    /// Returns whether `left` is earlier than `right`.
    public static func < (left: Day, right: Day) -> Bool {
        (left.year, left.month, left.day) < (right.year, right.month, right.day)
    }

    /// Decodes a string of the form `yyyy-MM-dd`, and throws for any other value.
    public init(from decoder: any Decoder) throws {
        let text = try decoder.singleValueContainer().decode(String.self)
        guard let day = Day(text) else { throw JSONDecoding.Mismatch(field: "", expected: "a date") }
        self = day
    }

    /// Encodes the date as a string of the form `yyyy-MM-dd`.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(description)
    }
}

/// Scans the fixed-width numbers and the punctuation of a date or time, from left to right.
struct DateScanner {
    private let text: [UInt8]
    private var position = 0

    init(_ text: String) { self.text = Array(text.utf8) }

    var isAtEnd: Bool { position == text.count }

    private var current: UInt8? { position < text.count ? text[position] : nil }

    /// Scans a number of exactly `digits` digits.
    mutating func number(_ digits: Int) -> Int? {
        var result = 0
        for _ in 0..<digits {
            guard let digit = digit() else { return nil }
            result = result * 10 + digit
        }
        return result
    }

    private mutating func digit() -> Int? {
        guard let byte = current, UInt8(ascii: "0")...UInt8(ascii: "9") ~= byte else { return nil }
        position += 1
        return Int(byte - UInt8(ascii: "0"))
    }

    mutating func take(_ character: Unicode.Scalar) -> Bool {
        guard let byte = current, byte == UInt8(ascii: character) else { return false }
        position += 1
        return true
    }

    /// Scans an optional fraction of a second. Returns 0 if there is no decimal point, and nil for a point without
    /// digits.
    mutating func milliseconds() -> Int? {
        guard take(".") else { return 0 }
        guard let tenths = digit() else { return nil }
        let hundredths = digit()
        let thousandths = hundredths == nil ? nil : digit()
        while digit() != nil {}
        return tenths * 100 + (hundredths ?? 0) * 10 + (thousandths ?? 0)
    }

    /// Scans `Z` or a UTC offset, and returns it in minutes east of UTC.
    mutating func offset() -> Int? {
        if take("Z") || take("z") { return 0 }
        let isWest = current == UInt8(ascii: "-")
        guard take("+") || take("-"), let hours = number(2), take(":"), let minutes = number(2), hours < 24,
            minutes < 60
        else { return nil }
        return isWest ? -(hours * 60 + minutes) : hours * 60 + minutes
    }
}
