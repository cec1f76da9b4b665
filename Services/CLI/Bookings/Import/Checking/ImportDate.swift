import ArgumentParser
import CarameloContract
import CarameloLanguages
import CarameloTime

/// The result of parsing a date in one of the formats that people write.
enum ImportDate: Equatable {
    case day(Day)
    /// The order of day and month is unknown, so the text can mean either day.
    case ambiguous(Day, Day)
    case twoDigitYear

    /// Whether the day or the month comes first in a date such as `03/04/1992`.
    enum Order: String, ExpressibleByArgument, CaseIterable { case dmy, mdy }

    /// Returns an error message if the text may be a date serial. Spreadsheets store dates as days since 1900.
    static func problem(ofSerial text: String) -> String? {
        guard let number = Double(text), (10_000..<60_000).contains(number) else { return nil }
        return "is \(text), perhaps a date: format the column as dates"
    }

    /// Reads `1992-04-12`, `12/4/1992`, `12 de abril de 1992` and `Apr 12, 1992`, with or without a time of day; nil
    /// for anything else.
    /// - Parameter century: the number to add to a year of two digits; nil if the century is unknown.
    init?(_ text: String, order: Order? = nil, century: Int? = nil) {
        if text.utf8.count == 8, let number = Int(text), 1900_01_01...2100_12_31 ~= number {
            self.init(number / 10_000, number / 100 % 100, number % 100)
            return
        }
        // Spreadsheets and databases add a time of day.
        var date = text.firstIndex(of: ":").map { text[..<$0].dropLast(2) } ?? text[...]
        if date.last == "T" { date.removeLast() }
        var parts = date.split { " ,./-".contains($0) }.filter { $0.lowercased() != "de" }
        guard parts.count == 3 else { return nil }
        if let century, parts[2].count == 2, Int(parts[0]) == nil || parts[0].count <= 2, let year = Int(parts[2]) {
            // `27-03-28` may also begin with the year.
            let isAmbiguous = order == nil && Day("\(century / 100)\(date.prefix(8))") != nil
            if !isAmbiguous { parts[2] = "\(century + year)" }
        }
        let numbers = parts.map { part in part.utf8.allSatisfy { (0x30...0x39).contains($0) } ? Int(part) : nil }
        switch (numbers[0], numbers[1], numbers[2]) {
        case (let year?, let month?, let day?) where parts[0].count == 4: self.init(year, month, day)
        case (let first?, let second?, let year?):
            guard parts[2].count == 4 else {
                guard parts.allSatisfy({ $0.count <= 2 }) else { return nil }
                self = .twoDigitYear
                return
            }
            let dayFirst = Day(year: year, month: second, day: first)
            let monthFirst = Day(year: year, month: first, day: second)
            switch (order, dayFirst, monthFirst) {
            case (.dmy, let day?, _), (.mdy, _, let day?), (nil, let day?, nil), (nil, nil, let day?): self = .day(day)
            case (nil, let day?, let other?): self = day == other ? .day(day) : .ambiguous(day, other)
            default: return nil
            }
        case (let day?, nil, let year?): self.init(year, Self.month(parts[1]), day)
        case (nil, let day?, let year?): self.init(year, Self.month(parts[0]), day)
        default: return nil
        }
    }

    private init?(_ year: Int, _ month: Int?, _ day: Int) {
        guard let month else { return nil }
        if year < 100 {
            self = .twoDigitYear
        } else if let day = Day(year: year, month: month, day: day) {
            self = .day(day)
        } else {
            return nil
        }
    }

    private static func month(_ name: Substring) -> Int? {
        let start = name.lowercased().prefix(3)
        return LocalizedFormatter.monthNumbers.first { $0.key.prefix(3) == start }?.value
    }
}

extension Day {
    /// Colombia's offset from UTC in seconds. Colombia has no daylight saving time.
    static let colombianOffset = -5 * 3600

    init(inColombia time: Timestamp) { self.init(of: time, secondsFromGMT: Self.colombianOffset) }

    /// The day in the default zone of imports.
    init(inImport time: Timestamp) { self = LocalClock.ofImports?.day(of: time) ?? Day(inColombia: time) }

    /// The age on `day` of somebody born on this date; negative before the birth.
    func age(on day: Day) -> Int {
        day.year - year - ((day.month, day.day) < (month, self.day) ? 1 : 0)
    }
}
