/// Reads the sheets of an Excel workbook (.xlsx, ECMA-376) row by row, as texts with their formats.
///
/// The reader streams the file and spills shared strings to a temporary file, so that its memory use does not grow with
/// the workbook.
package final class Workbook {
    /// A row that is not empty.
    package struct Row: Sendable, Equatable {
        /// The row's number in the sheet, counted from 1.
        package let number: Int
        /// The cells as text, starting with column A. Numbers have a decimal point, dates look like `2026-11-21` or
        /// `2026-11-21 10:00:00`, Booleans are `TRUE` or `FALSE`, and errors look like `#N/A`. A fraction has no
        /// trailing zeros, except that three decimals are padded to four.
        package let cells: [String]
        /// The formats of the cells that are not plain, by their index in ``cells``.
        package let formats: [Int: Format]
        /// Whether the row is hidden, for example by a filter.
        package var isHidden = false
    }

    /// The name of the sheet that is read.
    package private(set) var sheet = ""
    /// The names of the visible sheets, in their order.
    package let visibleSheets: [String]
    package let hiddenSheets: [String]
    private let archive: ZipArchive
    /// The path of each sheet in the archive, keyed by the sheet's name.
    private var paths: [String: String] = [:]
    private let values: CellValues
    private let conditionalAnnotations: [Int: TimeAnnotation]
    private var rows: SheetPart?

    /// The fraction of the current sheet that has been read, from 0 to 1.
    package var share: Double { archive.share }

    /// Opens a workbook and selects a sheet.
    /// - Parameters:
    ///   - path: the path of the .xlsx file.
    ///   - sheet: the sheet's name; `nil` for the first visible sheet.
    package init(path: String, sheet name: String? = nil) throws(WorkbookError) {
        archive = try ZipArchive(path: path)
        let package = try Relationships("_rels/.rels")
        try package.read(from: archive)
        guard let main = package.first(ofType: "/officeDocument"), main.hasSuffix(".xml") else {
            throw WorkbookError(
                "it is not an .xlsx workbook: open it in a spreadsheet program and save it as .xlsx")
        }
        let contents = try ContentsPart(main)
        try contents.read(from: archive)
        let links = try Relationships(of: main)
        try links.read(from: archive)

        let styles = try StylesPart(links.first(ofType: "/styles") ?? "xl/styles.xml")
        try styles.read(from: archive, upTo: 32 << 20)
        let texts = try SharedStringsPart(links.first(ofType: "/sharedStrings") ?? "xl/sharedStrings.xml")
        try texts.read(from: archive, upTo: .max)
        values = CellValues(texts: texts, styles: styles.styles, countsFrom1904: contents.countsFrom1904)
        conditionalAnnotations = styles.conditionalAnnotations

        visibleSheets = contents.sheets.filter(\.isVisible).map(\.name)
        hiddenSheets = contents.sheets.filter { !$0.isVisible }.map(\.name)
        for sheet in contents.sheets { paths[sheet.name] = links.target(sheet.relationship) }
        guard let first = name ?? visibleSheets.first else { throw WorkbookError("it has no visible sheet") }
        try open(first)
    }

    /// Selects a sheet, so that ``next()`` starts at its first row.
    /// - Parameter truncating: whether ``next()`` ignores the values beyond the column limit, instead of throwing.
    package func open(_ name: String, truncating: Bool = false) throws(WorkbookError) {
        guard visibleSheets.contains(name) || hiddenSheets.contains(name) else {
            let names = visibleSheets.map { "'\($0)'" }.joined(separator: ", ")
            throw WorkbookError("it has no sheet '\(name)', only \(names)")
        }
        guard let path = paths[name] else { throw .damaged("the sheet '\(name)'") }
        let merges = try MergesPart.lastRows(of: path, in: archive)
        let conditional = try ConditionalFormatsPart(path, annotations: conditionalAnnotations)
        if !conditionalAnnotations.isEmpty { try conditional.read(from: archive, upTo: .max) }
        guard try archive.open(path) else { throw .damaged("the sheet '\(name)'") }
        rows = try SheetPart(path, values: values, merges: merges, conditional: conditional, isTruncating: truncating)
        sheet = name
    }

    /// Returns the next batch of rows; empty at the end of the sheet.
    package func next() throws(WorkbookError) -> [Row] {
        while let rows, !rows.isDone {
            let piece = try archive.next()
            try rows.read(piece)
            if piece.isEmpty { rows.isDone = true }
            let found = rows.take()
            if !found.isEmpty { return found }
        }
        return []
    }
}

/// Why a workbook can't be read.
package struct WorkbookError: Error, Equatable {
    /// What is wrong and what to do, for the user.
    package let message: String
    /// Whether the cause lies with this machine, such as a full disk, rather than with the file.
    package let isLocal: Bool

    init(_ message: String, isLocal: Bool = false) {
        self.message = message
        self.isLocal = isLocal
    }

    static func damaged(_ part: String) -> WorkbookError {
        WorkbookError("the workbook is damaged (\(part)): open it in a spreadsheet program and save it again")
    }
}
