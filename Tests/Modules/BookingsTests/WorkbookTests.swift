import CarameloContract
import CarameloWorkbook
import Foundation
import Testing

@Suite struct WorkbookTests {
    private func rows(_ sample: SampleWorkbook, sheet: String? = nil) throws -> [[String]] {
        try sample.with { path in
            let workbook = try Workbook(path: path, sheet: sheet)
            var rows: [[String]] = []
            while true {
                let more = try workbook.next()
                if more.isEmpty { return rows }
                rows += more.map(\.cells)
            }
        }
    }

    private func text(_ text: String) -> String { "<row><c t=\"inlineStr\"><is><t>\(text)</t></is></c></row>" }

    @Test func readsEveryKindOfCell() throws {
        var sample = SampleWorkbook(sheets: [
            (
                "Datos",
                """
                <row r="2"><c r="B2" t="s"><v>1</v></c><c r="C2"><v>34</v></c><c r="D2"><v>34.000000000000004</v></c>\
                <c r="E2"><v>1.5</v></c><c r="F2" t="b"><v>1</v></c><c r="G2" t="e"><v>#N/A</v></c></row><row r="3"/>
                <row r="4"><c s="1"><v>33706</v></c><c s="2"><v>33706.5</v></c><c s="3"><v>33706</v></c>\
                <c t="str"><f>A1&amp;"x"</f><v>Ana_x000D_x</v></c><c t="s"><v>0</v></c><c s="4"><v>12</v></c></row>
                """
            )
        ])
        sample.sharedStrings = "<si><r><t>Ana </t></r><r><t>Gil</t></r><rPh><t>x</t></rPh></si><si><t>Inés</t></si>"
        sample.formats =
            "<numFmt numFmtId=\"164\" formatCode=\"[$-240A]dd/mm/yyyy\\ hh:mm\"/><numFmt numFmtId=\"165\" formatCode=\"0&quot; days&quot;\"/>"
        sample.styles = [0, 14, 164, 165, 3]
        #expect(
            try rows(sample) == [
                ["", "Inés", "34", "34", "1.5", "TRUE", "#N/A"],
                ["1992-04-12", "1992-04-12 12:00:00", "33706", "Ana\rx", "Ana Gil", "12"],
            ])
    }

    @Test func valueBeyondTheColumnLimitIsRefused() throws {
        func sheet(_ reference: String, _ text: String) -> SampleWorkbook {
            let cell = #"<c r="\#(reference)" t="inlineStr"><is><t>\#(text)</t></is></c>"#
            return SampleWorkbook(sheets: [("Datos", #"<row r="1"><c><v>7</v></c>\#(cell)</row>"#)])
        }
        #expect(try rows(sheet("IV1", "Cancelado")).first?.last == "Cancelado")
        #expect(try rows(sheet("XFD1", " ")) == [["7"]])
        let error = #expect(throws: WorkbookError.self) { try rows(sheet("IW1", "Cancelado")) }
        #expect(error?.message.contains("column 257") == true)
        let counted = try sheet("IW1", "Cancelado").with { path in
            let workbook = try Workbook(path: path)
            try workbook.open("Datos", truncating: true)
            return try workbook.next().map(\.cells)
        }
        #expect(counted == [["7"]])
    }

    @Test func uncalculatedFormulasAreErrors() throws {
        let cells = "<c><f>A1</f><v/></c><c><f>A1</f></c><c t=\"str\"><f>A1</f><v></v></c><c><f>A1</f><v>0</v></c>"
        #expect(try rows(SampleWorkbook(sheets: [("A", "<row>\(cells)</row>")])) == [["#CALC!", "#CALC!", "", "0"]])
    }

    /// Three decimals would look like a group of thousands.
    @Test func keepsDecimals() throws {
        let cells = "<c><v>825.075</v></c><c><v>1.23456785E7</v></c>"
        #expect(try rows(SampleWorkbook(sheets: [("A", "<row>\(cells)</row>")])) == [["825.0750", "12345678.5"]])
    }

    @Test func readsWhatIsWritten() throws {
        let day = try #require(Day("2026-11-21"))
        let sheet = Spreadsheet(
            title: "All [bookings]", headings: ["Day", "Destination", "Bookings", "Collected"],
            rows: [[.day(day), .text("=1+1 <\"é\", & \u{1}> _x0041_"), .number(1_234), .amount(-1_234_05)]])
        let path = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString + ".xlsx")
        defer { try? FileManager.default.removeItem(at: path) }
        try Data(sheet.workbook).write(to: path)
        let workbook = try Workbook(path: path.path)
        #expect(workbook.sheet == "All  bookings ")
        #expect(
            try workbook.next().map(\.cells) == [
                sheet.headings, ["2026-11-21", "=1+1 <\"é\", & \u{fffd}> _x0041_", "1234", "-1234.05"],
            ])
        #expect(
            String(decoding: sheet.csv, as: UTF8.self)
                == "Day,Destination,Bookings,Collected\r\n2026-11-21,\"'=1+1 <\"\"é\"\", & \u{1}> _x0041_\",1234,-1234.05\r\n"
        )
    }

    @Test func readsAsExcelDoes() throws {
        let cells = "<c t=\"inlineStr\"><v>9</v><is><t>9</t></is></c><c t=\"inlineStr\"><is><t>8</t></is><v>8</v></c>"
        var sample = SampleWorkbook(sheets: [("A", "<row>\(cells)</row>")])
        sample.slash = "\\"
        #expect(try rows(sample) == [["9", "8"]])
    }

    @Test func countsFrom1904() throws {
        var sample = SampleWorkbook(sheets: [("A", "<row><c s=\"1\"><v>32244</v></c></row>")])
        sample.styles = [0, 14]
        sample.properties = "<workbookPr date1904=\"1\"/>"
        #expect(try rows(sample) == [["1992-04-12"]])
    }

    @Test func takesTheFirstVisibleSheet() throws {
        var sample = SampleWorkbook(sheets: [("A", text("a")), ("B", text("b")), ("C", text("c"))])
        sample.states = ["state=\"hidden\"", "", ""]
        #expect(try rows(sample) == [["b"]])
        #expect(try rows(sample, sheet: "C") == [["c"]])
        #expect { try rows(sample, sheet: "D") } throws: {
            ($0 as? WorkbookError)?.message.contains("'B', 'C'") == true
        }
        let others = try sample.with { path in try Workbook(path: path).visibleSheets }
        #expect(others == ["B", "C"])
    }

    @Test(arguments: [-1, 1, 1 << 60, Int.max]) func aMissingSharedStringIsEmpty(index: Int) throws {
        var sample = SampleWorkbook(sheets: [("A", "<row><c t=\"s\"><v>\(index)</v></c><c t=\"s\"><v>0</v></c></row>")])
        sample.sharedStrings = "<si><t>Ana</t></si>"
        #expect(try rows(sample) == [["", "Ana"]])
    }

    /// Without the limit, parsing a format with many open brackets would take hours.
    @Test(arguments: [(254, "1992-04-12"), (255, "33706")])
    func aNumberFormatEndsAfter255Characters(blanks: Int, cell: String) throws {
        var sample = SampleWorkbook(sheets: [("A", "<row><c s=\"1\"><v>33706</v></c></row>")])
        sample.formats = "<numFmt numFmtId=\"164\" formatCode=\"\(String(repeating: " ", count: blanks))d\"/>"
        sample.styles = [0, 164]
        #expect(try rows(sample) == [[cell]])
    }

    /// The workbook has more shared strings than the reader keeps in memory.
    @Test func readsManyTexts() throws {
        let count = 60_000
        var sample = SampleWorkbook(sheets: [
            ("A", (0..<count).reversed().reduce(into: "") { $0 += "<row><c t=\"s\"><v>\($1)</v></c></row>" })
        ])
        sample.sharedStrings = (0..<count).reduce(into: "") {
            $0 += "<si><t>passenger number \($1) of this list</t></si>"
        }
        let found = try rows(sample)
        #expect(found == (0..<count).reversed().map { ["passenger number \($0) of this list"] })
    }

    @Test func refusesWhatGrows() throws {
        func message(_ sample: SampleWorkbook) -> String? {
            do {
                _ = try rows(sample)
                return nil
            } catch {
                return (error as? WorkbookError)?.message
            }
        }
        var entities = SampleWorkbook(sheets: [("A", text("&a;"))])
        entities.prolog = "<!DOCTYPE x [<!ENTITY a \"aaaaaaaaaa\">]>"
        #expect(message(entities)?.contains("document type") == true)
        var bomb = SampleWorkbook(sheets: [("A", text(String(repeating: " ", count: 40 << 20)))])
        bomb.level = 9
        #expect(message(bomb)?.contains("100 times") == true)
        // Each open element takes memory.
        let deep = SampleWorkbook(sheets: [("A", String(repeating: "<a>", count: 2_000_000))])
        #expect(message(deep)?.contains("damaged") == true)
        let cut = SampleWorkbook(sheets: [("A", "<row><c><v>1</v></row>")])
        #expect(message(cut)?.contains("damaged") == true)
    }

    @Test("a workbook that has reached the memory limit does not affect another one") func memoryIsNotShared() throws {
        try SampleWorkbook(sheets: [("A", String(repeating: "<a>", count: 2_000_000))]).with { path in
            let deep = try Workbook(path: path)
            defer { withExtendedLifetime(deep) {} }
            #expect(throws: WorkbookError.self) { try deep.next() }
            #expect(try rows(SampleWorkbook(sheets: [("A", text("Ana"))])) == [["Ana"]])
        }
    }
}
