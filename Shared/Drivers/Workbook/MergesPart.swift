import CarameloCWorkbook

/// Parses the merged ranges of a worksheet. They are listed after the rows, so they need a separate pass.
final class MergesPart: XMLPart {
    private static let maxRanges = 1 << 20

    /// The last row of each range that spans several rows, keyed by the range's first cell.
    private(set) var lastRows: [CellReference: Int] = [:]

    /// Reads the merged ranges of a sheet. Most sheets have none, so a fast text search precedes the XML parsing.
    static func lastRows(of path: String, in archive: ZipArchive) throws(WorkbookError) -> [CellReference: Int] {
        guard try archive.open(path) else { return [:] }
        var text: [UInt8] = []
        while unsafe caramelo_contains(text, text.count, "mergeCell") == 0 {
            let piece = try archive.next()
            if piece.isEmpty { return [:] }
            text = text.suffix("mergeCell".count) + piece
        }
        let part = try MergesPart(path)
        try part.read(from: archive, upTo: .max)
        return part.lastRows
    }

    override func start(_ name: String, _ attributes: XMLAttributes) throws(WorkbookError) {
        guard name == "mergeCell", let range = attributes["ref"] else { return }
        let corners = range.split(separator: ":").compactMap(CellReference.init)
        guard corners.count == 2, corners[1].row > corners[0].row else { return }
        if lastRows.count >= Self.maxRanges { throw WorkbookError("it has too many merged cells") }
        lastRows[corners[0]] = corners[1].row
    }
}

/// The position of a cell. Columns and rows count from 1.
struct CellReference: Hashable {
    let column: Int
    let row: Int
}

extension CellReference {
    /// Parses a reference such as `AB12`.
    init?(_ text: Substring) {
        guard let column = Self.column(text), let row = Int(text.drop(while: \.isLetter)) else { return nil }
        self.init(column: column, row: row)
    }

    /// The number of the column in a reference.
    static func column(_ reference: Substring) -> Int? {
        var number = 0
        for byte in reference.utf8 {
            guard (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(byte), number < 100_000 else { break }
            number = number * 26 + Int(byte - UInt8(ascii: "A")) + 1
        }
        return number > 0 ? number : nil
    }
}
