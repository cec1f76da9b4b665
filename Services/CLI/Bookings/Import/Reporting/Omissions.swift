import CarameloCommandLine
import CarameloLanguages

/// Counts and names what a file has besides the rows that are checked: rows that are left out, other lines, and sheets.
struct Omissions: Sendable {
    /// Rows that are left out, for example because of their status.
    private(set) var rows = 0
    /// Titles, totals, captions and notes.
    private(set) var lines = 0
    private(set) var sheets: [LeftSheet] = []
    private var rowList = RowList()
    private var lineList = RowList()

    init() {}

    init(_ list: JudgedList) {
        lines = list.layouts.reduce(0) { $0 + $1.table.header.titles.count }
        sheets = list.survey.leftSheets
    }

    /// Notes a record if it is left out.
    mutating func add(_ record: ImportRecord) {
        switch record.verdict {
        case .leftOut(let why):
            rows += 1
            rowList.add(record.place, why)
        case .aside(let why):
            lines += 1
            lineList.add(record.place, why)
        case .taken, .unreadable, .problem: break
        }
    }

    func showLists(to output: Output) {
        rowList.show("Left out:", to: output)
        lineList.show("Other lines, which are skipped:", to: output)
    }

    /// The lines of a summary.
    var sentences: [String] {
        var sentences: [String] = []
        if rows > 0 { sentences.append("\(NumberFormat.count(rows)) left out") }
        if lines > 0 { sentences.append("\(lines.counted("other line")): titles, totals or notes") }
        guard !sheets.isEmpty else { return sentences }
        let count = sheets.reduce(0) { $0 + $1.rows }.counted("row")
        return sentences + ["\(sheets.count.counted("sheet")) with \(count) not read: \(sheets.map(\.name).listed)"]
    }
}

extension ImportRecord.Verdict {
    /// How `--report` and `--json` tell of a row that is not checked; nil for one that is.
    var entry: (outcome: String, reason: String, advice: String)? {
        switch self {
        case .taken: nil
        case .unreadable(let why), .problem(let why): ("problem", why, ImportAdvice.decide)
        case .leftOut(let why): (ImportReportFile.leftOut, why, "nothing; to send the row anyway, clear its outcome")
        case .aside(let why): (ImportReportFile.leftOut, why, "")
        }
    }

    /// Whether the line is a row of the list.
    var isRow: Bool { if case .aside = self { false } else { true } }
}
