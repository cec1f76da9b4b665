import CarameloContract
import CarameloLanguages
import CarameloTime
import CarameloWorkbook

/// Reads the times of a row. A time of day gets its date from a date column, or from the departure.
struct TimetableTimeReader {
    static let century = 2000

    let row: TimetableFile.Row
    let airports: FlightAirports
    private(set) var warnings: [TimetableRemark] = []

    init(_ row: TimetableFile.Row, at airports: FlightAirports) {
        self.row = row
        self.airports = airports
    }

    /// - Parameter departure: nil while the departure itself is read.
    mutating func time(_ column: TimetableColumn, departure: Timestamp?) throws(TimetableRemark) -> Timestamp {
        var text = try shownText(column)
        let dateColumn: TimetableColumn? = column == .departsAt ? .date : column == .arrivesAt ? .arrivalDate : nil
        let statedDay = try day(in: dateColumn)
        let departureDay = departure.map { (row.units.zones[column] ?? airports.origin.shownClock).day(of: $0) }
        // If the departure also ends in `+1`, both suffixes are UTC offsets instead of day marks.
        let mark = column == .arrivesAt && DayMark(row[.departsAt] ?? "") == nil ? DayMark(text) : nil
        if mark != nil, row.units.zones[column] ?? airports.origin.clock == nil {
            throw remark(column, "counts days from the local date of departure, but \(airports.origin.unknownZone)")
        }

        guard let clock = Self.timeOfDay(mark?.time ?? text) else {
            text = Self.plainDate(text, order: row.units.orders[column])
            if mark != nil, let departureDay {
                text = DayMark.removed(
                    from: text, departure: departureDay, order: row.units.orders[column], century: Self.century)
            }
            let time = try read(text, column)
            if let statedDay, case .day(let day) = date(text, column), day != statedDay {
                throw remark(column, "is not on the row's date, \(statedDay)")
            }
            return time
        }
        let hasMarkOutsideArrival = column != .arrivesAt && DayMark(clock) != nil
        if hasMarkOutsideArrival || clock.hasSuffix(" -1") {
            throw remark(column, "may mean another day or an offset: write the date, or an offset such as UTC+1")
        }
        if let statedDay { return try read("\(statedDay) \(clock)", column) }
        guard let departure, let departureDay else {
            throw remark(column, "needs a date, in the same cell or in the column date")
        }
        // `+1` counts from the date at the origin. At the destination, the departure may be on another date.
        let zone = row.units.zones[column] ?? column.airport(among: airports).shownClock
        var day = mark.map { departureDay.advanced(by: $0.days) } ?? zone.day(of: departure)
        if Self.isOutOfOrder("\(day) \(clock)", in: zone, column, departure: departure) {
            day = day.advanced(by: column == .arrivesAt ? 1 : -1)
        }
        var time = try read("\(day) \(clock)", column)
        // Shift the day until an arrival follows the departure, or an end of sale precedes it. An explicit offset can
        // make a second shift necessary.
        for _ in 1...2 where column == .arrivesAt ? time < departure : time > departure {
            day = day.advanced(by: column == .arrivesAt ? 1 : -1)
            time = try read("\(day) \(clock)", column)
        }
        return time
    }

    /// The day of the departure as the row writes it; nil if the row has no readable date.
    var writtenDay: Day? {
        if let day = try? day(in: .date) { return day }
        let text = Self.plainDate(row[.departsAt] ?? "", order: row.units.orders[.departsAt])
        guard case .day(let day) = date(text, .departsAt) else { return nil }
        return day
    }

    /// A cell's text, with the parts that only its number format shows.
    private func shownText(_ column: TimetableColumn) throws(TimetableRemark) -> String {
        let text = row[column] ?? ""
        guard let format = row.formats[column], !text.isEmpty else { return text }
        var suffix = ""
        if let annotation = format.annotation {
            suffix = " " + annotation.text.uppercased()
            let isZoneOrDayMark = suffix.wholeMatch(of: /\s\(?(Z|UTC|GMT)? ?([+-]\d[\d:]*)?\)?/) != nil
            // Beside a date that the cell does not show, `+1` would be taken for an offset.
            let hidesDate = format.showsTime && !format.isDate && Day(String(text.prefix(10))) != nil
            guard annotation.isSuffix, isZoneOrDayMark, !hidesDate || suffix.contains(where: \.isLetter) else {
                throw remark(column, annotation.problem)
            }
        }
        guard format.showsTime else { return text + suffix }
        // The workbook reader omits the time at midnight.
        if Day(text) != nil { return text + " 00:00" + suffix }
        // An arrival at 26:45 is at 2:45 on the day after the departure.
        let digits = text.prefix { $0 != ":" }
        guard column == .arrivesAt, suffix.isEmpty, let hours = Int(digits), hours >= 24 else { return text + suffix }
        return "\(hours % 24)\(text[digits.endIndex...]) +\(hours / 24)"
    }

