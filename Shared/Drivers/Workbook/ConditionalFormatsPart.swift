/// Finds the cells of a worksheet to which conditional formatting may add a ``TimeAnnotation``. The rules follow the
/// rows, so they need a separate pass. Their formulas are not evaluated.
final class ConditionalFormatsPart: XMLPart {
    private let annotations: [Int: TimeAnnotation]
    /// The ranges of the current rules, such as `A2:B9 D:D`.
    private var ranges = ""
    /// The affected cells, by column. Several ranges in one column are joined.
    private var columns: [Int: (rows: ClosedRange<Int>, annotation: TimeAnnotation)] = [:]

    /// - Parameter annotations: see ``StylesPart/conditionalAnnotations``.
    init(_ path: String, annotations: [Int: TimeAnnotation]) throws(WorkbookError) {
        self.annotations = annotations
        try super.init(path)
    }

    func annotation(column: Int, row: Int) -> TimeAnnotation? {
        columns[column].flatMap { $0.rows.contains(row) ? $0.annotation : nil }
    }

    override func start(_ name: String, _ attributes: XMLAttributes) throws(WorkbookError) {
        if name == "conditionalFormatting" { ranges = attributes["sqref"] ?? "" }
        guard name == "cfRule", let id = attributes["dxfId"].flatMap({ Int($0) }), let annotation = annotations[id]
        else { return }
        for range in ranges.split(separator: " ") {
            let corners = range.filter { $0 != "$" }.split(separator: ":")
            let letters = corners.compactMap(CellReference.column)
            let numbers = corners.compactMap { Int($0.drop(while: \.isLetter)) }
            let (first, last) = (numbers.min() ?? 1, numbers.max() ?? .max)
            let lastColumn = min(letters.max() ?? .max, SheetPart.maximumColumns)
            for column in stride(from: letters.min() ?? 1, through: lastColumn, by: 1) {
                let rows = columns[column]?.rows ?? first...last
                columns[column] = (min(first, rows.lowerBound)...max(last, rows.upperBound), annotation)
            }
        }
        // Further rules for the same ranges add nothing.
        ranges = ""
    }
}
