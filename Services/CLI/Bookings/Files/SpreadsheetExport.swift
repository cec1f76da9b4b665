import ArgumentParser
import CarameloCommandLine
import CarameloLanguages
import CarameloWorkbook

/// Streams a table to the target of an option `--output`: a file, or standard output for `-`.
final class SpreadsheetExport {
    private let title: String
    private let format: Spreadsheet.Format
    /// Nil for standard output.
    private let file: AtomicFile?
    private var writer: SpreadsheetWriter?
    private var isComplete = false

    /// - Throws: the exit status if the file cannot be created.
    init(to path: String, title: String) throws(ExitCode) {
        self.title = title
        format = path.lowercased().hasSuffix(".xlsx") ? .workbook : .csv(hasByteOrderMark: path != "-")
        file = path == "-" ? nil : try AtomicFile(path)
    }

    /// - Parameter headings: evaluated and written only in the first call.
    func add(_ rows: [[Spreadsheet.Cell]], headings: @autoclosure () -> [String]) throws(ExitCode) {
        if writer == nil { writer = SpreadsheetWriter(title: title, headings: headings(), format: format) }
        let piece: [UInt8]
        do {
            piece = try writer?.add(rows) ?? []
        } catch {
            let limit = NumberFormat.count(SpreadsheetWriter.maxWorkbookRows)
            Output.error.line("bookings: Excel holds at most \(limit) rows. Choose fewer days, or a .csv file.")
            throw .failure
        }
        try write(piece)
    }

    func finish() throws(ExitCode) {
        try write(writer?.finish() ?? [])
        try file?.commit()
        isComplete = true
        guard let file else { return }
        let count = writer?.rowCount ?? 0
        Output.standard.line(
            "\(NumberFormat.count(count)) row\(count == 1 ? "" : "s") written to \(file.path.printable)")
    }

    /// Removes the partial file and prints an error, unless ``finish()`` has succeeded.
    func discardIfIncomplete() {
        guard !isComplete else { return }
        if let file {
            file.discard()
            Output.error.line("bookings: \(file.path.printable) was not written.")
        } else if writer != nil {
            Output.error.line("bookings: the output is incomplete.")
        }
    }

    private func write(_ bytes: [UInt8]) throws(ExitCode) {
        if let file { try file.write(bytes) } else { Output.standard.write(bytes) }
    }
}
