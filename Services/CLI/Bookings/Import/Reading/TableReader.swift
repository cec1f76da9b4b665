import CarameloWorkbook

/// The header row of a table, and the titles above it.
struct TableHeader: Sendable, Equatable {
    /// The headings must be within this many rows.
    static let maxSearchedRows = 20

    /// The name of the sheet; nil for a text file.
    let sheet: String?
    /// The header row; nil for JSON, where the keys are the headings.
    let row: TableRow?
    let names: [String]
    var titles: [TableRow] = []

    var isJSON: Bool { row == nil }
}

/// A batch of rows of a table, with the table's header.
struct TableRows {
    let header: TableHeader
    let rows: [TableRow]
    /// Whether no rows of this table follow.
    let isLast: Bool
}

/// Finds the header row of each sheet, and returns the non-blank rows below it.
struct TableReader {
    let source: any RowSource
    private let rules: ListRules
    private var header: TableHeader?
    /// The rows that are buffered until the header is found.
    private var start: [TableRow] = []

    init(_ file: ImportFile, _ rules: ListRules) async throws(ImportFailure) {
        source = try await file.rows(rules)
        self.rules = rules
    }

    /// Returns the next batch of rows, which may be empty; nil at the end of the file.
    mutating func next() async throws(ImportFailure) -> TableRows? {
        while var found = try await source.next() {
            for index in found.rows.indices { found.rows[index].repairGarbledText() }
            if let names = found.names {
                let header = TableHeader(sheet: nil, row: nil, names: names)
                return TableRows(header: header, rows: found.rows, isLast: found.isLast)
            }
            start += found.rows.filter { !$0.isBlank }
            if header == nil { findHeader(of: found.sheet, isLast: found.isLast) }
            guard let header else { continue }
            defer { start = [] }
            if found.isLast { self.header = nil }
            return TableRows(header: header, rows: start, isLast: found.isLast)
        }
        return nil
    }

    /// Selects the first row that names all required fields as the header, or else the best candidate.
    private mutating func findHeader(of sheet: String?, isLast: Bool) {
        let fits = start.prefix(TableHeader.maxSearchedRows).map { HeaderFit($0.cells, rules) }
        let complete = fits.firstIndex { $0.isComplete && $0.hasExportedNames } ?? fits.firstIndex(where: \.isComplete)
        guard complete != nil || isLast || fits.count == TableHeader.maxSearchedRows,
            var index = complete ?? fits.indices.max(by: { fits[$0] < fits[$1] })
        else { return }
        // If the header spans two rows, use the lower row. It has the more specific headings, and inherits the merged
        // cells of the upper row.
        if index + 1 < fits.count, fits[index + 1].isComplete,
            start[index + 1].formats.values.contains(where: \.isMerged)
        {
            index += 1
        }
        let row = start[index]
        header = TableHeader(
            sheet: sheet, row: row, names: row.cells.map(\.cleaned), titles: Array(start[..<index]))
        start.removeFirst(index + 1)
    }
}
