import CarameloWorkbook

/// The rows of a timetable file, with each cell assigned to its column.
struct TimetableFile {
    struct Row {
        let location: RowLocation
        /// The cells as written. A column that the file lacks has no entry.
        var cells: [TimetableColumn: String] = [:]
        var formats: [TimetableColumn: Workbook.Format] = [:]
        var units = TimetableUnits()
        /// How the heading describes the value in the column of the flight.
        var naming = TimetableLayout.FlightNaming.id
        /// The reason why the row can't be used.
        var problem: TimetableRemark?

        /// The cleaned text of a cell; nil if the file lacks the column.
        subscript(column: TimetableColumn) -> String? { cells[column]?.cleaned }
    }

    /// All rows are checked before any row is sent, so they are kept in memory.
    static let maxRows = 200_000

    private(set) var rows: [Row] = []
    /// The parts of the file that were skipped.
    private(set) var notes: [String] = []
    /// Warnings that apply to whole columns.
    private(set) var warnings: [String] = []
    private let options: TableOptions
    private let rules: ListRules
    private var hasExportedNames = false
    private var hiddenRows = 0
    private var amountHeadings: [String] = []
    /// The columns of dates and times in the current sheet, by index.
    private var profiles: [Int: ColumnProfile] = [:]

    /// - Throws: ``ImportFailure`` if the file or its header can't be used.
    init(_ file: ImportFile, _ timetable: TimetableOptions) async throws {
        options = timetable.table
        rules = try options.rules(for: .timetable)
        var reader = try await TableReader(file, rules)
        while let table = try await reader.next() { try add(table) }
        if hiddenRows > 0 { notes.append("hidden rows are read too: there are \(hiddenRows)") }
        let otherSheets = try (reader.source as? WorkbookRows)?.skippedSheets() ?? []
        let other = otherSheets.first { $0.isList && ($0.hasExportedNames || !hasExportedNames) }
        if options.sheet.isEmpty, let other {
            throw ImportFailure("the sheet \(other.name.shown) has a timetable: name each sheet to read with --sheet")
        }
        notes += otherSheets.map(\.sentence)
        if rows.isEmpty { throw ImportFailure("the file contains no flights") }
    }

    /// Refuses a column in a foreign currency. This is a separate step, because the file is read before the
    /// installation's currency is known.
    func checkCurrency() throws(ImportFailure) {
        for heading in amountHeadings {
            guard let currency = ColumnUnit.foreignCurrency(in: heading) else { continue }
            throw ImportFailure("\(heading.shown) is in \(currency): convert it to \(ColumnUnit.ownCurrency)")
        }
    }

    private mutating func add(_ table: TableRows) throws(ImportFailure) {
        let header = table.header
        let layout = try TimetableLayout(header, ignoring: options.ignoreColumn)
        let units = try TimetableUnits(header, columns: layout.columns, rules)
        for source in table.rows where !header.isRepeated(by: source) {
            var row = Row(location: RowLocation(line: source.line, sheet: options.sheet.count > 1 ? header.sheet : nil))
            row.units = units
            row.naming = layout.naming
            if source.isHidden { hiddenRows += 1 }
            for (column, index) in layout.columns {
                let text = index < source.cells.count ? source.cells[index] : ""
                row.cells[column] = header.sheet == nil ? text.formulaUnescaped : text
                row.formats[column] = source.formats[index]
                if column.isTime, header.sheet != nil, !text.isEmpty {
                    profiles[index, default: ColumnProfile()].add(source, index)
                }
            }
            // As in a list of passengers, a line that begins with "Total" is data only if it is complete.
            if source.beginsWithTotal, [.flightID, .destination, .departsAt].contains(where: { row[$0] == "" }) {
                notes.append("line \(source.line) is skipped, because it has totals")
                continue
            }
            row.problem = source.problem.map { TimetableRemark($0) } ?? Self.strayValue(in: source, header)
            if row.formats.values.contains(where: \.isStruck) {
                row.problem = TimetableRemark("the row is struck through: delete the row or remove the formatting")
            }
            rows.append(row)
        }
        if rows.count > Self.maxRows { throw ImportFailure("a timetable has at most \(Self.maxRows.counted("row"))") }
        guard table.isLast else { return }
        amountHeadings += layout.columns.filter(\.key.isAmount).values.sorted().map { header.names[$0] }
        notes += header.titles.map { "line \($0.line), \($0.text.shown), is skipped as a title" }
        if !layout.computed.isEmpty { notes.append("skipped as computed values: \(layout.computed.listed)") }
        warnings += header.names.indices.compactMap {
            profiles[$0]?.dayMonthSwapWarning(heading: header.names[$0].shown)
        }
        profiles = [:]
        hasExportedNames = HeaderFit(header.names, rules).hasExportedNames
    }

    /// Reports a value in a column without a heading, which often means that a stray separator has shifted the cells.
    static func strayValue(in row: TableRow, _ header: TableHeader) -> TimetableRemark? {
        let index = row.cells.indices.first { index in
            let lacksHeading = index >= header.names.count || header.names[index].isEmpty
            return lacksHeading && !row.cells[index].cleaned.isEmpty
        }
        guard let index else { return nil }
        let text = "is in column \(index + 1), which has no heading"
        return TimetableRemark("\(row.cells[index].shown) \(text)", kind: text)
    }
}
