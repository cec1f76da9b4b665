/// Parses a worksheet into rows of text.
final class SheetPart: XMLPart {
    /// The row limit is Excel's. The column limit is ours, and bounds the memory of sparse rows.
    private static let maximumRow = 1_048_576
    static let maximumColumns = 256

    private let values: CellValues
    private let conditional: ConditionalFormatsPart
    /// Whether values beyond the column limit are ignored instead of refused.
    private let isTruncating: Bool
    /// The last row of each merged range, keyed by the range's first cell.
    private let merges: [CellReference: Int]
    /// The merged ranges that may extend into the current row, keyed by column. Each of their rows repeats the value.
    private var openMerges: [Int: (text: String, format: Workbook.Format, lastRow: Int)] = [:]
    private var rows: [Workbook.Row] = []
    private var row = 0
    private var cells: [String] = []
    private var formats: [Int: Workbook.Format] = [:]
    private var column = 0
    private var type: String?
    private var style = 0
    private var hasFormula = false
    private var hasStruckRun = false
    private var isHidden = false

    init(
        _ path: String, values: CellValues, merges: [CellReference: Int], conditional: ConditionalFormatsPart,
        isTruncating: Bool
    )
        throws(WorkbookError)
    {
        self.isTruncating = isTruncating
        self.conditional = conditional
        self.values = values
        self.merges = merges
        try super.init(path)
    }

    /// Removes and returns the rows that have been parsed since the last call. Empty rows are omitted.
    func take() -> [Workbook.Row] {
        defer { rows = [] }
        return rows
    }

    override func start(_ name: String, _ attributes: XMLAttributes) throws(WorkbookError) {
        switch name {
        case "row":
            row = attributes["r"].flatMap { Int($0) } ?? row + 1
            cells = []
            formats = [:]
            column = 0
            isHidden = ["1", "true"].contains(attributes["hidden"])
            if !(1...Self.maximumRow).contains(row) { throw WorkbookError("it has more rows than Excel allows") }
        case "c":
            hasFormula = false
            hasStruckRun = false
            column = attributes["r"].flatMap { CellReference.column($0[...]) } ?? column + 1
            type = attributes["t"]
            style = attributes["s"].flatMap { Int($0) } ?? 0
        case "f": hasFormula = true
        // Some programs write a value and an inline text. Excel shows the text.
        case "is":
            _ = takeText()
            type = "inlineStr"
        case "strike": hasStruckRun = hasStruckRun || attributes.isOn
        default: break
        }
    }

    override func end(_ name: String) throws(WorkbookError) {
        switch name {
        case "c": try endCell()
        case "row": endRow()
        case "sheetData": isDone = true
        default: break
        }
    }

    private func endCell() throws(WorkbookError) {
        let stored = takeText()
        // A formula has no value if a program wrote it and no spreadsheet application has calculated it yet. A formula
        // whose result is an empty string has the type `str`.
        let isMissing = stored.isEmpty && hasFormula && type != "str"
        guard !stored.isEmpty || isMissing else { return }
        let text = isMissing ? "#CALC!" : try values.text(stored, type: type, style: style)
        guard column <= Self.maximumColumns else {
            if isTruncating || text.allSatisfy(\.isWhitespace) { return }
            throw WorkbookError(
                "row \(row) has a value in column \(column), but a sheet can have at most \(Self.maximumColumns) "
                    + "columns: delete the columns that are not needed, or save the sheet as \"CSV UTF-8\"")
        }
        var format = values.format(stored, type: type, style: style)
        if let annotation = conditional.annotation(column: column, row: row) { format.annotation = annotation }
        if hasStruckRun { format.isStruck = true }
        set(column, text, format)
        if let lastRow = merges[CellReference(column: column, row: row)] {
            openMerges[column] = (text, format, lastRow)
        }
    }

    private func endRow() {
        guard cells.contains(where: { !$0.isEmpty }) else { return }
        for (column, range) in openMerges {
            guard row <= range.lastRow else {
                openMerges[column] = nil
                continue
            }
            var format = range.format
            format.isMerged = merges[CellReference(column: column, row: row)] == nil
            set(column, range.text, format)
        }
        rows.append(Workbook.Row(number: row, cells: cells, formats: formats, isHidden: isHidden))
    }

    private func set(_ column: Int, _ text: String, _ format: Workbook.Format) {
        while cells.count < column { cells.append("") }
        cells[column - 1] = text
        formats[column - 1] = format == Workbook.Format() ? nil : format
    }
}
