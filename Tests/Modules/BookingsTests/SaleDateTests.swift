import Testing

@testable import CarameloBookings

@Suite("Ambiguous columns in a backfill") struct SaleDateTests {
    @Test(arguments: [
        "Booking Time", "Order date", "Created at", "Timestamp", "Fecha de pago", "Emitido", "Flight booked",
    ])
    func aSecondDateColumnBlocksTheImport(heading: String) async throws {
        let text = SampleList.sale("Total;\(heading)", "208000;2025-10-20 16:10:00")
        #expect(try await SampleList.stopMessage(text, "--history").contains("\(heading)=confirmed_at"))
        let plain = try await SampleList(SampleList.sale("Total", "208000"), "--history").ids
        #expect(try await SampleList(text, "--history", "--columns", "Fecha=confirmed_at").ids == plain)
        #expect(try await SampleList(text, "--history", "--columns", "\(heading)=confirmed_at").rows.count == 1)
        #expect(try await SampleList.stopMessage(text.replacing("Fecha;", with: "Fecha de venta;"), "--history") == "")
    }

    @Test(arguments: ["Fecha de viaje", "Departure", "Flight date", "Passport expiry"])
    func anUnrelatedDateColumnIsIgnored(heading: String) async throws {
        #expect(
            try await SampleList.stopMessage(SampleList.sale("Total;\(heading)", "208000;2025-12-20"), "--history")
                == "")
    }

    @Test func aSaleOfSeveralSeatsNamesTheOption() async throws {
        let text = SampleList.sale("Total;Passengers", "624000;3")
        #expect(try await SampleList(text, "--history").problems[2]?.contains("Passengers=") == true)
        #expect(try await SampleList(text, "--history", "--columns", "Passengers=").rows.count == 1)
    }
}
