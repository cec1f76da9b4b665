import CarameloContract

/// Reads JSON Lines, an array of objects, or an object that wraps such an array. Each key becomes a column.
struct JSONRows: TextFormat {
    /// The first object may wrap the whole list, and is then kept in memory.
    private static let maxWrapperSize = 32 << 20

    let separator = UInt8(ascii: ",")
    private var splitter: JSONObjects
    private var table: JSONTable

    var notes: [String] { table.notes }

    /// - Parameter start: the first piece of the text.
    init(_ rules: ListRules, start: [UInt8]) {
        splitter = JSONObjects(
            isByLine: !Self.spansLines(start), firstSize: Self.maxWrapperSize, maxSize: Contract.maximumBodySize)
        table = JSONTable(rules)
    }

    mutating func take(_ bytes: [UInt8], isLast: Bool) throws(ImportFailure) -> SheetRows {
        var rows: [TableRow] = []
        for text in try splitter.take(bytes, isLast: isLast) { rows += self.rows(in: text) }
        return SheetRows(names: table.names, rows: rows, isLast: isLast)
    }

    private mutating func rows(in text: JSONObjects.Text) -> [TableRow] {
        func problem(_ problem: String) -> [TableRow] { [TableRow(line: text.line, cells: [], problem: problem)] }
        func tooLong() -> [TableRow] { problem("the row is longer than \(Contract.maximumBodySize / 1024) KiB") }
        if text.isCut, text.bytes.count >= Self.maxWrapperSize {
            return problem(
                "the JSON object is longer than \(Self.maxWrapperSize >> 20) MiB: save the list as JSON lines")
        }
        if text.isCut { return tooLong() }
        do throws(Unreadable) {
            let object = try JSON.object(text.bytes, limit: Self.maxWrapperSize)
            if let rows = table.rows(wrappedIn: object, text) { return rows }
            return text.bytes.count > Contract.maximumBodySize ? tooLong() : [table.row(object, line: text.line)]
        } catch {
            return problem(error.detail)
        }
    }

    /// Whether the text is an array, or its first object continues on the next line. Otherwise the text is JSON Lines.
    private static func spansLines(_ text: [UInt8]) -> Bool {
        let start = text.drop { $0 <= 0x20 }
        guard start.first == UInt8(ascii: "{") else { return start.first == UInt8(ascii: "[") }
        guard let end = start.firstIndex(of: UInt8(ascii: "\n")), let last = start[..<end].last(where: { $0 > 0x20 })
        else { return false }
        // If a line ends with a comma and the next line starts an object, the first line is a truncated JSON Lines
        // record.
        let isCut = last == UInt8(ascii: ",") && start[end...].dropFirst().first == UInt8(ascii: "{")
        return "{[,:".utf8.contains(last) && !isCut
    }
}
