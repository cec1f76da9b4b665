import CarameloCommandLine
import CarameloLanguages
import CarameloWorkbook

/// The position of a row in its file.
struct RowLocation: Sendable, Equatable {
    /// The number of the row's first line, starting at 1.
    let line: Int
    /// The name of the sheet; nil unless several sheets are read.
    var sheet: String?
    /// The index of the row among all rows. Line numbers are not unique, because one line of JSON may contain several
    /// rows.
    var serial = 0

    /// The position for messages, such as `line 7` or `line 7 of 'Marzo'`.
    var shown: String { "line \(NumberFormat.count(line))" + (sheet.map { " of \($0.shown)" } ?? "") }
}

/// One row of a file, mapped to fields but not yet validated.
struct ImportRecord: Sendable, Equatable {
    /// How the import treats the row. Each associated value is the reason that is shown to the user.
    enum Disposition: Sendable, Equatable {
        /// The row goes on to validation.
        case accepted
        /// The row can't be split into its columns.
        case unreadable(String)
        /// The row is invalid for a reason that its fields don't show, such as a quantity column or a cell's format.
        case problem(String)
        /// The row is deliberately not imported, for example because its status is `cancelled`.
        case leftOut(String)
        /// The line is not a data row. It has totals, a caption, a note or a repeated header.
        case notARow(String)

        var isLeftOut: Bool { if case .leftOut = self { true } else { false } }
    }

    var location: RowLocation
    var disposition = Disposition.accepted
    var values = ImportValues()
    /// Whether the row is left out because the file says that its passenger does not travel.
    var isWithdrawn = false
}

/// Converts the rows of a table into records, using the table's layout.
struct RecordReader {
    private let layout: Layout
    private let cells: CellReader
    /// The fields that have columns, each with its columns in the order of their rank.
    private let fields: [(field: ImportField, columns: [Layout.Column])]
    private let filterColumns: [Layout.Column]
    /// The caption of the current section, if `--status` excludes that section.
    var caption: String?
    /// A cache of classified statuses. A file has few distinct statuses.
    private var statuses: [String: StatusWord] = [:]

    private var rules: ListRules { layout.rules }
    private var header: TableHeader { layout.table.header }

    init(_ layout: Layout) {
        self.layout = layout
        cells = CellReader(layout)
        fields = layout.rules.fields.filter(layout.has).map { ($0, layout.columns(of: $0)) }
        filterColumns = layout.columns.filter { $0.role.map(ColumnRole.filters.contains) == true }
    }

    mutating func record(_ row: TableRow, at location: RowLocation) -> ImportRecord {
        if let problem = row.problem { return ImportRecord(location: location, disposition: .unreadable(problem)) }
        if let reason = reasonToSkip(row) { return ImportRecord(location: location, disposition: .notARow(reason)) }
        var record = ImportRecord(location: location, values: rules.defaults)
        var problems: [String] = []
        for (field, columns) in fields {
            if let value = cells.value(of: field, in: row, columns, problems: &problems) {
                record.values[field] = value
            }
        }
        if header.isShifted(row) {
            let counts = "\(row.cells.count) values for \(header.names.count) columns"
            record.disposition = .unreadable("the row has \(counts): put values that contain the separator in quotes")
            return record
        }
        var dispositions = objections(to: row)
        record.isWithdrawn = dispositions.contains(where: \.isLeftOut)
        if row.isHidden, rules.options.hidden == .skip { dispositions.append(.leftOut("the row is hidden")) }
        if layout.isReport, let disposition = dispositionFromReport(row) { dispositions.append(disposition) }
        dispositions += problems.map(ImportRecord.Disposition.problem)
        // A row that is left out needs no correction.
        record.disposition = dispositions.first(where: \.isLeftOut) ?? dispositions.first ?? .accepted
        return record
    }

    /// Returns the reason why a line is not a data row; nil for a data row. Also tracks the current caption.
    private mutating func reasonToSkip(_ row: TableRow) -> String? {
        if header.isJSON { return nil }
        if header.isRepeated(by: row) { return "the line repeats the header" }
        let isFilled = { (columns: [Layout.Column]) in columns.contains { !row[$0.index].isEmpty } }
        if row.beginsWithTotal {
            let filled = Set(fields.filter { isFilled($0.columns) }.map(\.field))
            if !rules.missing(besides: filled).isEmpty { return "the line has totals" }
        }
        if let column = header.captionColumn(of: row), layout.isCaption(row[column], in: column) {
            caption = rules.importsRows(withStatus: row[column]) == false ? row[column] : nil
            return "the line has only \(row[column].shown)"
        }
        if fields.contains(where: { !$0.field.isContact && isFilled($0.columns) }) { return nil }
        // In a report file, the entry for an unreadable row has no values, but still counts as a row.
        if layout.isReport, case .problem = dispositionFromReport(row) { return nil }
        return "the line has only \(row.text.shown)"
    }

