import CarameloContract
import Foundation
import Testing

@testable import CarameloBookings

@Suite("A time is read as its number format shows it, or is refused") struct NumberFormatTests: TimetableSuite {
    /// A workbook in which the cells that begin with `=` are numbers, and those and the texts that begin with `'` have
    /// the format.
    private func workbook(_ rows: [String], format: String, isConditional: Bool = false) throws -> [UInt8] {
        func cell(_ text: Substring) -> String {
            if text.first == "=" { return #"<c s="1"><v>\#(text.dropFirst())</v></c>"# }
            let style = text.first == "'" ? 1 : 0
            return #"<c s="\#(style)" t="inlineStr"><is><t>\#(text.dropFirst(style))</t></is></c>"#
        }
        let cells = rows.map { "<row>\($0.split(separator: ";").map(cell).joined())</row>" }
        var sample = SampleWorkbook(sheets: [("A", cells.joined())], styles: [0, isConditional ? 20 : 164])
        let code = format.replacing("<", with: "&lt;").replacing("\"", with: "&quot;")
        sample.formats = #"<numFmt numFmtId="164" formatCode="\#(code)"/>"#
        if isConditional { sample.conditionalFormat = ("D2:D9", sample.formats) }
        return try sample.with { Array(try Data(contentsOf: URL(filePath: $0))) }
    }

    /// The departure and the arrival in UTC, or the problem, of a flight from a place at UTC−5.
    private func read(_ cells: String, _ format: String, isConditional: Bool = false) async throws -> String {
        let rows = ["Flight;To;Date;Departure;Arrival;Seats;From", "N1;Cali;\(cells);50;Bogotá"]
        let entry = try await plan(workbook(rows, format: format, isConditional: isConditional), []).entries[0]
        if entry.action == .problem { return "refused: \(entry.remarks.map(\.text).joined())" }
        let times = [entry.terms?.departsAt, entry.terms?.arrivesAt].compactMap(\.self)
        return times.map { $0.description.dropFirst(8).prefix(8) }.joined(separator: " ")
    }

    @Test(arguments: [
        "hh:mm", "h:mm;@", "[$-F400]h:mm:ss\\ AM/PM", "[$-409]h:mm\\ a/p;@", "[h]:mm:ss;-[h]:mm:ss", "hh:mm:ss.000",
        "h.mm",
        "hhmm", "hh\"h\"mm", "hh\\ \"h\"\\ mm", "hh:mm\" Uhr\"", "hh:mm\\ \"hrs.\"", "\"kl. \"hh:mm", "h:mm\" น.\"",
        "h\"時\"mm\"分\"ss\"秒\"", "[$-412]AM/PM\\ h\"시\"\\ mm\"분\"", "上午/下午h\"时\"mm\"分\"", "[Red]_(hh:mm_)",
        "[<1]hh:mm;hh:mm\" +1\"",
        "[>=1]hh:mm\" +1\";hh:mm",
    ])
    func ordinaryTimes(format: String) async throws {
        #expect(try await read("2041-03-15;=0.375;=0.5", format) == "15T14:00 15T17:00")
    }

    @Test(arguments: [
        "dd/mm/yyyy\\ hh:mm", "m/d/yy\\ h:mm\\ AM/PM;@", "yyyy\\-mm\\-dd\"T\"hh:mm:ss", "dd.mm.yyyy\" г. \"h:mm",
        "dddd\", \"d\" de \"mmmm\" de \"yyyy\" a las \"hh:mm", "[$-411]ggge\"年\"m\"月\"d\"日\"(aaa)\\ h:mm",
        "yyyy\"년\"\\ m\"월\"\\ d\"일\"\\ h:mm", "[$-F800]dddd\\,\\ mmmm\\ dd\\,\\ yyyy", "yyyy\". gada \"d\". \"mmmm",
    ])
    func ordinaryDates(format: String) async throws {
        #expect(try await read("=51575;=51575.375;=51575.5", format) == "15T14:00 15T17:00")
    }

    @Test(arguments: [
        ("=0.375;=0.5", "hh:mm\"z\"", "15T09:00 15T12:00"),
        ("=0.375;=0.5", "hh:mm\\ \\(\"utc+1\"\\)", "15T08:00 15T11:00"),
        ("'09:00;'12:00", "@\" UTC\"", "15T09:00 15T12:00"),
        ("=0.375;=1.5", "[<1]hh:mm;hh:mm\" +1\"", "15T14:00 16T17:00"),
        ("=0.375;=1.5", "[<1]hh:mm;[>=2]hh:mm\" +2\";hh:mm\\+\\1", "15T14:00 16T17:00"),
    ])
    func zonesAndDayMarks(cells: String, format: String, times: String) async throws {
        #expect(try await read("2041-03-15;\(cells)", format) == times)
    }

    @Test(arguments: [
        "hh:mm\" CET\"", "hh:mm\\ CET", "\"UTC \"hh:mm", "\"+1 \"hh:mm", "hh:mm\" hora de Madrid\"",
        "hh:mm\" next day\"",
        "hh:mm\"⁺¹\"", "hh:mm\"*\"", "\"翌\"h:mm", "h:mm\" p. m.\"", "h:mm\" a. m.\"", "hh:mm\" CET \"AM/PM", "hh:ss",
        "[<1]hh:mm;hh:mm\" mañana\"", "hh:mm[$CET-407]",
    ])
    func otherTextIsRefused(format: String) async throws {
        #expect(try await read("2041-03-15;=1.375;=1.5", format).contains("has a number format with"))
    }

    @Test(arguments: [
        ("2041-03-15;=1.02;=1.07", "[<1]hh:mm;hh:mm\" +1\""), ("2041-03-15;=900;=1200", "0000\" CET\""),
        ("2041-03-15;=51575.375;12:00", "hh:mm\" +1\""), ("=51575;09:00;12:00", "dd/mm/yyyy\" UTC\""),
        ("2041-03-15;=0;12:00", "hh:mm;;\"TBA\""), ("2041-03-15;=51575.375;12:00", "dd/mm/yyyy\" cet \"hh:mm"),
    ])
    func unclearCellsAreRefused(cells: String, format: String) async throws {
        #expect(try await read(cells, format).hasPrefix("refused"))
    }

    @Test func conditionalFormatting() async throws {
        let cells = "2041-03-15;=1.375;=1.5"
        #expect(try await read(cells, "hh:mm\" +1\"", isConditional: true).contains("has a number format with '+1'"))
        #expect(try await read(cells, "[h]:mm", isConditional: true).hasPrefix("refused"))
        #expect(try await read(cells, "h:mm", isConditional: true) == "15T14:00 15T17:00")
    }

    @Test func timesOfSales() async throws {
        let rows = ["confirmed_at;\(SampleList.header);Total", "=45964.5;\(SampleList.ana);208000"]
        let file = try workbook(rows, format: "yyyy-mm-dd\"T\"hh:mm\"Z\"")
        #expect(try await SampleList(file, ["--history"]).problems[2]?.contains("has a number format with 'Z'") == true)
        let stated = try await SampleList(file, ["--history", "--time-zone", "UTC"])
        #expect(stated.rows.first?.pastSale?.at == Timestamp("2025-11-03T12:00:00Z"))
    }
}
