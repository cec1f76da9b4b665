import ArgumentParser
import CarameloCommandLine
import CarameloContract
import CarameloWorkbook
import Glibc

extension Spreadsheet {
    /// Checks the value of an option `--output`.
    static func check(_ path: String?) throws {
        guard let path, path != "-" else { return }
        guard path.lowercased().hasSuffix(".csv") || path.lowercased().hasSuffix(".xlsx") else {
            throw ValidationError("--output takes a file whose name ends in .csv or .xlsx, or - for CSV.")
        }
    }

    /// Writes it into a file, or as CSV to standard output for `-`.
    /// - Throws: the exit status if it fails.
    func save(to path: String) throws {
        if path == "-" { return Output.standard.write(csv) }
        let bytes = path.lowercased().hasSuffix(".xlsx") ? workbook : Self.byteOrderMark + csv
        if let file = fopen(path, "we") {
            let isWritten = fwrite(bytes, 1, bytes.count, file) == bytes.count
            if fclose(file) == 0, isWritten {
                return Output.standard.line("\(rows.count.counted("row")) written to \(path.printable)")
            }
        }
        Output.error.line("bookings: --output \(path.printable): \(String(cString: strerror(errno)))")
        throw ExitCode(73)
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
