import FoundationEssentials

/// A point in time to the millisecond, in RFC 3339 and UTC on the wire. It is always written with three decimals and a
/// `Z`, as in `2026-11-21T10:00:00.123Z`, so that equal times are equal bytes.
///
/// It has its own parser and formatter, because each booking needs them many times. FoundationEssentials takes 1.0 µs
/// to read a time instead of 0.2, and reads 30 February as 2 March.
public struct Timestamp: Sendable, Hashable, Comparable, Codable, CustomStringConvertible {
    /// Milliseconds since 1970-01-01T00:00:00Z without leap seconds, in the years 0000 to 9999.
    public let milliseconds: Int64

    /// The earliest time, the beginning of the year 0000.
    public static let earliest = Timestamp(milliseconds: .min)
    /// The latest time, the end of the year 9999.
    public static let latest = Timestamp(milliseconds: .max)

    /// Times outside of the years 0000 to 9999 become the nearest inside.
    public init(milliseconds: Int64) {
        self.milliseconds = min(max(milliseconds, -62_167_219_200_000), 253_402_300_799_999)
    }

    /// Reads RFC 3339's `date-time`, with any offset and with `T` and `Z` in either case. Decimals past the
    /// milliseconds are dropped. A leap second, valid only at 23:59:60 UTC, reads as the last millisecond before it.
    /// Nil for any other text, for days that do not exist, and for times outside of the years 0000 to 9999 in UTC.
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

    /// The present, by the machine's clock.
    public static var now: Timestamp {
        Timestamp(milliseconds: Int64(Date().timeIntervalSince1970 * 1000))
    }

    /// Whole seconds since 1970-01-01T00:00:00Z, as in AMQP; 0 for times before.
    public var unixSeconds: UInt64 { UInt64(max(0, milliseconds / 1000)) }

    /// The time `seconds` later, or earlier when negative.
    public func advanced(bySeconds seconds: Int) -> Timestamp {
        Timestamp(milliseconds: milliseconds + Int64(seconds.clampedToCalendar) * 1000)
    }

    /// RFC 3339 in UTC with three decimals.
    public var description: String {
        var bytes = ByteBuffer(capacity: 24)
        bytes.append(self)
        return bytes.text
    }

    /// Orders by time.
    public static func < (left: Timestamp, right: Timestamp) -> Bool { left.milliseconds < right.milliseconds }

    /// Throws for a string that is no RFC 3339 time.
    public init(from decoder: any Decoder) throws {
        let text = try decoder.singleValueContainer().decode(String.self)
        guard let time = Timestamp(text) else { throw JSONDecoding.Mismatch(field: "", expected: "a time") }
        self = time
    }

    /// Encodes ``description``.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(description)
    }
}

extension ByteBuffer {
    /// RFC 3339 in UTC with three decimals.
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

    /// `yyyy-MM-dd`.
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
    /// Clamped to the seconds of the whole calendar, so that sums of times can't overflow.
    var clampedToCalendar: Int { Swift.min(Swift.max(self, -400_000_000_000), 400_000_000_000) }
}

/// A day of the proleptic Gregorian calendar, `2026-11-21` on the wire.
public struct Day: Sendable, Hashable, Comparable, Codable, CustomStringConvertible {
    /// 0000 to 9999.
    public let year: Int
    /// 1 to 12.
    public let month: Int
    /// 1 to 31.
    public let day: Int

    /// Nil for a day that does not exist.
    public init?(year: Int, month: Int, day: Int) {
        guard 0...9999 ~= year, 1...12 ~= month, 1...Self.length(ofMonth: month, in: year) ~= day else { return nil }
        self.year = year
        self.month = month
        self.day = day
    }

    /// Reads `yyyy-MM-dd`, exactly ten ASCII characters; nil for everything else and for days that do not exist.
    public init?(_ text: String) {
        var digits = DateScanner(text)
        guard let year = digits.number(4), digits.take("-"), let month = digits.number(2), digits.take("-"),
            let day = digits.number(2), digits.isAtEnd
        else { return nil }
        self.init(year: year, month: month, day: day)
    }

    /// The day of a time where the clocks are `secondsFromGMT` ahead of UTC; the calendar's first or last day for times
    /// outside of it.
    public init(of time: Timestamp, secondsFromGMT: Int = 0) {
        let local = Timestamp(milliseconds: time.milliseconds + Int64(secondsFromGMT.clampedToCalendar) * 1000)
        self.init(daysSince1970: Int(local.milliseconds.floorDivided(by: 86_400_000)))
    }

    /// The number of days from 1970-01-01; negative before.
    public var daysSince1970: Int {
        // Years begin in March here, so that the leap day is a year's last (Howard Hinnant, "days_from_civil").
        let shifted = month > 2 ? year : year - 1
        let era = shifted.floorDivided(by: 400)
        let yearOfEra = shifted - era * 400
        let dayOfYear = (153 * (month > 2 ? month - 3 : month + 9) + 2) / 5 + day - 1
        return era * 146_097 + yearOfEra * 365 + yearOfEra / 4 - yearOfEra / 100 + dayOfYear - 719_468
    }

    /// The inverse of ``daysSince1970``, which must lie in the years 0 to 9999.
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

    /// The last day of its month.
    public var lastOfMonth: Day { advanced(by: Self.length(ofMonth: month, in: year) - day) }

    private static func isLeapYear(_ year: Int) -> Bool { year % 4 == 0 && (year % 100 != 0 || year % 400 == 0) }

    private static func length(ofMonth month: Int, in year: Int) -> Int {
        switch month {
        case 2: isLeapYear(year) ? 29 : 28
        case 4, 6, 9, 11: 30
        default: 31
        }
    }

    /// `yyyy-MM-dd`.
    public var description: String {
        var bytes = ByteBuffer(capacity: 24)
        bytes.append(self)
        return bytes.text
    }

    /// The earlier day is the lesser one.
    public static func < (left: Day, right: Day) -> Bool {
        (left.year, left.month, left.day) < (right.year, right.month, right.day)
    }

    /// Throws for a string that is no day.
    public init(from decoder: any Decoder) throws {
        let text = try decoder.singleValueContainer().decode(String.self)
        guard let day = Day(text) else { throw JSONDecoding.Mismatch(field: "", expected: "a date") }
        self = day
    }

    /// Encodes ``description``.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(description)
    }
}

/// Reads fixed-width numbers and punctuation from the front of a text.
struct DateScanner {
    private let text: [UInt8]
    private var position = 0

    init(_ text: String) { self.text = Array(text.utf8) }

    var isAtEnd: Bool { position == text.count }

    private var current: UInt8? { position < text.count ? text[position] : nil }

    /// A number of exactly so many digits.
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

    /// The decimals after a point, 0 when there is no point; nil for a point without digits.
    mutating func milliseconds() -> Int? {
        guard take(".") else { return 0 }
        guard let tenths = digit() else { return nil }
        let hundredths = digit()
        let thousandths = hundredths == nil ? nil : digit()
        while digit() != nil {}
        return tenths * 100 + (hundredths ?? 0) * 10 + (thousandths ?? 0)
    }

    /// An offset in minutes east of UTC.
    mutating func offset() -> Int? {
        if take("Z") || take("z") { return 0 }
        let isWest = current == UInt8(ascii: "-")
        guard take("+") || take("-"), let hours = number(2), take(":"), let minutes = number(2), hours < 24,
            minutes < 60
        else { return nil }
        return isWest ? -(hours * 60 + minutes) : hours * 60 + minutes
    }
}