    /// Returns the reasons in a row's status, section and format not to import it.
    private mutating func objections(to row: TableRow) -> [ImportRecord.Disposition] {
        var dispositions = filterColumns.compactMap { disposition(of: $0, row[$0.index]) }
        if let caption { dispositions.append(.leftOut("the row is below \(caption.shown)")) }
        guard !row.formats.isEmpty, rules.options.struck != .keep else { return dispositions }
        let used = layout.columns.filter { $0.role != nil && $0.role != .ignored && $0.role?.field?.isContact != true }
        if let column = used.first(where: { row.formats[$0.index]?.isStruck == true }) {
            let reason = "\(column.heading.shown) is struck through"
            let advice = "--struck skip leaves such rows out, --struck keep imports them"
            dispositions.append(rules.options.struck == .skip ? .leftOut(reason) : .problem("\(reason): \(advice)"))
        }
        return dispositions
    }

    private mutating func disposition(of column: Layout.Column, _ value: String) -> ImportRecord.Disposition? {
        if value.isEmpty { return nil }
        var fact: String { "\(column.heading.shown) is \(value.shown)" }
        switch column.role {
        case .status:
            let word = statuses[value] ?? layout.status(value, in: column)
            if statuses.count < 1_000 { statuses[value] = word }
            if word == .yes { return nil }
            if word == .no { return .leftOut(fact) }
            let options = [true, false].map { Setting(status: value, isImported: $0).shellArguments }
            return .problem("\(fact): \(options[0]) imports such rows, \(options[1]) leaves them out")
        case .cancelled: return value.isNoOrZero ? nil : .leftOut(fact)
        case .quantity:
            if value == "1" || value.count(of: .passengers) == (column.heading.has(.companion) ? 0 : 1) { return nil }
            let whole =
                "\(layout.setting(column, .ignored).shellArguments) counts such a sale once, with its whole amount"
            let advice = rules.purpose == .history ? whole : "give each passenger a row"
            return .problem("\(fact), but a row is one passenger: \(advice)")
        case .currency:
            if rules.purpose != .history || ColumnUnit.isOwnCurrency(value) { return nil }
            return .problem("\(fact): amounts must be in \(ColumnUnit.ownCurrency)")
        default: return nil
        }
    }

    /// For a row of a report file, returns the earlier import's decision not to send the row, unless the user has
    /// cleared it.
    private func dispositionFromReport(_ row: TableRow) -> ImportRecord.Disposition? {
        func cell(_ name: String) -> String { header.names.firstIndex(of: name).map { row[$0] } ?? "" }
        if cell("what_to_do") == ImportAdvice.decide { return .problem(cell("reason")) }
        return cell("outcome") == ImportReportFile.leftOut
            ? .leftOut("'outcome' is \(ImportReportFile.leftOut.shown)") : nil
    }
}

extension Layout {
    /// Classifies a value of a status column. `--status` takes precedence.
    func status(_ value: String, in column: Column) -> StatusWord {
        if let isImported = rules.importsRows(withStatus: value) { return isImported ? .yes : .no }
        // Booleans count only under a heading such as `Paid`. Under `Status`, 0 and 1 may be arbitrary codes.
        if column.heading.has(.done, .payment), !column.heading.has(.undone), let flag = value.flag {
            return flag ? .yes : .no
        }
        return StatusWord(value)
    }

    /// Whether the only non-empty cell of a line is a section caption. If the cell is in a field's column, the line may
    /// instead be an incomplete row.
    func isCaption(_ text: String, in column: Int) -> Bool {
        guard text.contains(where: \.isLetter) else { return false }
        guard column < columns.count, columns[column].role?.field?.isContact == false else { return true }
        if columns[column].role?.field == .text { return false }
        return rules.importsRows(withStatus: text) != nil || StatusWord.hasWarningWord(text) || StatusWord(text) == .yes
    }
}
