import CarameloContract
import CarameloTime
import CarameloWorkbook

/// The rows of a tariff file, with each cell assigned to its column.
struct TariffFile {
    struct Row {
        let location: RowLocation
        /// The cells as written, without the blank ones.
        var cells: [TariffColumn: String] = [:]
        var formats: [TariffColumn: Workbook.Format] = [:]
        /// The amounts that a list in JSON states as integers.
        var integerAmounts: Set<TariffColumn> = []
        /// The reason why the row can't be used.
        var problem: String?

        /// False for a row that has only values of the whole tariff.
        var isRule: Bool { problem != nil || TariffColumn.ofRule.contains { cells[$0] != nil } }
    }

    /// The rows, with at most one rule more than a tariff can have.
    private(set) var rows: [Row] = []
    /// What was skipped or assumed.
    private(set) var notes: [String] = []
    /// Warnings that apply to whole columns.
    private(set) var warnings: [String] = []
    /// A title that names the zone of the times, although `--time-zone` is missing.
    private(set) var zoneTitle: String?
    let rules: ListRules
    private let options: TableOptions
    private var ruleCount = 0
    private var hiddenRows = 0
    /// The columns of dates in the current sheet, by index.
    private var profiles: [Int: ColumnProfile] = [:]

    var hasTooManyRules: Bool { ruleCount > TariffSet.maxRules }

    /// Reads a file. The installation's currency must be known.
    /// - Throws: ``ImportFailure`` if the file or its header can't be used.
    init(_ file: ImportFile, _ options: TableOptions) async throws {
        self.options = options
        rules = try options.rules(for: .tariff)
        var reader = try await TableReader(file, rules)
        while !hasTooManyRules, let table = try await reader.next() { try add(table) }
        if hiddenRows > 0 { notes.append("hidden rows are read too: there are \(hiddenRows)") }
        let otherSheets = try (reader.source as? WorkbookRows)?.skippedSheets() ?? []
        if options.sheet.isEmpty, let other = otherSheets.first(where: \.isList) {
            throw ImportFailure("the sheet \(other.name.shown) has a tariff: name each sheet to read with --sheet")
        }
        notes += otherSheets.map(\.sentence) + reader.source.notes
    }

    private mutating func add(_ table: TableRows) throws(ImportFailure) {
        let header = table.header
        let columns = try TariffLayout(header, ignoring: options.ignoreColumn).columns
        let sheet = options.sheet.count > 1 ? header.sheet : nil
        for source in table.rows where !header.isRepeated(by: source) && !hasTooManyRules {
            var row = Row(location: RowLocation(line: source.line, sheet: sheet, serial: rows.count + 1))
            if source.isHidden { hiddenRows += 1 }
            for (column, index) in columns where index < source.cells.count && !source.cells[index].cleaned.isEmpty {
                let text = source.cells[index]
                row.cells[column] = header.sheet == nil && !header.isJSON ? text.formulaUnescaped : text
                row.formats[column] = source.formats[index]
                if source.literals[index] == .integer { row.integerAmounts.insert(column) }
                if column.isDate, header.sheet != nil { profiles[index, default: ColumnProfile()].add(source, index) }
            }
            row.problem = source.problem ?? TimetableFile.strayValue(in: source, header)?.text
            if row.formats.values.contains(where: \.isStruck) {
                row.problem = "the row is struck through: delete the row or remove the formatting"
            }
            if row.isRule { ruleCount += 1 }
            if row.isRule || !row.cells.isEmpty { rows.append(row) }
        }
        guard table.isLast else { return }
        if let index = columns[.revision], let revision = TariffColumn.revision(in: header.names[index]) {
            let location = RowLocation(line: header.row?.line ?? 1, sheet: sheet)
            rows.insert(Row(location: location, cells: [.revision: "\(revision)"]), at: 0)
        }
        try check(header.titles, above: Set(columns.keys))
        warnings += header.names.indices.compactMap {
            profiles[$0]?.dayMonthSwapWarning(heading: header.names[$0].shown)
        }
        profiles = [:]
    }

    /// A title is free text, so it never sets a unit; it can only cause a warning or a problem.
    private mutating func check(_ titles: [TableRow], above columns: Set<TariffColumn>) throws(ImportFailure) {
        notes += titles.map { "line \($0.line), \($0.text.shown), is skipped as a title" }
        let hasTimes = !columns.isDisjoint(with: [.soldFrom, .soldUntil])
        for hint in titles.compactMap({ ZoneHint($0.text) }) where hasTimes && rules.zone == nil {
            if hint.isCertain {
                zoneTitle = hint.title
            } else {
                warnings.append("\(hint.title.shown) may name a time zone, but without --time-zone, times are local")
            }
        }
        for hint in titles.compactMap({ AmountHint($0.text) }) where columns.contains(where: \.isAmount) {
            let text = "\(hint.title.shown) names \(hint.unit), but amounts are read in \(ColumnUnit.ownCurrency)"
            if hint.isCertain { throw ImportFailure(text + ": convert them, and remove that title") }
            warnings.append(text)
        }
    }
}
