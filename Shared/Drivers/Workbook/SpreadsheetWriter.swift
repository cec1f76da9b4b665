/// Streams a table as a CSV file or a workbook, without keeping its rows in memory. The caller concatenates the
/// returned chunks to form the file.
package struct SpreadsheetWriter {
    /// The error for a workbook that would have more rows than Excel can open.
    package struct TooManyRows: Error {}

    /// The number of rows that Excel allows below the headings.
    package static let maxWorkbookRows = 1_048_575

    /// The number of rows so far, without the headings.
    package private(set) var rowCount = 0
    private let title: String
    private let headings: [String]
    private let format: Spreadsheet.Format
    private var archive = ZipWriter()
    private var hasBegun = false

    package init(title: String, headings: [String], format: Spreadsheet.Format) {
        self.title = title
        self.headings = headings
        self.format = format
    }

    /// Adds rows. The first rows determine the widths of a workbook's columns.
    /// - Returns: the next chunk of the file, which may be empty.
    package mutating func add(_ rows: [[Spreadsheet.Cell]]) throws(TooManyRows) -> [UInt8] {
        if format == .workbook, rowCount + rows.count > Self.maxWorkbookRows { throw TooManyRows() }
        return rows.isEmpty ? [] : write(rows)
    }

    /// Ends the table, and returns the last chunk of the file.
    package mutating func finish() -> [UInt8] {
        let beginning = write([])
        guard format == .workbook else { return beginning }
        Spreadsheet.endWorkbook(in: &archive)
        return beginning + archive.take()
    }

    mutating func write(_ rows: [[Spreadsheet.Cell]]) -> [UInt8] {
        defer { hasBegun = true }
        rowCount += rows.count
        switch format {
        case .csv(let hasDecimalCommas, let hasByteOrderMark):
            let mark = hasByteOrderMark && !hasBegun ? Spreadsheet.byteOrderMark : []
            let lines = hasBegun ? rows : [headings.map(Spreadsheet.Cell.text)] + rows
            return mark + Spreadsheet.csvLines(lines, hasDecimalCommas: hasDecimalCommas)
        case .workbook:
            if !hasBegun { Spreadsheet(title: title, headings: headings, rows: rows).beginWorkbook(in: &archive) }
            archive.write(Spreadsheet.workbookRows(rows))
            return archive.take()
        }
    }
}

extension Spreadsheet {
    package enum Format: Sendable, Equatable {
        /// CSV in UTF-8.
        /// - Parameters:
        ///   - hasDecimalCommas: whether amounts have a decimal comma, as in Colombia. Spreadsheets in such locales
        ///     expect semicolons as separators.
        ///   - hasByteOrderMark: whether the file begins with ``Spreadsheet/byteOrderMark``.
        case csv(hasDecimalCommas: Bool = false, hasByteOrderMark: Bool = true)
        /// An Excel workbook (.xlsx) with one sheet, whose heading row is frozen.
        case workbook
    }

    package func file(_ format: Format) -> [UInt8] {
        var writer = SpreadsheetWriter(title: title, headings: headings, format: format)
        return writer.write(rows) + writer.finish()
    }

    /// Comma-separated values in UTF-8, without a byte order mark.
    package var csv: [UInt8] { file(.csv(hasByteOrderMark: false)) }

    package var workbook: [UInt8] { file(.workbook) }
}
