import CarameloContract
import CarameloLanguages
import CarameloWebPages
import Testing

@testable import CarameloStats

/// The formats of the statistics page, and the selection of its period.
@Suite struct StatisticsPageTests {
    private let today = Day("2026-12-22")

    @Test func numbersInBothLanguages() throws {
        let english = LocalizedFormatter(language: .english)
        let spanish = LocalizedFormatter(language: .spanish)
        #expect(english.amount(123_456_750) == "$1,234,568" && spanish.amount(123_456_750) == "$\u{a0}1.234.568")
        #expect(english.short(1_500_000) == "1.5\u{a0}M" && spanish.short(1_500_000) == "1,5\u{a0}M")
        #expect(english.short(250_000_000) == "250\u{a0}M" && english.short(999_999) == "999,999")
        #expect(english.percent(0.127) == "13%" && spanish.percent(0.127) == "13\u{a0}%")
        let day = try #require(today)
        #expect(english.long(day) == "Tuesday, 22 December 2026")
        #expect(spanish.long(day) == "martes, 22 de diciembre de 2026")
        #expect(spanish.range(day.advanced(by: -30)...day) == "22 nov 2026 – 22 dic 2026")
    }

    @Test func periodsAndComparisonPeriods() throws {
        let today = try #require(today)
        func selection(_ query: Form) throws -> PeriodSelection { try PeriodSelection(query, today: today) }
        #expect(try selection([:]).days == today.advanced(by: -29)...today)
        let week = try selection(["time": "week"])
        #expect(week.comparisonDays == today.advanced(by: -13)...today.advanced(by: -7))
        #expect(week.unit == .day && week.includesToday)
        let year = try selection(["from": "2024-02-01", "to": "2024-02-29", "before": "year"])
        #expect("\(year.comparisonDays)" == "2023-02-01...2023-02-28" && year.form["before"] == "year")
        // The dates may come in either order, and a single date selects that day.
        let dates = try selection(["from": "2026-02-01", "to": "2025-12-01"])
        #expect(dates.days.lowerBound.description == "2025-12-01" && dates.unit == .week && dates.span == nil)
        #expect(try selection(["from": "2026-02-01"]).length == 1)
        #expect(try selection(["from": "1990-01-01", "to": "2026-12-22"]).unit == nil)
        #expect(throws: CommandReply.self) { try selection(["from": "yesterday"]) }
    }

    @Test(arguments: [(0.0, 1), (1, 1), (7, 4), (50, 5), (51, 3), (999, 5), (123_456_789, 3)])
    func axesHaveRoundLines(maxValue: Double, lines: Int) {
        let bar = BarChart.Bar(label: "", title: "", value: maxValue)
        let axis = BarChart(bars: [bar], summary: "", axis: { "=\(Int($0))=" }).html
        let page = "\(axis)"
        #expect(page.split(separator: "text-anchor=\\\"end\\\"").count - 1 == lines + 1, "\(page)")
    }

    @Test func languagesOfBrowsers() {
        let known = Language.allCases
        #expect(Language.preferred(in: "es-CO,es;q=0.9,en;q=0.8", of: known) == .spanish)
        #expect(Language.preferred(in: "de-DE, en-US", of: known) == .english)
        #expect(Language.preferred(in: "de", of: known) == nil)
    }
}