    /// Whether a local time is on the wrong side of the departure: an arrival before it, or an end of sale after it.
    /// This must hold for the zone's offsets both before and after the departure. Such a time belongs to another day,
    /// so it does not matter whether a daylight saving change skips or repeats it.
    private static func isOutOfOrder(
        _ text: String, in zone: LocalClock, _ column: TimetableColumn, departure: Timestamp
    ) -> Bool {
        [-7200, 7200].allSatisfy { seconds in
            let offset = zone.offset(at: departure.advanced(bySeconds: seconds))
            let fixed = LocalClock(name: zone.name) { _ in offset }
            guard case .time(let time) = TypedTime(text, in: fixed) else { return false }
            return column == .arrivesAt ? time < departure : time > departure
        }
    }

    private mutating func read(_ text: String, _ column: TimetableColumn) throws(TimetableRemark) -> Timestamp {
        let zone = row.units.zones[column]
        let order = row.units.orders[column]
        let airport = column.airport(among: airports)
        switch TypedTime(text, in: zone ?? airport.clock, order: order, century: Self.century) {
        case .time(let time):
            if let mark = DayMark(text) { warnings.append(remark(column, "is read as UTC+\(mark.days)")) }
            guard zone == nil, airport.lacksZone || !row.units.zoneHints.isEmpty,
                TypedTime(text, in: nil, order: order, century: Self.century) == .needsZone
            else { return time }
            if let warning = airport.zoneWarning { warnings.append(TimetableRemark(warning)) }
            if !row.units.localColumns.contains(column) { try checkZoneHints(at: time, airport) }
            return time
        case .unclear(let problem):
            let needsOrder = if case .day = date(text, column) { false } else { order == nil }
            throw remark(column, problem + (needsOrder ? ", or add --dates dmy or --dates mdy" : ""))
        case .needsZone: throw remark(column, "is a local time, but \(airport.unknownZone)")
        case .unreadable:
            if row.cells[.date] != nil { throw remark(column, "must be a time of day, such as 14:30") }
            let problem = ImportDate.problem(ofSerial: text)
            throw remark(column, problem ?? "must be a date with a time of day, such as 2040-12-01 14:30")
        }
    }

    private mutating func checkZoneHints(at time: Timestamp, _ airport: Airport) throws(TimetableRemark) {
        let local = airport.shownClock
        for hint in row.units.zoneHints where hint.zone?.offset(at: time) != local.offset(at: time) {
            let title = hint.title.shown
            if hint.isCertain {
                let other =
                    airport.zone == nil ? "--time-zone \(local.name)" : "remove that title if the times are local"
                let options = "--time-zone \(hint.zone?.name ?? "with its offset"), or \(other)"
                throw TimetableRemark("\(title) names a time zone: add \(options)")
            }
            warnings.append(
                TimetableRemark(
                    "\(title) may name a time zone, but without --time-zone, times are read as \(local.name)"))
        }
    }

    /// The day in a date column; nil if the column is missing or the cell is empty.
    private func day(in column: TimetableColumn?) throws(TimetableRemark) -> Day? {
        guard let column, let text = row[column], !text.isEmpty, !text.isPlaceholder else { return nil }
        if let annotation = row.formats[column]?.annotation { throw remark(column, annotation.problem) }
        switch date(Self.plainDate(text, order: row.units.orders[column]), column) {
        case .day(let day): return day
        case .ambiguous, .twoDigitYear: throw remark(column, "is ambiguous: add --dates dmy or --dates mdy")
        case nil: throw remark(column, ImportDate.problem(ofSerial: text) ?? "must be a date, such as 2040-12-01")
        }
    }

    private func date(_ text: String, _ column: TimetableColumn) -> ImportDate? {
        ImportDate(text, order: row.units.orders[column], century: Self.century)
    }

    /// Separates the parts of `15MAR41`, and removes a leading weekday that agrees with the date.
    static func plainDate(_ text: String, order: ImportDate.Order?) -> String {
        let digits = text.prefix(while: \.isNumber)
        let name = text[digits.endIndex...].prefix(while: \.isLetter)
        guard name.count >= 3 else { return text }
        let rest = String(text[name.endIndex...].drop { ",. ".contains($0) })
        if !digits.isEmpty { return "\(digits) \(name) \(rest)" }
        guard case .day(let day) = ImportDate(rest, order: order, century: century) else { return text }
        let isWeekday = Language.allCases.contains {
            LocalizedFormatter(language: $0).long(day).folded.hasPrefix(String(name).folded)
        }
        return isWeekday ? rest : text
    }

    /// Normalizes `14:30 h`, `1430`, `14h30` and `2 pm`; nil for a text that does not begin with a time of day.
    private static func timeOfDay(_ text: String) -> String? {
        let digits = text.prefix(while: \.isNumber)
        var rest = text[digits.endIndex...]
        if let last = rest.lastIndex(where: \.isNumber),
            ["h", "hs", "hrs", "horas"].contains(String(rest[last...].dropFirst()).folded)
        {
            rest = rest[...last]
        }
        switch digits.count {
        case 3...4 where rest.isEmpty || rest == "Z": return "\(digits.dropLast(2)):\(digits.suffix(2))\(rest)"
        case 1...2 where rest.first == ":" || rest.first == "h": return "\(digits):\(rest.dropFirst())"
        case 1...2 where ["am", "pm"].contains(String(rest).folded): return "\(digits):00\(rest)"
        default: return nil
        }
    }

    private func remark(_ column: TimetableColumn, _ text: String) -> TimetableRemark {
        TimetableRemark(column, row[column] ?? "", text)
    }
}
