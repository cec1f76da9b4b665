import CarameloCommandLine
import CarameloLanguages

/// A list of rows that need the user's attention, such as the refused rows. It counts all rows, but keeps only the
/// first 20 for printing.
struct RowList: Sendable {
    private static let limit = 20

    private var rows: [(location: RowLocation, text: String)] = []
    private var count = 0

    /// Adds a row. `text` is evaluated only if the row will be printed.
    mutating func add(_ location: RowLocation, _ text: @autoclosure () -> String) {
        count += 1
        if rows.count < Self.limit { rows.append((location, text())) }
    }

    func show(_ title: String, to output: Output) {
        guard count > 0 else { return }
        output.line(output.styled(title, .bold))
        for (location, text) in rows.sorted(by: { $0.location.serial < $1.location.serial }) {
            output.line("  " + "\(location.shown): \(text)".printable)
        }
        if count > rows.count {
            output.line("  and \(NumberFormat.count(count - rows.count)) more; --report lists all rows")
        }
    }
}
