import CarameloWorkbook

/// The headings of a table, and what stands above them.
struct TableHeader: Sendable, Equatable {
    /// The headings must be within this many rows.
    static let maxSearchedRows = 20

    /// Nil in a text file.
    let sheet: String?
    /// The row of the headings; nil in JSON, where each value has its name.
    let row: TableRow?
    let names: [String]
    var titles: [TableRow] = []

    var isJSON: Bool { row == nil }
}

/// Some rows of a table, with their headings.
struct TableRows {
    let header: TableHeader
    let rows: [TableRow]
    /// Whether no rows of this table follow.
    let isLast: Bool
}

/// Finds the headings of each sheet, and returns the rows below them without blank ones.
struct TableReader {
    let source: any RowSource
    private let rules: ListRules
    private var header: TableHeader?
    /// The rows before the headings are found.
    private var start: [TableRow] = []

    init(_ file: ImportFile, _ rules: ListRules) async throws(ImportFailure) {
        source = try await file.rows(rules)
        self.rules = rules
    }

    /// The next rows, which may be none yet; nil at the end.
    mutating func next() async throws(ImportFailure) -> TableRows? {
        while let found = try await source.next() {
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

    /// Takes the first row that names all required fields. If there is none, it takes the one that comes closest.
    private mutating func findHeader(of sheet: String?, isLast: Bool) {
        let fits = start.prefix(TableHeader.maxSearchedRows).map { HeaderFit($0.cells, rules) }
        let complete = fits.firstIndex { $0.isComplete && $0.hasExportedNames } ?? fits.firstIndex(where: \.isComplete)
        guard complete != nil || isLast || fits.count == TableHeader.maxSearchedRows,
            var index = complete ?? fits.indices.max(by: { fits[$0] < fits[$1] })
        else { return }
        // Headings of two rows: the lower one has the merged cells of the upper one, and the finer headings.
        if index + 1 < fits.count, fits[index + 1].isComplete,
            start[index + 1].formats.values.contains(where: \.isMerged)
        {
            index += 1
        }
        let row = start[index]
        header = TableHeader(
            sheet: sheet, row: row, names: row.cells.map(\.repaired.cleaned), titles: Array(start[..<index]))
        start.removeFirst(index + 1)
    }
}
