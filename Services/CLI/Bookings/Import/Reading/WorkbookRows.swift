import CarameloContract
import CarameloWorkbook

/// A sheet of the workbook that is not imported. It is reported, in case the user has overlooked it.
struct SkippedSheet: Sendable, Equatable {
    let name: String
    /// The number of rows, not counting a header and the titles above it.
    let rows: Int
    /// Whether the sheet is visible and has a plausible header, so that it could be imported too.
    let isList: Bool
    /// See ``HeaderFit/hasExportedNames``.
    var hasExportedNames = false
    /// Whether the sheet is a list, or is visible and has rows that look like the continuation of one.
    var hasPassengers = false

    var sentence: String { "the sheet \(name.shown) with \(rows.counted("row")) is left out" }
}

/// Reads the rows of a workbook's selected sheets, one sheet after another.
final class WorkbookRows: RowSource {
    private let workbook: Workbook
    private let rules: ListRules
    private let chosen: [String]
    /// The index of the open sheet in ``chosen``.
    private var current = 0
    let notes: [String] = []

    /// Spreadsheets in locales with a decimal comma don't split at commas.
    let separator = UInt8(ascii: ";")
    var fractionRead: Double? { min(1, (Double(current) + workbook.share) / Double(chosen.count)) }

    init(path: String, _ rules: ListRules) throws(ImportFailure) {
        let named = rules.options.sheets
        let workbook = try Self.mappingErrors { () throws(WorkbookError) in try Workbook(path: path, sheet: named.first)
        }
        self.workbook = workbook
        self.rules = rules
        chosen = named.isEmpty ? [workbook.sheet] : named.distinct
    }

    func next() throws(ImportFailure) -> SheetRows? {
        guard current < chosen.count else { return nil }
        let sheet = chosen[current]
        let rows = try Self.mappingErrors { () throws(WorkbookError) in
            if workbook.sheet != sheet { try workbook.open(sheet) }
            return try workbook.next()
        }
        if rows.isEmpty { current += 1 }
        return SheetRows(sheet: sheet, rows: rows.map(TableRow.init), isLast: rows.isEmpty)
    }

    /// Returns the non-empty sheets that are not selected. ``next()`` must not be called afterwards, because this
    /// method opens those sheets.
    func skippedSheets() throws(ImportFailure) -> [SkippedSheet] {
        var sheets: [SkippedSheet] = []
        for name in workbook.visibleSheets + workbook.hiddenSheets where !chosen.contains(name) {
            let sheet = try Self.mappingErrors { () throws(WorkbookError) in try count(name) }
            if sheet.rows > 0 { sheets.append(sheet) }
        }
        return sheets
    }

    private func count(_ name: String) throws(WorkbookError) -> SkippedSheet {
        try workbook.open(name, truncating: true)
        var start: [Workbook.Row] = []
        var count = 0
        while case let rows = try workbook.next(), !rows.isEmpty {
            start += rows.prefix(TableHeader.maxSearchedRows - start.count)
            count += rows.count
        }
        let fits = start.map { HeaderFit($0.cells, rules) }
        let header = fits.firstIndex(where: \.isPlausible)
        let isVisible = workbook.visibleSheets.contains(name)
        let hasRowWithAddress = start.contains { row in
            row.cells.count { !$0.isEmpty } >= 3 && row.cells.contains(where: AddressSyntax.isComplete)
        }
        return SkippedSheet(
            name: name, rows: count - (header.map { $0 + 1 } ?? 0), isList: isVisible && header != nil,
            hasExportedNames: fits.contains(where: \.hasExportedNames),
            hasPassengers: isVisible && (header != nil || hasRowWithAddress))
    }

    private static func mappingErrors<Value>(_ body: () throws(WorkbookError) -> Value) throws(ImportFailure) -> Value {
        do { return try body() } catch { throw ImportFailure(error.message, status: error.isLocal ? 74 : 65) }
    }
}

extension TableRow {
    fileprivate init(_ row: Workbook.Row) {
        self.init(line: row.number, cells: row.cells, formats: row.formats, isHidden: row.isHidden)
    }
}
