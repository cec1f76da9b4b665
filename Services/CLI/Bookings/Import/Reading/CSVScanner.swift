import CarameloContract

/// Parses CSV by RFC 4180, but allows blanks beside quotes.
///
/// After a malformed row, the scanner resumes at the next line. The usual cause is a stray quote, which would otherwise
/// swallow everything up to the next quote.
struct CSVScanner {
    private enum State {
        /// `start` is before the value of a cell, and `plain` is inside an unquoted value.
        case start, plain
        /// `quoted` is inside quotes. `quote` follows a quote that may be the first half of an escaped quote. `closed`
        /// follows the closing quote.
        case quoted, quote, closed
        /// Skips the rest of a malformed line.
        case skipping
    }

    private static let quote = UInt8(ascii: "\"")
    private static let newline = UInt8(ascii: "\n")
    let separator: UInt8
    private var state = State.start
    private var line: Int
    /// The bytes of the current row. If it is malformed, they are scanned again from its second line.
    private var row: [UInt8] = []
    private var cells: [String] = []
    private var cell: [UInt8] = []

    /// - Parameter line: the number of the first line.
    init(separator: UInt8, line: Int = 1) {
        self.separator = separator
        self.line = line
    }

    /// Parses the next bytes, and returns the completed rows without empty lines. Lines must end with `\n`.
    mutating func take(_ bytes: [UInt8], isLast: Bool) -> [TableRow] {
        var rows: [TableRow] = []
        for byte in bytes { add(byte, to: &rows) }
        guard isLast else { return rows }
        while state == .quoted { refuse("a quote is not closed", &rows) }
        if !row.isEmpty { add(Self.newline, to: &rows) }
        return rows
    }

    private mutating func add(_ byte: UInt8, to rows: inout [TableRow]) {
        if state == .skipping {
            if byte == Self.newline {
                state = .start
                line += 1
            }
            return
        }
        row.append(byte)
        guard row.count <= Contract.maximumBodySize else {
            return refuse(
                "the row is longer than \(Contract.maximumBodySize / 1024) KiB: is a quote not closed?", &rows)
        }
        switch (state, byte) {
        case (.quoted, Self.quote): state = .quote
        case (.quote, Self.quote):
            cell.append(byte)
            state = .quoted
        case (.quoted, _): cell.append(byte)
        case (_, separator), (_, Self.newline): endCell(byte, &rows)
        case (.start, Self.quote):
            cell = []
            state = .quoted
        case (.start, 0x20), (.start, 0x09): cell.append(byte)
        case (.quote, 0x20), (.quote, 0x09), (.closed, 0x20), (.closed, 0x09): state = .closed
        case (.quote, _), (.closed, _): refuse("text follows a closing quote", &rows)
        case (_, Self.quote): refuse("a quote inside a value: quote the whole value, and double the inner quote", &rows)
        default:
            cell.append(byte)
            state = .plain
        }
    }

    private mutating func endCell(_ end: UInt8, _ rows: inout [TableRow]) {
        cells.append(String(decoding: cell, as: UTF8.self))
        cell = []
        state = .start
        guard end == Self.newline else { return }
        // Skip the Markdown code fences around a table that was copied from a chat.
        if cells != [""], cells != ["```"] { rows.append(TableRow(line: line, cells: cells)) }
        line += row.count { $0 == Self.newline }
        row = []
        cells = []
    }

    /// Records the row as malformed, and resumes at its second line.
    private mutating func refuse(_ problem: String, _ rows: inout [TableRow]) {
        rows.append(TableRow(line: line, cells: [], problem: problem))
        let bytes = row
        row = []
        cells = []
        cell = []
        state = .skipping
        for byte in bytes { add(byte, to: &rows) }
    }
}
