import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloTime
import CarameloWorkbook

/// Reads the value of a field from its cells, with their formats and the units in their headings.
///
/// The result is normalized, so that later steps don't need the heading: amounts are in whole currency units, and times
/// that are not in the default zone include their offset.
struct CellReader {
    private let layout: Layout
    /// The zones that headings name, by column.
    private let zones: [Int: LocalClock]

    private var rules: ListRules { layout.rules }

    init(_ layout: Layout) {
        self.layout = layout
        var zones: [Int: LocalClock] = [:]
        for column in layout.columns { zones[column.index] = column.heading.unit.zone.flatMap(LocalClock.init(typed:)) }
        self.zones = zones
    }

    /// Reads a field from its columns. The parts of a name are joined; for other fields, the first non-empty column is
    /// used.
    /// - Parameter problems: receives the problems that validating the returned value would not find.
    func value(of field: ImportField, in row: TableRow, _ columns: [Layout.Column], problems: inout [String])
        -> FieldValue?
    {
        let texts = columns.map { row[$0.index] }
        guard let index = texts.firstIndex(where: \.isSpreadsheetError) ?? texts.firstIndex(where: { !$0.isEmpty })
        else { return nil }
        let column = columns[index]
        let first = texts[index]
        let text = layout.isReport ? first.formulaUnescaped : first
        if text.isSpreadsheetError { return .text(text) }
        if field.isContact, row.formats[column.index]?.isStruck == true, rules.options.struck != .keep { return .other }
        let literal = row.literals[column.index]
        if field.isAmount { return amount(text, of: field, column, in: row, &problems) }
        if field.kind == .time, let annotation = row.formats[column.index]?.annotation,
            !isRedundant(annotation, to: text, in: column)
        {
            problems.append("\(field.name) \(text.shown) \(annotation.problem)")
        }
        switch (field, literal) {
        case (_, .list): return .other
        case (_, .flag): return .flag(text == "true")
        case (.rating, _): return rating(text, &problems)
        case (.passengerAge, _): return age(text, column)
        case (_, .integer): return Int(text).map(FieldValue.number) ?? .other
        case (_, .decimal): return Double(text).flatMap(Int.init(exactly:)).map(FieldValue.number) ?? .other
        case (.passengerName, _) where texts.count > 1:
            return .text(texts.filter { !$0.isEmpty }.joined(separator: " "))
        // A comment from JSON keeps its line breaks.
        case (.text, _) where layout.table.header.isJSON: return .text(row.cells[column.index])
        default: return .text(field.kind == .time ? time(text, of: field, column, &problems) : text)
        }
    }

    /// Whether a number format only repeats the zone that the heading or `--time-zone` names.
    private func isRedundant(_ annotation: TimeAnnotation, to text: String, in column: Layout.Column) -> Bool {
        // A bare `+1` may mean the next day.
        guard annotation.text.contains(where: \.isLetter), let stated = zones[column.index] ?? rules.zone,
            let shown = LocalClock(typed: annotation.text.filter { !"()".contains($0) }),
            case .time(let time) = ImportTime(text, order: column.heading.unit.order ?? rules.options.dates)
        else { return false }
        return shown.offset(at: time) == stated.offset(at: time)
    }

    private func age(_ text: String, _ column: Layout.Column) -> FieldValue {
        let unit = column.heading.unit
        if unit.isMonths, let months = Int(text), months >= 0 { return .number(months / 12) }
        guard let order = unit.order, case .day(let day) = ImportDate(text, order: order) else { return .text(text) }
        return .text(day.description)
    }

    private func time(_ text: String, of field: ImportField, _ column: Layout.Column, _ problems: inout [String])
        -> String
    {
        let unit = column.heading.unit
        let stated = zones[column.index] ?? rules.zone
        // Such a time is left for `PastSaleReader` to refuse.
        if stated == nil, field == .confirmedAt, LocalClock.lacksZone(forImported: text) { return text }
        let zone = stated ?? (field == .expiresAt ? nil : .ofImports)
        // An expiry needs a zone, so a date order alone is not enough to convert it.
        let isConvertibleByOrder = unit.order != nil && field != .expiresAt
        guard zone != nil || isConvertibleByOrder,
            case .time(let colombian) = ImportTime(text, order: unit.order ?? rules.options.dates)
        else { return text }
        guard text.contains(":") else { return field == .expiresAt ? text : Day(inColombia: colombian).description }
        guard let zone, !ImportTime.hasZone(text) else { return colombian.description }
        let times = zone.times(showing: colombian.advanced(bySeconds: Day.colombianOffset))
        if times.count == 1 { return times[0].description }
        problems.append("\(field.name) is \(text.shown), when the clocks of \(zone.name) change: add its offset")
        return text
    }

