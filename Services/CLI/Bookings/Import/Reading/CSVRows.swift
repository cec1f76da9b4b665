import CarameloContract

/// Reads CSV, and detects its separator: the character that yields the most known headings, or else the most columns.
struct CSVRows: TextFormat {
    private static let separators = ",;\t|".utf8

    let notes: [String] = []
    private let rules: ListRules
    /// The start of the text, buffered until the separator is known.
    private var start: [UInt8] = []
    private var scanner: CSVScanner?

    var separator: UInt8 { scanner?.separator ?? UInt8(ascii: ",") }

    init(_ rules: ListRules) { self.rules = rules }

    mutating func take(_ bytes: [UInt8], isLast: Bool) -> SheetRows {
        if let rows = scanner?.take(bytes, isLast: isLast) { return SheetRows(rows: rows, isLast: isLast) }
        // Parse from the start each time, since more text may reveal another separator.
        start += bytes
        let best = candidates(isLast: isLast).max { $0.fit < $1.fit }
        guard let best,
            isLast || best.fit.isComplete || best.rows.count >= TableHeader.maxSearchedRows
                || start.count > Contract.maximumBodySize
        else { return SheetRows() }
        scanner = best.scanner
        start = []
        return SheetRows(rows: best.rows, isLast: isLast)
    }

    /// Parses the buffered text with each possible separator.
    private func candidates(isLast: Bool) -> [(scanner: CSVScanner, rows: [TableRow], fit: HeaderFit)] {
        var text = start
        var separators = Array(Self.separators)
        var line = 1
        // Excel writes and reads a first line such as `sep=;`, which names the separator.
        if text.count >= 6, text[5] == UInt8(ascii: "\n"), text[..<4].elementsEqual("sep=".utf8) {
            separators = [text[4]]
            text = Array(text[6...])
            line = 2
        }
        return separators.map { separator in
            var scanner = CSVScanner(separator: separator, line: line)
            let rows = scanner.take(text, isLast: isLast)
            let fit = rows.prefix(TableHeader.maxSearchedRows).map { HeaderFit($0.cells, rules) }.max()
            return (scanner, rows, fit ?? HeaderFit([], rules))
        }
    }
}
