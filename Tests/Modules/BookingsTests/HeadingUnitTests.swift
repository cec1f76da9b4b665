import CarameloContract
import Testing

@testable import CarameloBookings

/// The currency, scale and time zone in a heading apply to its column.
@Suite struct HeadingUnitTests {
    @Test(arguments: ["Total (USD)", "Total US$", "Total [€]", "total_usd", "Valor en dólares", "Total (sin IVA)"])
    func foreignOrQualifiedAmountsAreRefused(heading: String) async throws {
        let message = try await SampleList.stopMessage(SampleList.sale(heading, "65.50"), "--history")
        #expect(message.contains("'\(heading)'"), "\(message)")
    }

    @Test(arguments: ["Impuesto (%)", "% IVA", "Tax rate"]) func percentages(heading: String) async throws {
        let message = try await SampleList.stopMessage(SampleList.sale("Tarifa;" + heading, "250000;19"), "--history")
        #expect(message.contains("has percentages"), "\(message)")
    }

    @Test(arguments: [
        ("Total (COP)", "297.500"), ("Total ($)", "297500"), ("Total (miles)", "297,5"), ("Total (cents)", "29750000"),
        ("Tarifa;IVA;Total a pagar", "250.000;47.500;297.500"), ("Tarifa;VAT amount", "250000;47500"),
    ])
    func pesos(headings: String, values: String) async throws {
        let found = try await SampleList(SampleList.sale(headings, values), "--history")
        #expect(found.rows.map(\.pastSale?.price.total) == [29_750_000])
    }

    @Test func titles() async throws {
        let text = "Ventas en miles de pesos\n" + SampleList.sale("Total", "208")
        #expect(try await SampleList.stopMessage(text, "--history").contains("--amounts thousands"))
        let found = try await SampleList(text, "--history", "--amounts", "thousands")
        #expect(found.rows.map(\.pastSale?.price.total) == [20_800_000])
    }

    private func sale(_ heading: String, _ time: String) -> String {
        "\(heading);\(SampleList.header);Total\n\(time);\(SampleList.ana);208000\n"
    }

    @Test(arguments: [
        ("Date (UTC)", "2025-12-01 03:30:00"), ("created_at_utc", "2025-12-01 03:30"),
        ("Fecha (GMT+1)", "2025-12-01 04:30"),
        ("Fecha (UTC)", "2025-11-30 22:30 -05:00"), ("Fecha (mm/dd/yyyy, UTC)", "12/01/2025 03:30"),
        ("Fecha", "2025-11-30 22:30"),
    ])
    func zones(heading: String, time: String) async throws {
        let found = try await SampleList(sale(heading, time), "--history")
        #expect(found.rows.map(\.pastSale?.at) == [Timestamp("2025-12-01T03:30:00Z")])
    }

    @Test("the default time zone is reported, and can be overridden")
    func defaultZone() async throws {
        let text = sale("Fecha", "2025-12-01 03:30")
        #expect(try await SampleList(text, "--history").notes.contains("read as Colombia's (UTC-5): --time-zone"))
        let found = try await SampleList(text, "--history", "--time-zone", "UTC")
        #expect(found.rows.map(\.pastSale?.at) == [Timestamp("2025-12-01T03:30:00Z")])
        #expect(
            try await SampleList.stopMessage(sale("Date (PST)", "2025-12-01 03:30"), "--history").contains(
                "--time-zone"))
    }

    @Test func months() async throws {
        let found = try await SampleList("Nombre;Edad (meses);Correo;Destino\nLeo;18;a@x.co;Cali\n")
        #expect(found.requests.map(\.passengerAge) == [1])
    }
}