    private func amount(
        _ text: String, of field: ImportField, _ column: Layout.Column, in row: TableRow, _ problems: inout [String]
    ) -> FieldValue {
        func refuse(_ problem: String) -> FieldValue {
            problems.append("\(field.name) \(problem)")
            return .text(text)
        }
        let currency = Installation.currency
        var scale = layout.scale(of: column)
        if let format = row.formats[column.index] {
            if format.isMerged { return refuse("is merged with the cell above: give each row its own amount") }
            if ColumnUnit(format.unit).isPercent, !text.isNoOrZero {
                return refuse("is a percentage: it must be an amount in \(currency.name)")
            }
            if let problem = ColumnUnit.problem(ofFormat: format.unit) { return refuse(problem) }
        }
        // JSON has amounts in hundredths, as messages do.
        if scale == nil, let literal = row.literals[column.index] {
            guard literal == .integer else {
                let unit = currency == .cop ? "hundredths of a peso" : "hundredths"
                return refuse("must be in \(unit), without a decimal point, or else add --amounts \(AmountScale.whole)")
            }
            scale = .hundredths
        }
        // Normally a question covers this case, but a row of a long pipe may arrive after the questions were asked.
        if scale == nil, layout.table.header.isJSON, row.hasIntegerText(at: column.index) {
            return refuse("is a quoted number: add --amounts \(AmountScale.whole) or --amounts hundredths")
        }
        let isNumber = row.literals[column.index] != nil
        guard let scale, !scale.isWhole || isNumber else { return .text(text) }
        let sign = text.first == "-" ? "-" : ""
        let digits = String(text.dropFirst(sign.count))
        do throws(Currency.AmountProblem) {
            let amount =
                isNumber
                ? try Self.amount(ofJSON: digits, in: scale)
                : try currency.amount(digits, from: .record, unit: scale.factor)
            return .text(sign + Spreadsheet.Cell.decimal(amount))
        } catch {
            // Other problems don't depend on the scale, and are reported when the row is checked.
            return error == .ambiguousInScale ? refuse("\(text.shown) \(currency.describe(error))") : .text(text)
        }
    }

    /// Converts a JSON number, which has no currency symbol and no thousands separators, to hundredths.
    private static func amount(ofJSON number: String, in scale: AmountScale) throws(Currency.AmountProblem) -> Int {
        guard let value = Double(number), let amount = Int(exactly: (value * Double(scale.factor)).rounded()) else {
            throw .malformed
        }
        return amount
    }

    /// Converts a rating to five stars, if the user has named its scale.
    private func rating(_ text: String, _ problems: inout [String]) -> FieldValue {
        let maxRating = rules.maxRating ?? 5
        // The rating may be a fraction, such as `4/5`.
        let parts = text.split(separator: "/").map { String($0).cleaned.count(of: .age) }
        let isFractionOfMax = parts.count == 2 && parts[1] == Double(maxRating)
        guard parts.count == 1 || isFractionOfMax, let number = parts[0] else { return .text(text) }
        guard maxRating != 5 else { return Int(exactly: number).map(FieldValue.number) ?? .text(text) }
        if !(0...Double(maxRating)).contains(number) {
            problems.append("rating is \(text), but the highest rating is \(maxRating)")
        }
        return .number(max(1, Int((number * 5 / Double(maxRating)).rounded(.up))))
    }
}

extension Layout {
    /// The unit of the amounts according to the titles above the table, such as `Cifras en miles`.
    var titleUnit: ColumnUnit { ColumnUnit(title: table.header.titles.map(\.text).joined(separator: " ")) }

    /// The scale of a column's amounts; nil if neither `--amounts` nor the heading states a scale.
    func scale(of column: Column) -> AmountScale? { isReport ? .units : rules.scale ?? column.heading.unit.scale }
}

extension TimeAnnotation {
    /// The reason why a date or a time with this annotation is refused.
    var problem: String {
        "has a number format with \(text.shown), which may mean another day or zone: remove that text from the "
            + "format, and state a zone in the heading or with --time-zone"
    }
}
