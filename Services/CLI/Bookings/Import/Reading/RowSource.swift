import ArgumentParser

/// A reader that turns one file format into rows of cells.
protocol RowSource: AnyObject {
    /// Notes on what the reader has guessed, for the user to check.
    var notes: [String] { get }
    /// The fraction of the file that has been read; nil if the file's size is unknown.
    var fractionRead: Double? { get }
    /// The separator for `--report`.
    var separator: UInt8 { get }
    /// Returns the next batch of rows, which may be empty; nil at the end of the file.
    func next() async throws(ImportFailure) -> SheetRows?
}

enum FileFormat: String, ExpressibleByArgument, CaseIterable { case csv, jsonl, xlsx }

extension ImportFile {
    /// Detects the format, and begins to read the file from its start.
    /// - Throws: status 65 if the file is empty or has an unsupported format.
    func rows(_ rules: ListRules) async throws(ImportFailure) -> any RowSource {
        rewind()
        let start = try await peek()
        if start.isEmpty { throw .empty }
        if let problem = Self.unsupportedFormat(start) { throw ImportFailure(problem) }
        if start.starts(with: "PK\u{3}\u{4}".utf8) || rules.options.format == .xlsx {
            return try WorkbookRows(path: workbookPath(), rules)
        }
        var first = try ImportDecoder(start: start, encoding: rules.options.encoding)
        let text = try first.decode(start, isLast: false)
        let isJSON = if let format = rules.options.format { format == .jsonl } else { try isJSON(text) }
        let decoder = try ImportDecoder(start: start, encoding: rules.options.encoding)
        if isJSON, rules.purpose == .tariff { return TextRows(self, decoder, TariffJSONRows()) }
        return TextRows(self, decoder, isJSON ? JSONRows(rules, start: text) : CSVRows(rules))
    }

    /// Returns an error message if the first bytes identify an unsupported format.
    private static func unsupportedFormat(_ start: [UInt8]) -> String? {
        let kinds: [([UInt8], String)] = [
            (
                [0xD0, 0xCF, 0x11, 0xE0],
                "the file is an Excel 97 workbook (.xls) or has a password: save it as .xlsx without a password"
            ),
            ([0x1F, 0x8B], "the file is compressed: use gunzip -c FILE | bookings import -"),
            (Array("%PDF".utf8), "the file is a PDF: save the list as CSV or as a workbook (.xlsx)"),
        ]
        return kinds.first { start.starts(with: $0.0) }?.1
    }

    /// Distinguishes JSON from CSV by the first character, or else by the file name's extension.
    private func isJSON(_ text: [UInt8]) throws(ImportFailure) -> Bool {
        switch text.first(where: { $0 > 0x20 }) {
        case UInt8(ascii: "{"), UInt8(ascii: "["): return true
        case UInt8(ascii: "<"):
            throw ImportFailure(
                "the file contains a web page or XML: open it in a spreadsheet and save it as .xlsx")
        default: return name.lowercased().hasSuffix(".jsonl") || name.lowercased().hasSuffix(".ndjson")
        }
    }
}
