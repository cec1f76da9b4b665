import CarameloContract
import Foundation
import Testing

@testable import CarameloBookings

/// How an import treats a workbook's formats, merged cells and sheets.
@Suite struct WorkbookListTests {
    /// Builds the XML of text rows. A cell such as `2:0.19` is a number with style 2, and `2:Ana` is a text with that
    /// style.
    private func rows(_ lines: String...) -> String {
        lines.map { line in
            let cells = line.split(separator: ";", omittingEmptySubsequences: false).map { cell in
                let parts = cell.split(separator: ":")
                guard parts.count == 2 else { return "<c t=\"inlineStr\"><is><t>\(cell)</t></is></c>" }
                let type = Double(parts[1]) == nil ? "str" : "n"
                return "<c s=\"\(parts[0])\" t=\"\(type)\"><v>\(parts[1])</v></c>"
            }
            return "<row>\(cells.joined())</row>"
        }.joined()
    }

    private func read(_ sample: SampleWorkbook, _ options: String...) async throws -> SampleList {
        try await SampleList(sample.with { Array(try Data(contentsOf: URL(filePath: $0))) }, options)
    }

    @Test func aSheetWithoutHeadings() async throws {
        let sample = SampleWorkbook(sheets: [("A", rows("Marzo", "Ana;0:34;a@x.co;Cali", "Leo;0:7;a@x.co;Cali"))])
        let failure = await #expect(throws: ImportFailure.self) { try await read(sample) }
        #expect(failure?.lines.joined().contains("the sheet 'A' seems to have no headings") == true)
    }

    @Test func mergedCells() async throws {
        let list = rows(SampleList.header + ";Vuelo", SampleList.ana + ";F1", "Leo;7;a@x.co;Cali", "Eva;9;a@x.co;Cali")
        var sample = SampleWorkbook(sheets: [("A", list)])
        sample.merges = ["E2:E3"]
        #expect(try await read(sample).requests.map(\.flightID) == ["F1", "F1", nil])
    }

    @Test func oneAmountForSeveralRows() async throws {
        let list = rows("Fecha;\(SampleList.header);Total", "2025-11-03;\(SampleList.ana);416000", ";Leo;7;a@x.co;Cali")
        var sample = SampleWorkbook(sheets: [("A", list)])
        sample.merges = ["A2:A3", "F2:F3"]
        #expect(try await read(sample, "--history").problems[3]?.contains("total_price is merged") == true)
    }

    @Test func headingsOfTwoRows() async throws {
        var sample = SampleWorkbook(sheets: [
            ("A", rows("Pasajero;;Edad;Correo;Destino", "Nombre;Apellido", "Ana;Gil;3;a@x.co;Cali"))
        ])
        sample.merges = ["A1:B1", "C1:C2", "D1:D2", "E1:E2"]
        #expect(try await read(sample).names == ["Ana Gil"])
    }

    @Test(arguments: [
        ("0%", "percentage"), ("[$USD]\\ #,##0.00", "in USD"), ("#,##0.00\\ &quot;€&quot;", "in €"),
        ("[$$-240A]#,##0", nil), ("0\\ &quot;kr&quot;", "in kr"), ("0\\ [$zł-415]", "in zł"),
        ("[$Fr.-807]\\ 0", "formatted as 'Fr.'"), ("$0&quot; pesos&quot;", nil), ("$0&quot; M/CTE&quot;", nil),
        ("\\$#\\ ##0&quot;,-&quot;", nil), ("0.00 zł", "in zł"), ("#,##0 DKK", "in DKK"), ("0.00E+00", nil),
    ])
    func formatsOfAmounts(code: String, problem: String?) async throws {
        let list = rows("Fecha;\(SampleList.header);Tarifa;Impuesto", "2025-11-03;\(SampleList.ana);250000;1:19")
        var sample = SampleWorkbook(sheets: [("A", list)])
        sample.formats = "<numFmt numFmtId=\"164\" formatCode=\"\(code)\"/>"
        sample.styles = [0, 164]
        let found = try await read(sample, "--history")
        #expect(problem.map { found.problems[2]?.contains($0) == true } ?? (found.rows.count == 1), "\(found.problems)")
    }

    @Test func struckThroughRows() async throws {
        var sample = SampleWorkbook(sheets: [("A", rows(SampleList.header, SampleList.ana, "1:Leo;7;a@x.co;Cali"))])
        sample.styles = [0, 0]
        sample.struckStyles = [1]
        #expect(try await read(sample).problems[3]?.contains("--struck skip") == true)
        #expect(try await read(sample, "--struck", "skip").leftOut == [3])
        #expect(try await read(sample, "--struck", "keep").rows.count == 2)
    }

    @Test func someCellsAreDates() async throws {
        let list = rows("Nombre;Nacimiento;Correo;Destino", "Ana;1:33667;a@x.co;Cali", "Eva;25/04/1992;a@x.co;Cali")
        var sample = SampleWorkbook(sheets: [("A", list)])
        sample.styles = [0, 14]
        #expect(try await read(sample).notes.contains("day and month may be swapped in 1 row"))
    }

    @Test("every sheet is read or named")
    func sheets() async throws {
        let sample = SampleWorkbook(sheets: [
            ("Enero", rows(SampleList.header, SampleList.ana)),
            ("Febrero", rows("Destino;Correo;Edad;Nombre", "Cali;l@x.co;7;Leo", "Cali;e@x.co;9;Eva")),
        ])
        let failure = await #expect(throws: ImportFailure.self) { try await read(sample) }
        #expect(failure?.lines.joined().contains("--sheet Enero --sheet Febrero") == true)
        let (tally, report) = try await read(sample, "--sheet", "Enero").reported()
        #expect(tally.skippedContent.summaryLines == ["1 sheet with 2 rows not read: 'Febrero'"])
        #expect(report.contains("Febrero!;left_out;"))
        let both = try await read(sample, "--sheet", "Enero", "--sheet", "Febrero")
        #expect(both.rows.map(\.location.shown) == ["line 2 of 'Enero'", "line 2 of 'Febrero'", "line 3 of 'Febrero'"])
        #expect(both.names == ["Ana Gómez", "Leo", "Eva"])
    }

    @Test(arguments: [("Leo;7;l@x.co;Cali", true), ("Preguntas;l@x.co", false)])
    func aSheetWithoutHeadingsMayContinueTheList(line: String, stops: Bool) async throws {
        let sample = SampleWorkbook(sheets: [("A", rows(SampleList.header, SampleList.ana)), ("B", rows(line))])
        #expect(await ((try? read(sample)) == nil) == stops)
    }

    @Test func hiddenRows() async throws {
        let hidden = rows("Leo;7;a@x.co;Cali").replacing("<row>", with: #"<row hidden="1">"#)
        let sample = SampleWorkbook(sheets: [("A", rows(SampleList.header, SampleList.ana) + hidden)])
        let failure = await #expect(throws: ImportFailure.self) { try await read(sample) }
        #expect(failure?.lines.joined().contains("--hidden skip") == true)
        #expect(try await read(sample, "--hidden", "skip").leftOut == [3])
        #expect(try await read(sample, "--hidden", "keep").rows.count == 2)
    }
}
