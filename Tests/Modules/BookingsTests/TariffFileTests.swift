import CarameloContract
import CarameloWorkbook
import Testing

@testable import CarameloBookings

@Suite struct TariffFileTests: TariffSuite {
    private static let rules = """
        {"name": "Base", "origin": "N/A", "destination": "Bogotá", "base_fare": 45000050, "tax": 0, "pet_tax": 123},
        {"name": "=1+1", "weekdays": ["sun", "fri"], "percent": -12.5, "tax_percent": 0.19, "promotion": 0},
        {"name": " two  blanks, \\"quoted\\"", "departs_from": "2041-03-01", "departs_to": "2041-03-04", "percent": -5},
        {"name": "007", "sold_from": "2041-03-01T05:00:00Z", "sold_until": "2041-03-02T05:00:07.123Z", "percent": 900},
        {"name": "Total", "within_days": 0, "load_above": 0, "percent": 0}
        """

    @Test(arguments: [rules, ""])
    func everyExportLoadsUnchanged(rules: String) async throws {
        let stored = try tariff(rules, roundTo: 50_000)
        let sheet = Spreadsheet(stored)
        let files = [
            sheet.csv, sheet.file(.csv(hasDecimalCommas: true)), sheet.workbook, stored.jsonFile, JSON.encode(stored),
        ]
        for bytes in files {
            let draft = try await draft(bytes, over: stored)
            #expect(draft.problems == [] && draft.warnings == [])
            #expect(draft.command.tariff(revision: 7) == stored && draft.exportedRevision == 7)
        }
    }

    @Test func revisionAndRoundingSurviveEdits() async throws {
        let stored = try tariff(Self.rules, roundTo: 50_000)
        var sheet = Spreadsheet(stored)
        sheet.rows.reverse()
        #expect(try await draft(sheet.csv).command.roundTo == 50_000)
        sheet.rows = [TariffColumn.allCases.map { .text([.name: "New", .percent: "5"][$0] ?? "") }]
        let draft = try await draft(sheet.csv, over: stored)
        #expect(draft.problems == [] && draft.exportedRevision == 7 && draft.command.roundTo == 50_000)
        #expect(try await self.draft("name,percent\nA,5").exportedRevision == nil)
    }

    @Test func allProblemsAreReportedWithTheirLines() async throws {
        var draft = try await draft(
            """
            name,destination,departs_from,departs_to,percent,round_to
            A,Letica,,,5,100
            B,,,,much,

            ,,,,5,
            C,,2041-03-02,2041-03-01,5,
            A,,,,5,
            D,Cali,,,,
            E,,,,12,5
            F,,,,5,,surplus
            """)
        draft.add(
            [Problem(field: "rules[0].destination", problem: "is unknown", code: .notAllowed)], places: ["Leticia"])
        #expect(draft.problems.map(\.location?.line) == [2, 3, 5, 6, 7, 8, 9, 10])
        let fields = ["destination", "percent", "name", "departs_to", "name", "base_fare", "round_to", nil]
        #expect(draft.problems.map(\.field) == fields)
        #expect(draft.problems[0].text == "line 2: destination 'Letica' is unknown; did you mean 'Leticia'?")
    }

    @Test(arguments: [
        ("name,percnt\nA,5", "'percnt' (did you mean percent?)"), ("name,fare\nA,5", "did you mean base_fare?"),
        ("name,Base fare,base_fare\nA,5,5", "appears twice"), ("name,base_fare (USD)\nA,5", "is in USD"),
        ("origin,percent\nCali,5", "no column name"), ("Fares in USD\nname,base_fare\nA,5", "names USD"),
        (#"[{"name": "A", "percnt": 5}]"#, "did you mean percent?"), ("", "empty"),
    ])
    func unusableFile(text: String, cause: String) async throws {
        let failure = await #expect(throws: ImportFailure.self) { try await draft(text) }
        #expect(failure?.message.contains(cause) == true, "\(String(describing: failure))")
    }

    @Test(arguments: ["name,percent\n", "\n\n", "[]", #"{"rules": []}"#])
    func fileWithoutRulesRemovesNothing(text: String) async throws {
        let problems = try await draft(text, over: tariff(Self.rules)).problems
        #expect(problems.count == 1 && problems[0].text.contains("bookings tariff clear"))
    }

    @Test func rowOfSumsIsNoRule() async throws {
        let problems = try await draft("name,percent\nTotal discount,-5\nJuly,20\nTOTAL,15\n").problems
        #expect(problems.map(\.location?.line) == [4])
    }

    @Test func numbersInJSON() async throws {
        let typed = try await draft(#"[{"name": "A", "percent": 1.25e1, "tax": 89.900}]"#).command.rules[0]
        #expect(typed.percent?.hundredths == 1_250 && typed.tax == 8_990)
        let rule = #"{"name": "A", "base_fare": 450000}"#
        #expect(try await draft("[\(rule)]").command.rules[0].baseFare == 45_000_000)
        #expect(try await draft(#"{"rules": [\#(rule)]}"#).command.rules[0].baseFare == 450_000)
        #expect(try await draft("[\(rule)]", over: tariff(rule)).problems[0].text.contains("100 times"))
    }

    @Test(arguments: [
        (#"{"name": "A", "base_fare": 89.9}"#, "hundredths"), (#"{"name": "A", "tax": 1, "tax": 2}"#, "twice"),
        (#"{"name": "A", "weekdays": [], "tax": 1}"#, "must be days"), (#"{"name": ["A"], "tax": 1}"#, "a text"),
        ("5", "not a JSON object"), (#"{"name": "A", "tax": 1,}"#, "JSON is invalid"),
    ])
    func wrongRuleInJSON(rule: String, cause: String) async throws {
        let texts = try await draft("{\"rules\": [\n{\"name\": \"First\", \"tax\": 1},\n\(rule)\n]}").problems.map(
            \.text)
        #expect(texts.count == 1 && texts[0].hasPrefix("line 3: ") && texts[0].contains(cause), "\(texts)")
    }

    @Test func limits() async throws {
        func problems(_ count: Int, _ row: (Int) -> String) async throws -> [String] {
            try await draft("name,percent,load_above\n" + (1...count).map(row).joined(separator: "\n")).problems.map(
                \.text)
        }
        #expect(try await problems(300) { "Rule \($0),5," } == [])
        #expect(try await problems(301) { "Rule \($0),5," }[0].contains("more than 300 rules"))
        #expect(try await problems(300) { "\($0)\(String(repeating: "東", count: 90)),5," }[0].contains("64 KiB"))
        #expect(try await problems(21) { "Rule \($0),5,\($0)" }[0].hasPrefix("line 22: load_above"))
    }

    @Test func difference() throws {
        let old = try tariff(#"{"name": "A", "percent": 5}, {"name": "B", "tax": 100}, {"name": "C", "percent": 1}"#)
        let new = try tariff(
            #"{"name": "D", "promotion": 0}, {"name": "C", "percent": 1}, {"name": "A", "percent": -5, "within_days": 3}"#,
            roundTo: 1_000)
        let expected = [
            "added 'D': promotion 0 %", "removed 'B': tax $1.00",
            "changed 'A': within_days none → 3, percent +5 % → -5 %",
            "changed the order of the rules to 'D', 'C', 'A'", "changed round_to $1.00 → $10.00",
        ]
        #expect(TariffDifference(from: old, to: new).lines == expected)
        #expect(TariffDifference(from: old, to: old).isEmpty)
    }
}
