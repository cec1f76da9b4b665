import CarameloCommandLine
import CarameloLanguages

/// Counts and names what a file has besides the rows that are checked: rows that are left out, other lines, and sheets.
struct SkippedContent: Sendable {
    /// Rows that are left out, for example because of their status.
    private(set) var leftOutRows = 0
    /// Titles, totals, captions and notes.
    private(set) var otherLines = 0
    private(set) var sheets: [SkippedSheet] = []
    private var leftOutList = RowList()
    private var otherLineList = RowList()

    init() {}

    init(_ list: InferredList) {
        otherLines = list.layouts.reduce(0) { $0 + $1.table.header.titles.count }
        sheets = list.profile.skippedSheets
    }

    /// Notes a record if it is left out.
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

    /// The lines of a summary.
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
    /// How `--report` and `--json` tell of a row that is not checked; nil for one that is.
    var reportEntry: (outcome: String, reason: String, advice: String)? {
        switch self {
        case .accepted: nil
        case .unreadable(let reason), .problem(let reason): ("problem", reason, ImportAdvice.decide)
        case .leftOut(let reason):
            (ImportReportFile.leftOut, reason, "nothing; to send the row anyway, clear its outcome")
        case .notARow(let reason): (ImportReportFile.leftOut, reason, "")
        }
    }

    /// Whether the line is a row of the list.
    var isRow: Bool { if case .notARow = self { false } else { true } }
}
