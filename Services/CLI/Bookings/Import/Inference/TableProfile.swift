import CarameloWorkbook

/// Statistics and sample values of one column, from which its role is inferred.
struct ColumnProfile: Sendable {
    /// The number of distinct values to keep. Beyond this limit, only values that may affect the import are added, up
    /// to twice the limit.
    private static let limit = 300

    /// The distinct values, in the order of their first occurrence.
    private(set) var values: [String] = []
    private(set) var counts: [String: Int] = [:]
    /// The number of non-empty cells.
    private(set) var filled = 0
    private(set) var strikethroughCount = 0
    /// The number of cells that are formatted as dates, and the number of those whose day could also be a month.
    private(set) var dates = 0
    private(set) var swappableDates = 0
    /// Whether a date in text form follows a swappable date cell. This is tracked separately, because ``values`` may be
    /// full by then.
    private var hasLaterTextDate = false
    private(set) var hasJSONNumbers = false
    /// Whether any cell is a string that contains an integer; see ``TableRow/hasIntegerText(at:)``.
    private(set) var hasIntegerTexts = false
    /// The first value whose encoding had to be repaired.
    private(set) var repaired: String?

    mutating func add(_ row: TableRow, _ column: Int) {
        // Once the limit is reached, ordinary values are neither cleaned nor counted. Names and addresses differ in
        // each row, and processing all of them would double the time of an import.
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
            if repaired == nil, row.repairedColumns.contains(column) { repaired = value }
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

    /// Warns if a column mixes date cells with dates in text form. A spreadsheet that expects the month first converts
    /// `03/04/1992` to the wrong date, and leaves `25/04/1992` as text.
    func dayMonthSwapWarning(heading: String) -> String? {
        guard swappableDates > 0, hasLaterTextDate || values.contains(where: Self.isTextDate) else { return nil }
        return "only some cells of \(heading) are dates, and the others are text: "
            + "day and month may be swapped in \(swappableDates.counted("row"))"
    }

    /// Whether at least half of the distinct values pass a test.
    func mostly(_ test: (String) -> Bool) -> Bool { !values.isEmpty && values.count(where: test) * 2 >= values.count }
}

/// The header, the column profiles and the captions of a table, as far as it has been read. ``Layout`` infers the
/// column roles from them.
struct TableProfile: Sendable {
    /// A section caption: a line with a single cell between the rows, such as `LISTA DE ESPERA`.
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
    private(set) var hiddenRows = 0
    /// Whether the next row belongs to the last entry of ``captions``.
    private var isBelowCaption = false

    init(_ header: TableHeader) { self.header = header }

    /// The number of columns, including columns that have values but no heading.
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
        if row.isHidden { hiddenRows += 1 }
        if isBelowCaption { captions[captions.count - 1].rowsBelow += 1 }
        while profiles.count < row.cells.count { profiles.append(ColumnProfile()) }
        for column in row.cells.indices { profiles[column].add(row, column) }
    }
}

extension TableHeader {
    /// The column of a row's only non-empty cell, if the table is wide enough for that cell to be a caption.
    func captionColumn(of row: TableRow) -> Int? { isJSON || names.count < 3 ? nil : row.loneColumn }

    /// Whether a row repeats the header, as at the top of a printed page.
    func isRepeated(by other: TableRow) -> Bool { other.cells == row?.cells }

    /// Whether a row has more values than the header has columns. Extra values that follow an empty cell don't count,
    /// because they are a note beside the table.
    func isShifted(_ other: TableRow) -> Bool {
        guard !isJSON, other.cells.count > names.count else { return false }
        return !other.cells[names.count].cleaned.isEmpty
    }
}
