/// Parses the times in messages, independently of the services' parser.
package enum TimeParser {
    /// Converts an RFC 3339 time to milliseconds since 1970; nil for anything else.
    package static func milliseconds(_ text: String) -> Int? {
        let form =
            #/
            ([0-9]{4})-([0-9]{2})-([0-9]{2})[Tt]([0-9]{2}):([0-9]{2}):([0-9]{2})(\.[0-9]+)?
            (?:[Zz]|([+-])([0-9]{2}):([0-9]{2}))
            /#
        guard let match = text.wholeMatch(of: form)?.output else { return nil }
        func number(_ digits: Substring?) -> Int { digits.flatMap { Int($0) } ?? 0 }
        let year = number(match.1)
        let month = number(match.2)
        let day = number(match.3)
        let hour = number(match.4)
        let minute = number(match.5)
        let second = number(match.6)
        let offsetHours = number(match.9)
        let offsetMinutes = number(match.10)
        guard 1...12 ~= month, 1...length(of: month, in: year) ~= day, hour < 24, minute < 60, second < 60,
            offsetHours < 24, offsetMinutes < 60
        else { return nil }
        let fraction = (match.7.map { String($0.dropFirst()) } ?? "") + "000"
        let offset = (offsetHours * 60 + offsetMinutes) * (match.8 == "-" ? -1 : 1)
        let minutes = (days(before: year, month) + day - 1) * 1440 + hour * 60 + minute - offset
        return (minutes * 60 + second) * 1000 + number(fraction.prefix(3))
    }

    /// The number of days from 1970-01-01 to the first day of a month. It adds up the years and months one by one,
    /// which is slow but easy to verify.
    private static func days(before year: Int, _ month: Int) -> Int {
        let years = min(1970, year)..<max(1970, year)
        let ofYears = years.reduce(0) { $0 + (length(of: 2, in: $1) == 29 ? 366 : 365) }
        return (1..<month).reduce(year < 1970 ? -ofYears : ofYears) { $0 + length(of: $1, in: year) }
    }

    private static func isLeapYear(_ year: Int) -> Bool { year % 4 == 0 && (year % 100 != 0 || year % 400 == 0) }

    private static func length(of month: Int, in year: Int) -> Int {
        switch month {
        case 2: isLeapYear(year) ? 29 : 28
        case 4, 6, 9, 11: 30
        default: 31
        }
    }
}
