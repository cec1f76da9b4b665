import CarameloCWorkbook
import Foundation

/// Builds a minimal Excel workbook with one or more sheets.
struct SampleWorkbook {
    /// The rows of each sheet, as the XML inside `sheetData`; by name.
    var sheets: [(name: String, rows: String)]
    /// An attribute of the sheets in their order, such as `state="hidden"`.
    var states: [String] = []
    var sharedStrings = ""
    var formats = ""
    /// The `numFmtId` of each cell style.
    var styles: [Int] = [0]
    /// The numbers of the styles whose font is struck through.
    var struckStyles: Set<Int> = []
    /// The merged ranges of each sheet, such as `A2:A4`.
    var merges: [String] = []
    /// A range of each sheet, and the `numFmt` element that conditional formatting applies to the range.
    var conditionalFormat: (range: String, format: String)?
    /// The path separator in the names of the archive's entries.
    var slash = "/"
    var properties = ""
    /// The text before the root element of each XML part.
    var prolog = "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n"
    /// The compression level, from 0 to 9.
    var level: Int32 = 6

    private static let main = "xmlns=\"http://schemas.openxmlformats.org/spreadsheetml/2006/main\""
    private static let types = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"

    private var parts: [(name: String, text: String)] {
        func links(_ links: [(id: String, type: String, target: String)]) -> String {
            let items = links.map {
                "<Relationship Id=\"\($0.id)\" Type=\"\(Self.types)/\($0.type)\" Target=\"\($0.target)\"/>"
            }
            return "<Relationships>\(items.joined())</Relationships>"
        }
        var parts = [("_rels/.rels", links([("rId1", "officeDocument", "xl/workbook.xml")]))]
        let names = sheets.enumerated().map { index, sheet in
            "<sheet name=\"\(sheet.name)\" sheetId=\"\(index + 1)\" \(states.indices.contains(index) ? states[index] : "") r:id=\"s\(index)\"/>"
        }
        parts.append(
            (
                "xl/workbook.xml",
                "<workbook \(Self.main) xmlns:r=\"\(Self.types)\">\(properties)<sheets>\(names.joined())</sheets></workbook>"
            ))
        let targets = sheets.indices.map { ("s\($0)", "worksheet", "/xl/worksheets/sheet\($0).xml") }
        parts.append(
            (
                "xl/_rels/workbook.xml.rels",
                links(targets + [("t", "sharedStrings", "sharedStrings.xml"), ("f", "styles", "styles.xml")])
            ))
        parts.append(("xl/sharedStrings.xml", "<sst \(Self.main)>\(sharedStrings)</sst>"))
        let styles = styles.enumerated().map {
            "<xf numFmtId=\"\($1)\" fontId=\"\(struckStyles.contains($0) ? 1 : 0)\"/>"
        }
        let fonts = "<fonts><font><strike val=\"0\"/></font><font><strike/></font></fonts>"
        let merged = merges.map { "<mergeCell ref=\"\($0)\"/>" }.joined()
        let differential = conditionalFormat.map { "<dxfs><dxf/><dxf>\($0.format)</dxf></dxfs>" } ?? ""
        let rules = conditionalFormat.map {
            "<conditionalFormatting sqref=\"\($0.range)\"><cfRule dxfId=\"1\"/></conditionalFormatting>"
        }
        parts.append(
            (
                "xl/styles.xml",
                "<styleSheet \(Self.main)><numFmts>\(formats)</numFmts>\(fonts)"
                    + "<cellXfs>\(styles.joined())</cellXfs>\(differential)</styleSheet>"
            ))
        for (index, sheet) in sheets.enumerated() {
            parts.append(
                (
                    "xl/worksheets/sheet\(index).xml",
                    "<worksheet \(Self.main)><sheetData>\(sheet.rows)</sheetData>\(merged)\(rules ?? "")</worksheet>"
                ))
        }
        return parts
    }

    /// Writes the workbook to a temporary file, and passes its path to `body`.
    func with<Value>(_ body: (String) throws -> Value) throws -> Value {
        let path = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString + ".xlsx").path
        defer { try? FileManager.default.removeItem(atPath: path) }
        let file = zipOpen(path, 0)
        for (name, text) in parts {
            zipOpenNewFileInZip(file, name.replacing("/", with: slash), nil, nil, 0, nil, 0, nil, Z_DEFLATED, level)
            let bytes = Array((prolog + text).utf8)
            zipWriteInFileInZip(file, bytes, UInt32(bytes.count))
            zipCloseFileInZip(file)
        }
        zipClose(file, nil)
        return try body(path)
    }
}
