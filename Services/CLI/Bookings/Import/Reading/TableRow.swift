import CarameloWorkbook

/// One row of cells, from CSV, a workbook or JSON.
struct TableRow: Sendable, Equatable {
    /// The type of a value in JSON.
    enum Literal: Sendable { case integer, decimal, flag, list }

    /// The number of the row's first line, starting at 1.
    let line: Int
    var cells: [String]
    /// The reason why the row can't be parsed; nil for a valid row.
    var problem: String?
    /// The formats of a workbook's cells, by column. Plain cells have none.
    var formats: [Int: Workbook.Format] = [:]
    /// Whether a workbook hides the row, for example by a filter.
    var isHidden = false
    /// The columns whose text ``TableReader`` has repaired.
    var repairedColumns: [Int] = []
    /// The types of the JSON values that are not strings, by column.
    var literals: [Int: Literal] = [:]

    /// Whether all cells are empty or blank.
    var isBlank: Bool { problem == nil && cells.allSatisfy(\.cleaned.isEmpty) }

    /// The cleaned text of a cell; empty for a placeholder such as `N/A`.
    subscript(column: Int) -> String {
        guard column < cells.count else { return "" }
        let text = cells[column].cleaned
        return text.isPlaceholder ? "" : text
    }

    /// Whether a cell is a string that contains a nonzero integer. Many programs write large integers as strings in
    /// JSON.
    func hasIntegerText(at column: Int) -> Bool {
        let digits = cells[column].utf8.drop { " +-".utf8.contains($0) }.reversed().drop { $0 == UInt8(ascii: " ") }
        return literals[column] == nil && digits.allSatisfy("0123456789".utf8.contains)
            && digits.contains { $0 != UInt8(ascii: "0") }
    }

    /// The cells that are not empty, for messages.
    var text: String { cells.map(\.cleaned).filter { !$0.isEmpty }.joined(separator: " ") }

    /// The column of the only non-empty cell, as in a title; nil if the row has none or several.
    var loneColumn: Int? {
        guard let first = cells.firstIndex(where: { !$0.isEmpty }) else { return nil }
        return cells[(first + 1)...].allSatisfy(\.cleaned.isEmpty) ? first : nil
    }

    /// Whether the first non-empty cell has the word "total" or "subtotal" among its first two words.
    var beginsWithTotal: Bool {
        guard let first = cells.first(where: { !$0.isEmpty }), let initial = first.utf8.first, first.utf8.count < 30,
            "TtSsGg".utf8.contains(initial), first.utf8.contains(where: { $0 | 0x20 == UInt8(ascii: "t") })
        else { return false }
        return first.words.prefix(2).contains { ["total", "subtotal"].contains($0.singular) }
    }
}

/// A batch of rows of one sheet. A text file counts as one sheet without a name.
struct SheetRows {
    var sheet: String?
    /// The JSON keys seen so far; nil for formats that have a header row.
    var names: [String]?
    var rows: [TableRow] = []
    /// Whether no rows of this sheet follow.
    var isLast = false
}
