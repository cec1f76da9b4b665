import CarameloCommandLine
import CarameloLanguages

/// Counts and lists the parts of a file that an import skips: rows that are left out, lines that are not data rows, and
/// sheets that are not read.
struct SkippedContent: Sendable {
    /// The number of rows that are left out, for example because their status is `cancelled`.
    private(set) var leftOutRows = 0
    /// The number of lines that are not data rows: titles, totals, captions and notes.
    private(set) var otherLines = 0
    private(set) var sheets: [SkippedSheet] = []
    private var leftOutList = RowList()
    private var otherLineList = RowList()

    init() {}

    /// Starts with the titles and the skipped sheets, which are known before any row is read.
    init(_ list: InferredList) {
        otherLines = list.layouts.reduce(0) { $0 + $1.table.header.titles.count }
        sheets = list.profile.skippedSheets
    }

    /// Counts a record if it is left out or is not a data row. Other records are ignored.
    mutating func add(_ record: ImportRecord) {
        switch record.disposition {
        case .leftOut(let reason):
            leftOutRows += 1
            leftOutList.add(record.location, reason)
        case .notARow(let reason):
            otherLines += 1
            otherLineList.add(record.location, reason)
        case .accepted, .unreadable, .problem: break
        }
    }

    func showLists(to output: Output) {
        leftOutList.show("Left out:", to: output)
        otherLineList.show("Other lines, which are skipped:", to: output)
    }

    /// One line for each kind of skipped content, for the summary of the import.
    var summaryLines: [String] {
        var summaryLines: [String] = []
        if leftOutRows > 0 { summaryLines.append("\(NumberFormat.count(leftOutRows)) left out") }
        if otherLines > 0 { summaryLines.append("\(otherLines.counted("other line")): titles, totals or notes") }
        guard !sheets.isEmpty else { return summaryLines }
        let count = sheets.reduce(0) { $0 + $1.rows }.counted("row")
        return summaryLines + ["\(sheets.count.counted("sheet")) with \(count) not read: \(sheets.map(\.name).listed)"]
    }
}

extension ImportRecord.Disposition {
    /// The entry in `--report` and `--json` for a row that is excluded before validation; nil for an accepted row.
    var reportEntry: (outcome: String, reason: String, advice: String)? {
        switch self {
        case .accepted: nil
        case .unreadable(let reason), .problem(let reason): ("problem", reason, ImportAdvice.decide)
        case .leftOut(let reason):
            (ImportReportFile.leftOut, reason, "nothing; to send the row anyway, clear its outcome")
        case .notARow(let reason): (ImportReportFile.leftOut, reason, "")
        }
    }

    /// Whether the line is a data row, as opposed to a total, a caption or a note.
    var isRow: Bool { if case .notARow = self { false } else { true } }
}
