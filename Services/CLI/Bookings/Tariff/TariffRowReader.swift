import CarameloContract
import CarameloLanguages
import CarameloTime
import CarameloWorkbook

/// Reads the cells of one row of a tariff file. An empty cell means that the rule lacks that condition or effect.
struct TariffRowReader {
    private typealias Parser<Value> = (TariffColumn, String) throws -> Value

    /// The reason why a cell is refused, worded to follow the cell's value.
    private struct Refusal: Error {
        let text: String
        init(_ text: String) { self.text = text }
    }

    /// The folded names of a row of sums, which would otherwise become a rule for all flights.
    private static let totals = ["total", "totals", "totales", "subtotal", "grandtotal", "totalgeneral"]

    private let row: TariffFile.Row
    private let file: TariffFile
    /// The stored rule that has the row's name.
    private let stored: TariffRule?
    private(set) var problems: [TariffProblem] = []

    init(_ row: TariffFile.Row, of file: TariffFile, replacing tariff: Tariff) {
        self.row = row
        self.file = file
        stored = tariff.rules.first { $0.name == row.cells[.name] }
    }

    /// The rule, without the values that have ``problems``.
    mutating func rule() -> TariffRule {
        var rule = TariffRule(name: name(.name) ?? "")
        if row.cells[.name] == nil { problems.append(TariffProblem(row.location, "name", "is empty", .missing)) }
        rule.origin = name(.origin)
        rule.destination = name(.destination)
        rule.departsFrom = value(.departsFrom, day)
        rule.departsTo = value(.departsTo, day)
        rule.weekdays = value(.weekdays, weekdays)
        rule.soldFrom = value(.soldFrom, time)
        rule.soldUntil = value(.soldUntil, time)
        rule.withinDays = value(.withinDays, count)
        rule.loadAbove = value(.loadAbove, load)
        rule.baseFare = value(.baseFare, amount)
        rule.tax = value(.tax, amount)
        rule.petTax = value(.petTax, amount)
        rule.percent = value(.percent, percentage)
        rule.taxPercent = value(.taxPercent, percentage)
        rule.promotion = value(.promotion, percentage)
        return rule
    }

    mutating func roundTo() -> Int? { value(.roundTo, amount) }

    mutating func revision() -> Int? { value(.revision, count) }

    /// Warnings about the cells of a rule that may mean something else than what they were read as.
    func warnings(about rule: TariffRule) -> [String] {
        var warnings: [String] = []
        let percentages: [(TariffColumn, Percentage?)] = [
            (.percent, rule.percent), (.taxPercent, rule.taxPercent), (.promotion, rule.promotion),
        ]
        for case (let column, let value?) in percentages where (1..<100).contains(abs(value.hundredths)) {
            guard let text = row.cells[column], !text.contains("%"), row.formats[column]?.isPercentage != true,
                !isAsStored(column, in: rule)
            else { continue }
            warnings.append("\(column.rawValue) \(text.shown) is read as \(value) %, not as \(value.hundredths) %")
        }
        return warnings.map { "\(row.location.shown): \($0)" }
    }

    /// States the end of the sales if the cell has only a date.
    func reminder(about rule: TariffRule) -> String? {
        guard let end = rule.soldUntil, let text = shownText(.soldUntil), !text.contains(":") else { return nil }
        let time = Airport().wallTime(end)
        return "\(row.location.shown): sold_until \(text.shown) includes that day: the rule ends at \(time)"
    }

    private func isAsStored(_ column: TariffColumn, in rule: TariffRule) -> Bool {
        stored.flatMap(column.cell) == column.cell(of: rule)
    }

    private mutating func value<Value>(_ column: TariffColumn, _ parse: Parser<Value>) -> Value? {
        guard let text = shownText(column), column == .name || !text.isPlaceholder else { return nil }
        do {
            if text.isSpreadsheetError { throw Refusal("is a spreadsheet error") }
            if column.isDate, let annotation = row.formats[column]?.annotation { throw Refusal(annotation.problem) }
            return try parse(column, text)
        } catch {
            let reason = (error as? Refusal)?.text ?? "can't be read"
            problems.append(TariffProblem(row.location, column.rawValue, "\(text.shown) \(reason)"))
            return nil
        }
    }

    /// A cell's cleaned text, with the time at midnight, which the workbook reader omits.
    private func shownText(_ column: TariffColumn) -> String? {
        guard let text = row.cells[column]?.cleaned else { return nil }
        return row.formats[column]?.showsTime == true && Day(text) != nil ? text + " 00:00" : text
    }

