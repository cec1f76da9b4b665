import ArgumentParser
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloWorkbook

extension Spreadsheet {
    /// Checks the value of an option `--output`.
    static func check(_ path: String?) throws {
        guard let path, path != "-" else { return }
        guard path.lowercased().hasSuffix(".csv") || path.lowercased().hasSuffix(".xlsx") else {
            throw ValidationError("--output takes a file whose name ends in .csv or .xlsx, or - for CSV.")
        }
    }

    /// Writes the spreadsheet to a file, or as CSV to standard output for `-`.
    /// - Throws: the exit status if writing fails. An existing file of that name is then unchanged.
    func save(to path: String) throws {
        if path == "-" { return Output.standard.write(csv) }
        let file = try AtomicFile(path)
        try file.write(path.lowercased().hasSuffix(".xlsx") ? workbook : Self.byteOrderMark + csv)
        try file.commit()
        Output.standard.line("\(rows.count.counted("row")) written to \(path.printable)")
    }
}

extension Spreadsheet.Cell {
    /// The cell as a table on the terminal shows it.
    var text: String { text(in: Installation.currency) }

    func text(in currency: Currency) -> String {
        switch self {
        case .text(let text): text
        case .number(let number): "\(number)"
        case .amount(let hundredths): currency.write(hundredths)
        case .day(let day): day.description
        }
    }
}
