import CarameloContract
import Foundation
import Testing

@testable import CarameloBookings

@Suite(EuroAirline()) struct TariffCellTests: TariffSuite {
    @Test(arguments: [
        ("percent", "+12,5 %", "+12.5 %"), ("percent", "-5", "-5 %"), ("percent", "− 5,25%", "-5.25 %"),
        ("Tax %", "19", "19 %"), ("PROMOTION", "0", "0 %"), ("Load above", "80 %", "80 %"),
        ("withinDays", "14", "14"), ("Base fare (EUR)", "1.089,90 €", "EUR 1,089.90"),
        ("weekdays", "Fri, Sun", "fri sun"), ("weekdays", "sábado y domingo", "sat sun"),
        ("weekdays", "lun a mié, vie", "mon tue wed fri"), ("weekdays", "sat–mon", "sat sun mon"),
        ("departs_from", "15/03/2041", "2041-03-15"), ("departs_to", "Fri 15 Mar 2041", "2041-03-15"),
        ("departs_to", "2041-03-15 00:00:00", "2041-03-15"),
        ("sold_from", "2041-07-01", "2041-07-01 00:00 UTC+2"), ("sold_until", "2041-07-01", "2041-07-02 00:00 UTC+2"),
        ("sold_until", "2041-07-01 00:00", "2041-07-01 00:00 UTC+2"),
        ("sold_until", "2041-01-01T12:00:00Z", "2041-01-01 13:00 UTC+1"),
    ])
    func accepted(heading: String, cell: String, shown: String) async throws {
        let draft = try await draft(of: heading, cell)
        #expect(draft.problems == [])
        #expect(try TariffColumn(heading: heading)?.text(of: #require(draft.command.rules.first)) == shown)
    }

    @Test(arguments: [
        ("percent", "12.345", "two decimals"), ("percent", "1,000", "two decimals"), ("percent", "5 €", "percentage"),
        ("percent", "-91", "-90 to 900"), ("promotion", "#REF!", "spreadsheet error"),
        ("load_above", "0.8", "whole percentage"), ("load_above", "100", "0 to 99"), ("within_days", "1.5", "whole"),
        ("base_fare", "1.089", "thousands or decimals"), ("base_fare", "USD 90", "never converted"),
        ("tax", "19 %", "amount"), ("weekdays", "1 5", "must be days"), ("weekdays", "mon-wed-fri", "must be days"),
        ("weekdays", "s", "must be days"), ("departs_from", "03/04/2041", "--dates"),
        ("departs_to", "2041-03-15 14:30", "without a time"), ("sold_from", "03/04/2041 10:00", "--dates"),
        ("sold_from", "2041-03-31 02:30", "does not exist"), ("sold_until", "2041-10-27 02:30", "comes twice"),
    ])
    func refused(column: String, cell: String, cause: String) async throws {
        let texts = try await draft(of: column, cell).problems.map(\.text)
        #expect(texts.count == 1 && texts[0].hasPrefix("line 2: \(column) ") && texts[0].contains(cause), "\(texts)")
    }

    @Test func optionsSettleDatesAndZones() async throws {
        let text = "Times in UTC\nname,departs_from,sold_from,percent\nA,03/04/2041,03/04/2041 10:00,5\n"
        #expect(try await draft(text, "--dates", "dmy").problems.first?.text.contains("--time-zone") == true)
        let rule = try await draft(text, "--dates", "dmy", "--time-zone", "UTC").command.rules[0]
        #expect(rule.departsFrom == Day("2041-04-03") && rule.soldFrom == Timestamp("2041-04-03T10:00:00Z"))
    }

    @Test func doubtfulReadingsAreStated() async throws {
        #expect(try await draft(of: "tax_percent", "0.19").warnings[0].hasSuffix("is read as 0.19 %, not as 19 %"))
        #expect(try await draft(of: "tax_percent", "0.19 %").warnings == [])
        #expect(try await draft(of: "sold_until", "2041-07-01").warnings[0].hasSuffix("2041-07-02 00:00 UTC+2"))
    }

    @Test func workbookCellsMeanWhatTheyShow() async throws {
        // The formats are 0.00%, 0%, a date, and a date with a time. Day 51,683 is 1 July 2041.
        let rows = [
            ["name", "percent", "load_above", "sold_until"], ["A", "10=0.125", "9=0.8", "14=51683"],
            ["B", "9=-0.07", "0=80", "22=51683"],
        ]
        let rules = try await draft(workbook(rows)).command.rules
        #expect(rules.map(\.percent?.hundredths) == [1250, -700] && rules.map(\.loadAbove) == [80, 80])
        #expect(rules.map(\.soldUntil) == [Timestamp("2041-07-01T22:00:00Z"), Timestamp("2041-06-30T22:00:00Z")])
        let amount = try await draft(workbook([["name", "tax"], ["VAT", "9=0.19"]]))
        #expect(amount.problems.map(\.text) == ["line 2: tax '0.19' is formatted as a percentage"])
    }

    @Test(arguments: [("0.0%", 500), ("0.00&quot;%&quot;", 5), (#"0.00\ \%"#, 5)])
    func quotedPercentSignDoesNotScale(format: String, hundredths: Int) async throws {
        func text(_ text: String) -> String { #"<c t="inlineStr"><is><t>\#(text)</t></is></c>"# }
        let rows = #"<row>\#(text("name"))\#(text("percent"))</row><row>\#(text("A"))<c s="1"><v>0.05</v></c></row>"#
        let sample = SampleWorkbook(
            sheets: [("Tariff", rows)], formats: #"<numFmt numFmtId="164" formatCode="\#(format)"/>"#, styles: [0, 164])
        let bytes = try sample.with { Array(try Data(contentsOf: URL(filePath: $0))) }
        #expect(try await draft(bytes).command.rules[0].percent?.hundredths == hundredths)
    }
}
