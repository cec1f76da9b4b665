import CarameloContract

/// Writes a spreadsheet as the XML parts of an Excel workbook. The sheet is the archive's last file, so that rows can
/// be appended.
extension Spreadsheet {
    /// Writes everything up to and including the headings. The rows only determine the widths of the columns.
    func beginWorkbook(in archive: inout ZipWriter) {
        for (name, text) in parts {
            archive.beginFile(name)
            archive.write(Self.prolog + text)
        }
    }

    static func workbookRows(_ rows: [[Cell]]) -> String {
        rows.map { "<row>\($0.map(Self.cell).joined())</row>" }.joined()
    }

    static func endWorkbook(in archive: inout ZipWriter) {
        archive.write("</sheetData></worksheet>")
        archive.finish()
    }

    private static let prolog = "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n"
    private static let main = "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
    private static let office = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
    private static let packages = "http://schemas.openxmlformats.org/package/2006"

    private var parts: [(name: String, text: String)] {
        let kind = "application/vnd.openxmlformats-officedocument.spreadsheetml"
        func links(_ links: (id: String, type: String, target: String)...) -> String {
            let items = links.map {
                "<Relationship Id=\"\($0.id)\" Type=\"\(Self.office)/\($0.type)\" Target=\"\($0.target)\"/>"
            }
            return "<Relationships xmlns=\"\(Self.packages)/relationships\">\(items.joined())</Relationships>"
        }
        return [
            (
                "[Content_Types].xml",
                """
                <Types xmlns="\(Self.packages)/content-types">\
                <Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>\
                <Override PartName="/xl/workbook.xml" ContentType="\(kind).sheet.main+xml"/>\
                <Override PartName="/xl/styles.xml" ContentType="\(kind).styles+xml"/>\
                <Override PartName="/xl/worksheets/sheet1.xml" ContentType="\(kind).worksheet+xml"/></Types>
                """
            ),
            ("_rels/.rels", links(("rId1", "officeDocument", "xl/workbook.xml"))),
            (
                "xl/workbook.xml",
                """
                <workbook xmlns="\(Self.main)" xmlns:r="\(Self.office)"><sheets>\
                <sheet name="\(sheetName)" sheetId="1" r:id="rId1"/></sheets></workbook>
                """
            ),
            (
                "xl/_rels/workbook.xml.rels",
                links(("rId1", "worksheet", "worksheets/sheet1.xml"), ("rId2", "styles", "styles.xml"))
            ),
            ("xl/styles.xml", styles),
            ("xl/worksheets/sheet1.xml", sheetBeginning),
        ]
    }

    /// The title as a valid sheet name. Excel allows at most 31 characters, and forbids some punctuation.
    private var sheetName: String {
        let name = title.map { "[]:*?/\\'".contains($0) ? " " : $0 }.prefix(31)
        return name.isEmpty ? "Sheet" : String(name).xml
    }

    /// The style sheet. The order of the entries in `cellXfs` must match the raw values of ``Style``.
    private var styles: String {
        """
        <styleSheet xmlns="\(Self.main)"><numFmts count="1"><numFmt numFmtId="164" formatCode="yyyy\\-mm\\-dd"/></numFmts>\
        <fonts count="2"><font><sz val="11"/><name val="Calibri"/></font>\
        <font><b/><sz val="11"/><name val="Calibri"/></font></fonts>\
        <fills count="2"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill></fills>\
        <borders count="1"><border/></borders><cellStyleXfs count="1"><xf/></cellStyleXfs><cellXfs count="5"><xf/>\
        <xf fontId="1" applyFont="1"/><xf numFmtId="3" applyNumberFormat="1"/><xf numFmtId="4" applyNumberFormat="1"/>\
        <xf numFmtId="164" applyNumberFormat="1"/></cellXfs>\
        <cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles></styleSheet>
        """
    }

    private enum Style: Int { case plain, heading, number, amount, day }

    private var sheetBeginning: String {
        let widths = headings.indices.map { column in
            let longest = rows.lazy.map { $0[column].width }.max() ?? 0
            return "<col min=\"\(column + 1)\" max=\"\(column + 1)\" customWidth=\"1\" "
                + "width=\"\(min(60, max(longest, headings[column].count) + 3))\"/>"
        }
        let first = headings.map { "<c t=\"inlineStr\" s=\"\(Style.heading.rawValue)\"><is><t>\($0.xml)</t></is></c>" }
        return """
            <worksheet xmlns="\(Self.main)"><sheetViews><sheetView workbookViewId="0">\
            <pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/></sheetView></sheetViews>\
            <cols>\(widths.joined())</cols><sheetData><row>\(first.joined())</row>
            """
    }

    private static func cell(_ cell: Cell) -> String {
        func number(_ value: String, _ style: Style) -> String { "<c s=\"\(style.rawValue)\"><v>\(value)</v></c>" }
        return switch cell {
        // A pivot table cannot group a column of dates that contains an empty text.
        case .text(""): "<c/>"
        case .text(let text): "<c t=\"inlineStr\"><is><t xml:space=\"preserve\">\(text.xml)</t></is></c>"
        case .number(let value): number("\(value)", .number)
        case .amount(let hundredths): number(Cell.decimal(hundredths), .amount)
        // Excel counts days from 1899-12-30, and is unreliable before 1900-03-01.
        case .day(let day):
            day.year < 1901 ? Self.cell(.text("\(day)")) : number("\(day.daysSince1970 + 25_569)", .day)
        }
    }
}

extension Spreadsheet.Cell {
    /// The approximate width of the formatted cell, in characters.
    fileprivate var width: Int {
        switch self {
        case .text(let text): text.count
        case .number(let number): "\(number)".count * 4 / 3
        case .amount(let hundredths): "\(hundredths)".count * 4 / 3 + 1
        case .day: 10
        }
    }
}

extension String {
    /// The text escaped for XML. Characters that XML cannot represent become U+FFFD. A workbook reads `_x0041_` as an
    /// escape for A, so the leading `_` of such a sequence is escaped too.
    fileprivate var xml: String {
        // A regular expression for every cell would take most of the time of a long export.
        let mayHaveCode = zip(utf8, utf8.dropFirst()).contains { $0 == UInt8(ascii: "_") && $1 == UInt8(ascii: "x") }
        let guarded = mayHaveCode ? replacing(/_(?=x[0-9A-Fa-f]{4}_)/, with: "_x005F_") : self
        var text = ""
        for scalar in guarded.unicodeScalars {
            switch scalar {
            case "&": text += "&amp;"
            case "<": text += "&lt;"
            case ">": text += "&gt;"
            case "\"": text += "&quot;"
            case "\t", "\n", "\r": text += "&#\(scalar.value);"
            case "\0"..<" ", "\u{fffe}", "\u{ffff}": text.unicodeScalars.append("\u{fffd}")
            default: text.unicodeScalars.append(scalar)
            }
        }
        return text
    }
}
