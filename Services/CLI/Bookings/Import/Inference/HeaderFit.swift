import CarameloContract

/// Scores a row as a candidate for the header row. A greater value is a better candidate.
struct HeaderFit: Comparable {
    /// Whether the row names all required fields.
    let isComplete: Bool
    /// The number of fields that the row names.
    let fields: Int
    /// Whether the row has the exact headings of an exported timetable. Those are stronger evidence than other
    /// headings, which also occur in titles and unrelated tables.
    private(set) var hasExportedNames = false
    /// The number of cells that contain a letter.
    private let width: Int

    init(_ cells: [String], _ rules: ListRules) {
        // Very long cells are not headings. The column index is -1, so that a mapping by position, such as `#3` in
        // `--columns`, does not match every row.
        let headings = cells.filter { $0.utf8.count <= 200 }.map { Heading($0.cleaned, at: -1) }
        width = headings.count { $0.text.contains(where: \.isLetter) }
        if rules.purpose == .timetable {
            let columns = Set(headings.compactMap { TimetableColumn(heading: $0.text) })
            fields = columns.count
            isComplete = columns.count > 1 && columns.contains(.flightID)
            let exported = Set(headings.compactMap { TimetableColumn(exportedName: $0.text) })
            hasExportedNames = exported.count > (exported.contains(.flightID) ? 1 : 2)
            return
        }
        if rules.purpose == .tariff {
            let columns = Set(headings.compactMap { TariffColumn(heading: $0.text) })
            fields = columns.count
            isComplete = columns.contains(.name) && !columns.isDisjoint(with: TariffColumn.effects)
            return
        }
        let found = Set(
            headings.filter { !AddressSyntax.isUsable($0.text) }.compactMap { rules.likelyRole(of: $0)?.field })
        fields = found.count
        isComplete = fields > 0 && rules.missing(besides: found).isEmpty
    }

    /// Whether the row names enough fields to be the header of the kind of list that is being read.
    var isPlausible: Bool { isComplete || fields >= 3 }

    /// The sort key. A row with a single cell ranks lowest, because it is probably a title, even if it names a field.
    private var rank: (Int, Int, Int) { (isComplete ? 2 : width > 1 ? 1 : 0, fields, width) }

    static func < (left: HeaderFit, right: HeaderFit) -> Bool { left.rank < right.rank }
}
