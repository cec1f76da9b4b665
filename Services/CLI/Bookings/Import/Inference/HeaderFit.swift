import CarameloContract

/// How well a row can be the headings of a list. The greater fit is the better one.
struct HeaderFit: Comparable {
    /// Whether it names all required fields.
    let isComplete: Bool
    /// The number of fields it names.
    let fields: Int
    /// Whether it has the columns of a timetable under their exported names. Other words also occur in titles and in
    /// unrelated tables.
    private(set) var hasExportedNames = false
    /// The number of its cells that have a letter.
    private let width: Int

    init(_ cells: [String], _ rules: ListRules) {
        // A sentence is no heading. `#3` in `--columns` fits any row, and so tells nothing here.
        let headings = cells.filter { $0.utf8.count <= 200 }.map { Heading($0.repaired.cleaned, at: -1) }
        width = headings.count { $0.text.contains(where: \.isLetter) }
        if rules.purpose == .timetable {
            let columns = Set(headings.compactMap { TimetableColumn(heading: $0.text) })
            fields = columns.count
            isComplete = columns.count > 1 && columns.contains(.flightID)
            let exported = Set(headings.compactMap { TimetableColumn(exportedName: $0.text) })
            hasExportedNames = exported.count > (exported.contains(.flightID) ? 1 : 2)
            return
        }
        let found = Set(
            headings.filter { !AddressSyntax.isUsable($0.text) }.compactMap { rules.likelyRole(of: $0)?.field })
        fields = found.count
        isComplete = fields > 0 && rules.missing(besides: found).isEmpty
    }

    /// Whether it names enough fields to be the headings of a list like this one.
    var isPlausible: Bool { isComplete || fields >= 3 }

    /// A single cell is probably a title, even if it names a field.
    private var rank: (Int, Int, Int) { (isComplete ? 2 : width > 1 ? 1 : 0, fields, width) }

    static func < (left: HeaderFit, right: HeaderFit) -> Bool { left.rank < right.rank }
}
