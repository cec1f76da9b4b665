import CarameloWorkbook

/// What the values of a column are like.
struct ColumnProfile: Sendable {
    /// Of more different values only those are kept that may decide about a row.
    private static let limit = 300

    /// The different values, in the order of the file.
    private(set) var values: [String] = []
    private(set) var counts: [String: Int] = [:]
    /// How many cells are filled.
    private(set) var filled = 0
    private(set) var strikethroughCount = 0
    /// Cells that a spreadsheet has as dates, and those of them whose day may be a month.
    private(set) var dates = 0
    private(set) var swappableDates = 0
    /// Whether a date that a spreadsheet has left as text follows such cells. ``values`` may be full by then.
    private var hasLaterTextDate = false
    private(set) var hasJSONNumbers = false
    /// Whether a cell is a text with a whole number; see ``TableRow/hasIntegerText(at:)``.
    private(set) var hasIntegerTexts = false
    /// A value whose encoding had to be repaired.
    private(set) var repaired: String?

    mutating func add(_ row: TableRow, _ column: Int) {
        // Names and addresses differ in each row. Cleaning and counting them would double the time of an import.
        let raw = row.cells[column]
        let skipsCounting = values.count >= Self.limit && raw.utf8.first != 0x20 && !Self.mayAffectImport(raw)
        let value = skipsCounting ? raw : row[column]
        if value.isEmpty { return }
        filled += 1
        if let format = row.formats[column] {
            if format.isStruck { strikethroughCount += 1 }
            if format.isDate { dates += 1 }
            if format.isDate, Int(value.dropFirst(8).prefix(2)) ?? 0 <= 12 { swappableDates += 1 }
        }
        if swappableDates > 0, !hasLaterTextDate { hasLaterTextDate = Self.isTextDate(value) }
        if row.literals[column] != nil { hasJSONNumbers = true }
        if !hasIntegerTexts { hasIntegerTexts = row.hasIntegerText(at: column) }
        if skipsCounting { return }
        if let count = counts[value] {
            counts[value] = count + 1
        } else if hasRoom(for: value) {
            values.append(value)
            counts[value] = 1
            if repaired == nil, row.cells[column].repaired != row.cells[column] { repaired = value }
        }
    }

    private func hasRoom(for value: String) -> Bool {
        if values.count < Self.limit { return true }
        return values.count < 2 * Self.limit && Self.mayAffectImport(value)
    }

    private static func mayAffectImport(_ value: String) -> Bool {
        guard value.utf8.count <= 30 else { return false }
        if value.utf8.count == 3, ColumnUnit.foreignCurrency(in: value) != nil { return true }
        return StatusWord.mayBeExclusion(value) && StatusWord.isExclusion(value)
    }

    private static func isTextDate(_ value: String) -> Bool {
        !value.prefix(4).allSatisfy(\.isNumber) && ImportDate(value) != nil
    }

    /// A spreadsheet that expects the month first makes a date of `03/04/1992`, and leaves `25/04/1992` a text.
    func dayMonthSwapWarning(heading: String) -> String? {
        guard swappableDates > 0, hasLaterTextDate || values.contains(where: Self.isTextDate) else { return nil }
        return "only some cells of \(heading) are dates, and the others are text: "
            + "day and month may be swapped in \(swappableDates.counted("row"))"
    }

    /// Whether at least half of the different values pass a test.
    func mostly(_ test: (String) -> Bool) -> Bool { !values.isEmpty && values.count(where: test) * 2 >= values.count }
}

/// What a table holds, as far as it was read. It is the evidence by which the columns are judged.
struct TableProfile: Sendable {
    /// A line with one cell between the rows, such as `LISTA DE ESPERA`.
    struct Caption: Sendable {
        let line: Int
        let column: Int
        let text: String
        var rowsBelow = 0
    }

    private static let maxCaptions = 200
    private static let maxSamples = 20

    private(set) var header: TableHeader
    private var profiles: [ColumnProfile] = []
    private(set) var captions: [Caption] = []
    /// The first rows.
    private(set) var samples: [TableRow] = []
    /// Whether the last caption is the one above the next row.
    private var isBelowCaption = false

    init(_ header: TableHeader) { self.header = header }

    /// The number of columns, with those that have values and no heading.
    var width: Int { max(header.names.count, profiles.count) }

    /// A number that grows with each new column, value and caption.
    var distinctCount: Int { profiles.reduce(width) { $0 + $1.values.count } + captions.count { $0.rowsBelow > 0 } }

    subscript(column: Int) -> ColumnProfile { column < profiles.count ? profiles[column] : ColumnProfile() }

    mutating func add(_ table: TableRows) {
        header = table.header
        for row in table.rows where row.problem == nil {
            if let column = header.captionColumn(of: row) {
                addCaption(Caption(line: row.line, column: column, text: row[column]))
            } else if header.isJSON || isDataRow(row) {
                add(row)
            }
        }
    }

    private func isDataRow(_ row: TableRow) -> Bool {
        !row.beginsWithTotal && !header.isRepeated(by: row) && !header.isShifted(row)
    }

    private mutating func addCaption(_ caption: Caption) {
        guard caption.text.contains(where: \.isLetter) else { return }
        isBelowCaption = captions.count < Self.maxCaptions
        if isBelowCaption { captions.append(caption) }
    }

    private mutating func add(_ row: TableRow) {
        if samples.count < Self.maxSamples { samples.append(row) }
        if isBelowCaption { captions[captions.count - 1].rowsBelow += 1 }
        while profiles.count < row.cells.count { profiles.append(ColumnProfile()) }
        for column in row.cells.indices { profiles[column].add(row, column) }
    }
}

extension TableHeader {
    /// The column of a row's only cell, if the table is wide enough for that to be a caption.
    func captionColumn(of row: TableRow) -> Int? { isJSON || names.count < 3 ? nil : row.loneColumn }

    /// Whether a row has the headings again, as at the top of a page.
    func isRepeated(by other: TableRow) -> Bool { other.cells == row?.cells }

    /// Whether a row has more values than there are columns. Values after an empty cell are a note beside the table.
    func isShifted(_ other: TableRow) -> Bool {
        guard !isJSON, other.cells.count > names.count else { return false }
        return !other.cells[names.count].cleaned.isEmpty
    }
}
