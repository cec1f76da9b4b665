import CarameloCommandLine
import CarameloLanguages

/// Rows of one kind that people should look at. The first few are listed.
struct RowList: Sendable {
    private static let limit = 20

    private var rows: [(place: RowPlace, text: String)] = []
    private var count = 0

    /// Adds a row. Its text is only made when it is shown.
    mutating func add(_ place: RowPlace, _ text: @autoclosure () -> String) {
        count += 1
        if rows.count < Self.limit { rows.append((place, text())) }
    }

    func show(_ title: String, to output: Output) {
        guard count > 0 else { return }
        output.line(output.styled(title, .bold))
        for (place, text) in rows.sorted(by: { $0.place.serial < $1.place.serial }) {
            output.line("  " + "\(place.shown): \(text)".printable)
        }
        if count > rows.count {
            output.line("  and \(NumberFormat.count(count - rows.count)) more; --report lists all rows")
        }
    }
}