    private mutating func name(_ column: TariffColumn) -> String? {
        // An exported name must not change because its spaces were cleaned.
        if let text = row.cells[column], stored.flatMap(column.cell) == .text(text) { return text }
        return value(column) { _, text in
            if column == .name ? text.isGarbled : text.hasLostLetter {
                throw Refusal("has lost a letter to a wrong encoding")
            }
            if column == .name, Self.totals.contains(text.folded) {
                throw Refusal("looks like a row of sums: delete the row, or rename the rule")
            }
            return text
        }
    }

    private func weekdays(_ column: TariffColumn, _ text: String) throws -> [TariffRule.Weekday] {
        guard let days = [TariffRule.Weekday](typed: text) else {
            throw Refusal("must be days such as 'fri sun', or a range such as 'mon-thu'")
        }
        return days
    }

    // MARK: Numbers

    private func count(_ column: TariffColumn, _ text: String) throws -> Int {
        // Counts are parsed like Colombian pesos, so that the comma in `1,200` is a thousands separator.
        guard row.formats[column]?.isPercentage != true, let hundredths = Currency.cop.read(typed: text),
            hundredths.isMultiple(of: 100)
        else { throw Refusal("must be a whole number") }
        return hundredths / 100
    }

    private func load(_ column: TariffColumn, _ text: String) throws -> Int {
        guard let value = try? percentage(column, text), value.hundredths.isMultiple(of: 100) else {
            throw Refusal("must be a whole percentage, such as 80")
        }
        return value.hundredths / 100
    }

    private func percentage(_ column: TariffColumn, _ text: String) throws -> Percentage {
        let format = row.formats[column] ?? Workbook.Format()
        if ColumnUnit.foreignCurrency(in: format.unit) != nil || format.unit.contains(where: \.isCurrencySymbol) {
            throw Refusal("is formatted as an amount, but must be a percentage")
        }
        guard let value = format.isPercentage ? Percentage(fraction: text) : Percentage(typed: text) else {
            throw Refusal("must be a percentage with up to two decimals, such as 12.5")
        }
        return value
    }

    private func amount(_ column: TariffColumn, _ text: String) throws -> Int {
        let currency = Installation.currency
        if let unit = row.formats[column]?.unit, !unit.isEmpty {
            if unit.contains("%") { throw Refusal("is formatted as a percentage") }
            if let problem = ColumnUnit.problem(ofFormat: unit) { throw Refusal(problem) }
        }
        let amount: Int
        do { amount = try currency.amount(text, from: .priceList) } catch { throw Refusal(currency.describe(error)) }
        // This happens if the list of rules was cut out of `tariff show --json`.
        if row.integerAmounts.contains(column), amount > 0, stored.flatMap(column.cell) == .amount(amount / 100) {
            throw Refusal("is 100 times the stored amount: put a list with hundredths inside {\"rules\": …}")
        }
        return amount
    }

    // MARK: Dates and times

    private var order: ImportDate.Order? { file.rules.options.dates }

    private func day(_ column: TariffColumn, _ text: String) throws -> Day {
        let text = TimetableTimeReader.plainDate(text, order: order)
        if text.contains(":"), ImportTime.secondsOfDay(text) != 0 { throw Refusal("must be a date without a time") }
        switch ImportDate(text, order: order, century: TimetableTimeReader.century) {
        case .day(let day): return day
        case .ambiguous, .twoDigitYear: throw Refusal("is ambiguous: add --dates dmy or --dates mdy")
        case nil: throw Refusal(ImportDate.problem(ofSerial: text) ?? "must be a date, such as 2040-12-01")
        }
    }

    /// Reads the start or the end of the sales. A date without a time includes that whole day, as in `departs_to`.
    private func time(_ column: TariffColumn, _ text: String) throws -> Timestamp {
        guard text.contains(":") else {
            let day = try day(column, text)
            return try zone().start(of: column == .soldUntil ? day.advanced(by: 1) : day)
        }
        let text = TimetableTimeReader.plainDate(text, order: order)
        let century = TimetableTimeReader.century
        var time = TypedTime(text, in: nil, order: order, century: century)
        if time == .needsZone { time = TypedTime(text, in: try zone(), order: order, century: century) }
        switch time {
        case .time(let time): return time
        case .unclear(let problem):
            let needsOrder = if case .day = ImportDate(text, order: order, century: century) { false } else { true }
            throw Refusal(problem + (needsOrder ? ", or add --dates dmy or --dates mdy" : ""))
        case .needsZone, .unreadable: throw Refusal("must be a date, or a date and a time, such as 2040-12-01 14:30")
        }
    }

    /// The zone of the local times.
    private func zone() throws -> LocalClock {
        if let zone = file.rules.zone { return zone }
        if let title = file.zoneTitle {
            throw Refusal("has no offset, but \(title.shown) names a time zone: add --time-zone")
        }
        guard let zone = LocalClock.configured else { throw Refusal("is a local time, but \(Airport().unknownZone)") }
        return zone
    }
}
