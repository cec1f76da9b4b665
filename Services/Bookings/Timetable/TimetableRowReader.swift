import CarameloCommandLine
import CarameloContract
import CarameloTime
import CarameloWorkbook

/// Turns a row into a `flight.schedule`. A missing column keeps the stored value, and an empty cell removes it.
struct TimetableRowReader {
    private let row: TimetableFile.Row
    private let order: ImportDate.Order?
    private(set) var problems: [String] = []

    init(_ row: TimetableFile.Row, dates order: ImportDate.Order?) {
        self.row = row
        self.order = order
    }

    /// - Returns: nil if the row has ``problems``.
    mutating func command(after stored: Flight?) -> FlightSchedule? {
        if let problem = row.problem {
            problems = [problem]
            return nil
        }
        var command = FlightSchedule()
        command.flightID = stored?.flightID ?? required(.flightID, nil, Self.name) ?? ""
        command.destination = required(.destination, stored?.destination, Self.name) ?? ""
        command.departsAt = required(.departsAt, stored?.departsAt, Self.time) ?? command.departsAt
        command.seats = required(.seats, stored?.seats, Self.count) ?? 0
        command.origin = update(.origin, Self.name)
        command.arrivesAt = update(.arrivesAt, Self.time)
        command.baseFare = update(.baseFare, Self.amount)
        command.tax = update(.tax, Self.amount)
        command.saleEndsAt = update(.saleEndsAt, Self.time)
        // Cleaning an exported name must not turn it into a change.
        if let stored, row.cells[.destination] == stored.destination { command.destination = stored.destination }
        if row.cells[.origin] == stored?.origin { command.origin = .keep }
        guard problems.isEmpty else { return nil }
        do {
            return try FlightSchedule.read(JSON.encode(command))
        } catch {
            problems = (error.reply.problems ?? []).map { "\($0.field) \($0.problem)" }
            return nil
        }
    }

    private struct Cell {
        let text: String
        let format: Workbook.Format
        let order: ImportDate.Order?
    }

    private enum Parsed<Value> {
        case value(Value)
        case problem(String)
    }

    private mutating func required<Value: Sendable & Equatable>(
        _ column: TimetableColumn, _ stored: Value?, _ parse: (Cell) -> Parsed<Value>
    ) -> Value? {
        let change = update(column, parse)
        if change == .remove { problems.append("\(column.rawValue) is empty") }
        if row.cells[column] == nil, stored == nil {
            problems.append("a new flight needs the column \(column.rawValue)")
        }
        return change.applied(to: stored)
    }

    private mutating func update<Value>(_ column: TimetableColumn, _ parse: (Cell) -> Parsed<Value>) -> FieldUpdate<
        Value
    > {
        guard let text = row[column] else { return .keep }
        if text.isEmpty || text.isNothing { return .remove }
        switch parse(Cell(text: text, format: row.formats[column] ?? Workbook.Format(), order: order)) {
        case .value(let value): return .set(value)
        case .problem(let problem):
            problems.append("\(column.rawValue) \(text.shown) \(problem)")
            return .keep
        }
    }

    private static func name(_ cell: Cell) -> Parsed<String> {
        if cell.text.isSpreadsheetError { return .problem("is a spreadsheet error") }
        return cell.text.hasLostLetter ? .problem("has lost a letter to a wrong encoding") : .value(cell.text)
    }

    private static func count(_ cell: Cell) -> Parsed<Int> {
        guard let hundredths = Amount.typed(cell.text), hundredths.isMultiple(of: 100) else {
            return .problem("must be a whole number")
        }
        return .value(hundredths / 100)
    }

    private static func amount(_ cell: Cell) -> Parsed<Int> {
        if !cell.format.unit.isEmpty, case let unit = ColumnUnit(cell.format.unit),
            unit.isPercent || unit.foreignCurrency != nil
        {
            return .problem("is formatted as \(cell.format.unit.shown), but must be in Colombian pesos")
        }
        // A spreadsheet drops digits when it saves a number as 4.1E+05.
        guard !cell.text.contains(where: { "eE".contains($0) }), let amount = Amount.hundredths(cell.text) else {
            return .problem("must be an amount in pesos, such as 410000 or 410,000.50")
        }
        return .value(amount)
    }

    private static func time(_ cell: Cell) -> Parsed<Timestamp> {
        // The workbook reader omits the time at midnight.
        let text = cell.format.showsTime && Day(cell.text) != nil ? cell.text + " 00:00" : cell.text
        switch TypedTime(text, in: .configured, order: cell.order) {
        case .time(let time): return .value(time)
        case .unclear(let problem):
            if case .time = TypedTime(text, in: .configured, order: .dmy), cell.order == nil {
                return .problem(problem + ", or add --dates dmy or --dates mdy")
            }
            return .problem(problem)
        case .needsZone: return .problem("needs an offset: \(LocalClock.unknownZone)")
        case .unreadable: return .problem("must be a date with a time of day, such as 2040-12-01 14:30")
        }
    }
}
