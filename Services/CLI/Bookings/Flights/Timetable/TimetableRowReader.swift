import CarameloContract
import CarameloLanguages
import CarameloWorkbook

/// Turns a row into a `flight.schedule`. A missing column keeps the stored value, and an empty cell removes it.
struct TimetableRowReader {
    private typealias Parser<Value> = (TimetableColumn, String) throws -> Value

    private let row: TimetableFile.Row
    private let airports: FlightAirports
    private(set) var problems: [TimetableRemark] = []
    private(set) var warnings: [TimetableRemark] = []
    /// Names the cells of an exported row that are out of date, and are therefore not applied.
    private(set) var outdatedNote: TimetableRemark?

    init(_ row: TimetableFile.Row, at airports: FlightAirports) {
        self.row = row
        self.airports = airports
    }

    /// - Returns: nil if the row has ``problems``.
    mutating func command(after stored: Flight?) -> FlightSchedule? {
        if let problem = row.problem {
            problems = [problem]
            return nil
        }
        var times = TimetableTimeReader(row, at: airports)
        var command = FlightSchedule()
        let isNew = stored == nil
        command.flightID = stored?.flightID ?? unremovable(.flightID, isRequired: true, Self.name) ?? ""
        // A cell that equals the stored name is not read, so that cleaning its spaces does not make it a change.
        if stored == nil || row.cells[.destination] != stored?.destination {
            command.destination = unremovable(.destination, isRequired: isNew, Self.name)
        }
        command.departsAt = unremovable(.departsAt, isRequired: isNew) { column, _ in
            try times.time(column, departure: nil)
        }
        command.seats = unremovable(.seats, isRequired: isNew, Self.count)
        let departure = command.departsAt ?? stored?.departsAt ?? .now
        if row.cells[.origin] != stored?.origin { command.origin = update(.origin, Self.name) }
        command.arrivesAt = update(.arrivesAt) { column, _ in try times.time(column, departure: departure) }
        for own in FlightAmount.all { command[keyPath: own.inSchedule] = update(.amount(own), amount) }
        command.saleEndsAt = update(.saleEndsAt) { column, _ in try times.time(column, departure: departure) }
        warnings = times.warnings.distinct
        if let stored, problems.isEmpty { keepLaterChanges(of: stored, in: &command) }
        guard problems.isEmpty else { return nil }
        var invalid: [Problem]
        do {
            command = try FlightSchedule.read(JSON.encode(command))
            invalid = command.problems(after: stored)
        } catch {
            invalid = error.reply.problems ?? []
        }
        problems = invalid.map { TimetableRemark("\($0.field) \($0.problem)") }
        return problems.isEmpty ? command : nil
    }

    /// Reduces an exported row to what its editor has changed.
    private mutating func keepLaterChanges(of stored: Flight, in command: inout FlightSchedule) {
        guard let cell = row[.asExported], !cell.isEmpty else { return }
        do throws(TimetableRemark) {
            let (kept, conflicts) = try ExportedValues(cell: cell, of: stored).merge(&command, with: stored)
            problems = conflicts.map { column in
                let value = column.cell(of: stored.terms, at: stored.airports)?.text ?? "none"
                let text = "\(column.name) has changed to \(value) since the export: export the flight again"
                return TimetableRemark(text, kind: "\(column.name) has changed")
            }
            guard !kept.isEmpty, stored.status != .cancelled else { return }
            outdatedNote = TimetableRemark("the changes since the export are kept: \(kept.map(\.name).inWords)")
            outdatedNote?.isNote = true
        } catch {
            problems = [error]
        }
    }

    /// Reads a value that every flight has; nil if the file lacks the column.
    private mutating func unremovable<Value: Sendable & Equatable>(
        _ column: TimetableColumn, isRequired: Bool, _ parse: Parser<Value>
    ) -> Value? {
        let change = update(column, parse)
        if change == .remove { problems.append(TimetableRemark("\(column.name) is empty")) }
        if row.cells[column] == nil, isRequired {
            problems.append(TimetableRemark("a new flight needs the column \(column.name)"))
        }
        return change.applied(to: nil)
    }

    private mutating func update<Value>(_ column: TimetableColumn, _ parse: Parser<Value>) -> FieldUpdate<Value> {
        guard let text = row[column] else { return .keep }
        if text.isEmpty || text.isPlaceholder { return .remove }
        do {
            return .set(try parse(column, text))
        } catch {
            let problem = error as? TimetableRemark ?? TimetableRemark(column, text, "can't be read")
            if !problems.contains(problem) { problems.append(problem) }
            return .keep
        }
    }

    private static func name(_ column: TimetableColumn, _ text: String) throws -> String {
        if text.isSpreadsheetError { throw TimetableRemark(column, text, "is a spreadsheet error") }
        if text.hasLostLetter { throw TimetableRemark(column, text, "has lost a letter to a wrong encoding") }
        return text
    }

    private static func count(_ column: TimetableColumn, _ text: String) throws -> Int {
        // Counts are parsed like Colombian pesos, so that the comma in `1,200` is a thousands separator.
        guard let hundredths = Currency.cop.read(typed: text), hundredths.isMultiple(of: 100) else {
            throw TimetableRemark(column, text, "must be a whole number")
        }
        return hundredths / 100
    }

    private func amount(_ column: TimetableColumn, _ text: String) throws -> Int {
        let currency = Installation.currency
        if let unit = row.formats[column]?.unit, !unit.isEmpty {
            if unit.contains("%") { throw TimetableRemark(column, text, "is formatted as a percentage") }
            if let problem = ColumnUnit.problem(ofFormat: unit) { throw TimetableRemark(column, text, problem) }
        }
        do {
            return try currency.amount(text, from: .priceList, unit: (row.units.scales[column] ?? .units).factor)
        } catch {
            throw TimetableRemark(column, text, currency.describe(error))
        }
    }
}
