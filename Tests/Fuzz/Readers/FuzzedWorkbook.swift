@testable import CarameloWorkbook

/// Fuzzes the reader of Excel workbooks.
///
/// A mutation of an archive rarely has the right checksums. An input is therefore either an archive, or the XML of the
/// ``parts`` with zero bytes between them, which is packed before it is read.
struct FuzzedWorkbook: FuzzedReader {
    private static let parts = [
        "_rels/.rels", "xl/workbook.xml", "xl/_rels/workbook.xml.rels", "xl/styles.xml", "xl/sharedStrings.xml",
        "xl/worksheets/sheet0.xml", "xl/worksheets/sheet1.xml",
    ]

    func samples() throws -> [[UInt8]] {
        let rows = """
            <row r="2"><c r="A2" t="s"><v>0</v></c><c t="s"><v>1</v></c><c t="b"><v>1</v></c><c t="e"><v>#N/A</v></c></row>\
            <row><c s="1"><v>33706</v></c><c s="2"><v>33706.5</v></c><c s="3"><v>1.25E3</v></c><c t="s"><v>1</v></c>\
            <c t="str"><f>A1</f><v>Ana_x000D_</v></c><c><is><r><strike/><t>Gil</t></r></is></c></row>
            """
        var sample = SampleWorkbook(sheets: [("A", rows)])
        sample.sharedStrings = "<si><r><strike/><t>Ana</t></r><rPh><t>x</t></rPh></si><si><t>Inés</t></si>"
        sample.formats =
            #"<numFmt numFmtId="164" formatCode="[$-240A]dd/mm/yyyy\ hh:mm"/>"#
            + ##"<numFmt numFmtId="165" formatCode="#,##0.00_) [$€-407]&quot; net&quot;;0"/>"##
        (sample.styles, sample.struckStyles, sample.merges) = ([0, 14, 164, 165], [1], ["A2:A3"])
        (sample.properties, sample.prolog) = (#"<workbookPr date1904="0"/>"#, "")
        let written = Spreadsheet(
            title: "Sales", headings: ["Destination", "Bookings", "Collected"],
            rows: [[.text("Bogotá"), .number(1_234), .amount(-123_405)]])
        let archives = [try sample.with(SampleFiles.bytes), written.workbook]
        return try archives + archives.map(Self.unpacked)
    }

    func read(_ input: [UInt8]) throws {
        let archive = input.starts(with: "PK".utf8) ? input : Self.packed(input)
        let workbook = try Workbook(path: InputFile.path(with: archive))
        for sheet in workbook.visibleSheets + workbook.hiddenSheets {
            try workbook.open(sheet)
            while try !workbook.next().isEmpty { precondition((0...1).contains(workbook.share)) }
        }
    }

    static func packed(_ input: [UInt8]) -> [UInt8] {
        var archive = ZipWriter()
        for (name, text) in zip(parts, input.split(separator: 0, omittingEmptySubsequences: false))
        where !text.isEmpty {
            archive.beginFile(name)
            archive.write(String(decoding: text, as: UTF8.self))
        }
        archive.finish()
        return archive.take()
    }

    static func unpacked(_ bytes: [UInt8]) throws -> [UInt8] {
        let archive = try ZipArchive(path: InputFile.path(with: bytes))
        return try parts.flatMap { try (archive.open($0) ? archive.next() : []) + [0] }
    }
}
