import CarameloWorkbook

/// The rows of a timetable file, with each cell assigned to its column.
struct TimetableFile {
    struct Row {
        let place: RowPlace
        /// The cells as written. A column that the file lacks has no entry.
        var cells: [TimetableColumn: String] = [:]
        var formats: [TimetableColumn: Workbook.Format] = [:]
        /// Why the cells can't be used.
        var problem: String?

        /// A cell without needless blanks; nil if the file lacks the column.
        subscript(column: TimetableColumn) -> String? { cells[column]?.repaired.cleaned }

        /// The id as written, and without needless blanks. The id of a stored flight may contain such blanks.
        var possibleIDs: [String] { [cells[.flightID], self[.flightID]].compactMap(\.self).filter { !$0.isEmpty } }
    }

    /// All rows are checked before any row is sent, so they are kept in memory.
    static let maxRows = 200_000

    private(set) var rows: [Row] = []
    /// The parts of the file that were skipped, and the detected encoding.
    private(set) var notes: [String] = []
    private let options: TimetableOptions

    /// - Throws: ``ImportFailure`` if the file or its header can't be used.
    init(_ file: ImportFile, _ options: TimetableOptions) async throws {
        self.options = options
        var reader = try await TableReader(file, options.rules())
        while let table = try await reader.next() { try add(table) }
        notes += reader.source.notes
        let otherSheets = try (reader.source as? WorkbookRows)?.leftSheets() ?? []
        if options.sheet.isEmpty, let other = otherSheets.first(where: \.isList) {
            throw ImportFailure("the sheet \(other.name.shown) has a timetable: name each sheet to read with --sheet")
        }
        notes += otherSheets.map(\.sentence)
        if rows.isEmpty { throw ImportFailure("the file contains no flights") }
    }

    private mutating func add(_ table: TableRows) throws(ImportFailure) {
        let header = table.header
        let columns = try columns(of: header)
        for source in table.rows where !header.isRepeated(by: source) {
            var row = Row(place: RowPlace(line: source.line, sheet: options.sheet.count > 1 ? header.sheet : nil))
            for (column, index) in columns {
                let text = index < source.cells.count ? source.cells[index] : ""
                row.cells[column] = header.sheet == nil ? text.withoutGuard : text
                row.formats[column] = source.formats[index]
            }
            row.problem = source.problem ?? Self.strayValue(in: source, header)
            if row.formats.values.contains(where: \.isStruck) {
                row.problem = "the row is struck through: delete the row or remove the formatting"
            }
            rows.append(row)
        }
        if rows.count > Self.maxRows { throw ImportFailure("a timetable has at most \(Self.maxRows.counted("row"))") }
        if table.isLast { notes += header.titles.map { "line \($0.line), \($0.text.shown), is skipped as a title" } }
    }

    /// The index of each column.
    private func columns(of header: TableHeader) throws(ImportFailure) -> [TimetableColumn: Int] {
        guard let row = header.row else { throw ImportFailure("a timetable must be a CSV or Excel file, not JSON") }
        let place = RowPlace(line: row.line, sheet: header.sheet).shown
        if let problem = row.problem { throw ImportFailure("\(place): \(problem)") }
        let ignored = options.ignoreColumn.map(Heading.key)
        var columns: [TimetableColumn: Int] = [:]
        var unknown: [String] = []
        for (index, name) in header.names.enumerated() where !name.isEmpty && !ignored.contains(Heading.key(name)) {
            guard let column = TimetableColumn(heading: name) else {
                unknown.append(name)
                continue
            }
            if columns.updateValue(index, forKey: column) != nil {
                throw ImportFailure("\(place): the column \(column.rawValue) appears twice")
            }
        }
        let known = "The columns are " + TimetableColumn.allCases.map(\.rawValue).joined(separator: ", ")
        if columns[.flightID] == nil {
            let hint = header.sheet == nil ? "" : ". --sheet selects another sheet"
            throw ImportFailure("\(place): there is no column flight_id among \(header.names.listed). \(known)\(hint)")
        }
        if unknown.isEmpty { return columns }
        throw ImportFailure("\(place): unknown heading \(unknown.listed): rename it or use --ignore-column. \(known)")
    }

    /// A value without a heading often means that a separator has shifted the cells.
    private static func strayValue(in row: TableRow, _ header: TableHeader) -> String? {
        let index = row.cells.indices.first { index in
            (index >= header.names.count || header.names[index].isEmpty) && !row.cells[index].cleaned.isEmpty
        }
        if let index { return "\(row.cells[index].shown) is in column \(index + 1), which has no heading" }
        return nil
    }
}
