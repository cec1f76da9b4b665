import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// Counts and reports the result of each row of `bookings comment --file`.
struct CommentResults {
    enum Outcome: String, CaseIterable {
        case kept, refused, problem, valid
        /// A comment with a later date on the same booking is sent instead.
        case replaced
    }

    /// One row, as `--json` prints it.
    private struct Row: Encodable {
        let line: Int
        let sheet: String?
        let requestID: String?
        let status: String
        let problem: String?

        private enum CodingKeys: String, CodingKey {
            case line, sheet, status, problem
            case requestID = "request_id"
        }
    }

    private let isJSON: Bool
    private var skippedContent: SkippedContent
    private var counts: [Outcome: Int] = [:]
    var file: ImportReportFile?

    /// The number of rows so far, including the rows that are left out.
    var rows: Int { counts.values.reduce(skippedContent.leftOutRows, +) }
    var failed: Int { self[.refused] + self[.problem] }

    subscript(outcome: Outcome) -> Int { counts[outcome] ?? 0 }

    init(_ list: InferredList, isJSON: Bool) {
        self.isJSON = isJSON
        skippedContent = SkippedContent(list)
    }

    mutating func add(_ record: ImportRecord, _ outcome: Outcome, _ reason: String? = nil) {
        let isFailed = outcome == .refused || outcome == .problem
        counts[outcome, default: 0] += 1
        if isFailed, !isJSON { Output.error.line("\(record.location.shown): \(reason ?? "")".printable) }
        report(
            record, outcome.rawValue, reason,
            record.disposition.reportEntry?.advice ?? (isFailed ? ImportAdvice.correct : ""))
    }

    /// Reports a record that its disposition excludes from sending.
    mutating func exclude(_ record: ImportRecord) {
        guard let entry = record.disposition.reportEntry else { return }
        if entry.outcome == Outcome.problem.rawValue { return add(record, .problem, entry.reason) }
        skippedContent.add(record)
        report(record, entry.outcome, entry.reason, entry.advice)
    }

    private mutating func report(_ record: ImportRecord, _ status: String, _ reason: String?, _ advice: String) {
        file?.add(record.location, status, reason ?? "", advice, record.values)
        guard isJSON, record.disposition.isRow else { return }
        let id = record.values.text(.requestID)
        let location = record.location
        let row = Row(
            line: location.line, sheet: location.sheet, requestID: id.isEmpty ? nil : id, status: status,
            problem: reason)
        Output.standard.line(JSON.encode(row))
    }

    /// Prints the summary.
    func show(to output: Output, isSent: Bool) {
        if isJSON {
            var summary = [
                "rows": rows, "left_out": skippedContent.leftOutRows, "other_lines": skippedContent.otherLines,
                "other_sheets": skippedContent.sheets.count,
            ]
            for outcome in Outcome.allCases {
                summary[outcome == .problem ? "problems" : outcome.rawValue] = self[outcome]
            }
            return output.line(JSON.encode(["summary": summary]))
        }
        skippedContent.showLists(to: output)
        let good = isSent ? "kept: \(NumberFormat.count(self[.kept]))" : "to send: \(NumberFormat.count(self[.valid]))"
        output.line("Comments \(good), refused: \(NumberFormat.count(failed)).")
        if self[.replaced] > 0 { output.line("· \(NumberFormat.count(self[.replaced])) replaced by later comments") }
        for sentence in skippedContent.summaryLines { output.line("· " + sentence) }
    }
}
