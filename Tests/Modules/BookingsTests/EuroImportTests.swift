import CarameloContract
import Testing

@testable import CarameloBookings

@Suite(EuroAirline()) struct EuroImportTests {
    @Test(arguments: [
        ("Total", "89,90"), ("Total (€)", "89.90 €"), ("Total EUR", "EUR 89.9"), ("Total;Moneda", "89,90;EUR"),
    ])
    func euros(headings: String, values: String) async throws {
        let list = try await SampleList(SampleList.sale(headings, values), "--history")
        #expect(list.rows.map(\.pastSale?.price.total) == [8990], "\(list.problems)")
    }

    @Test(arguments: [
        ("Total", "$ 89.90", "is in $"), ("Total", "89,900", "thousands or decimals"),
        ("Total;Moneda", "90;COP", "must be in EUR"),
    ])
    func refusedRows(headings: String, values: String, problem: String) async throws {
        let list = try await SampleList(SampleList.sale(headings, values), "--history")
        #expect(list.problems[2]?.contains(problem) == true, "\(list.problems)")
    }

    @Test(arguments: ["Total (COP)", "Total ($)", "Total en pesos", "Total (MAD)", "Total (kr)", "Total (Kč)"])
    func refusedHeadings(heading: String) async throws {
        #expect(
            try await SampleList.stopMessage(SampleList.sale(heading, "90"), "--history").contains("convert it to EUR"))
    }

    @Test func timesAreInTheInstallationsZone() async throws {
        let rows = ["2025-07-01 00:30", "2025-12-01", "2025-10-26 02:30"].map { "\($0);\(SampleList.ana);90\n" }
        let list = try await SampleList("Fecha;\(SampleList.header);Total\n" + rows.joined(), "--history")
        #expect(
            list.rows.map(\.pastSale?.at)
                == ["2025-06-30T22:30:00Z", "2025-12-01T11:00:00Z"].map { Timestamp($0) })
        #expect(list.problems[4]?.contains("add its offset") == true)
        #expect(list.notes.contains("read as Europe/Madrid"))
    }
}
