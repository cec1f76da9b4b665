import CarameloContract
import Testing

@testable import CarameloBookings

/// Rows of `bookings import --history`.
@Suite struct HistoryRowsTests {
    private func read(_ text: String) async throws -> SampleList {
        try await SampleList(text, "--history", "--dates", "dmy", "--doubles")
    }

    @Test func times() {
        let afternoon = Timestamp("2025-12-01T19:30:00Z").map(ImportTime.time)
        for text in [
            "2025-12-01T19:30:00Z", "2025-12-01 14:30", "1/12/2025 14:30:00", "1 de diciembre de 2025 2:30 p. m.",
            "2025-12-01T14:30:00.123", "01/12/2025 02:30 PM",
        ] { #expect(ImportTime(text, order: .dmy) == afternoon, "\(text)") }
        let noon = Timestamp("2025-12-01T17:00:00Z").map(ImportTime.time)
        for text in ["2025-12-01", "01.12.2025"] { #expect(ImportTime(text, order: .dmy) == noon) }
        for text in ["2025-12-01 25:00", "2025-12-01 14:30 Bogotá", "ayer", ""] { #expect(ImportTime(text) == nil) }
        guard case .date(.ambiguous) = ImportTime("03/04/2025") else {
            Issue.record("3 April or 4 March")
            return
        }
    }

    /// The rows are in the format of an agency's spreadsheet. Missing amounts are derived from the others.
    @Test func readsSalesFromASpreadsheet() async throws {
        let found = try await read(
            """
            Fecha;Nombres;Apellidos;Fecha de nacimiento;Correo;Destino;Total;Impuesto;Impuesto mascota
            1/12/2025;Ana;Gómez;2/12/2017;ana@example.com;Cali;$ 368.000;8.000;40.000
            1/12/2025;Ana;Gómez;2/12/2017;ana@example.com;Cali;$ 368.000;8.000;40.000
            """)
        let records = found.rows.compactMap(\.record)
        #expect(records.count == 2 && records[0].request.requestID != records[1].request.requestID)
        // The age is calculated for the day on which the booking was confirmed.
        #expect(records[0].request.passengerAge == 7 && records[0].request.hasPet)
        #expect(records[0].confirmedAt == Timestamp("2025-12-01T17:00:00Z"))
        #expect(records[0].price == Price(baseFare: 32_000_000, discount: 0, tax: 800_000, petTax: 4_000_000))
        // Another import of the file must recognise the ids of earlier releases.
        #expect(found.formerIDs[0] == "history-b7198b30c03e592aca9fff28f5631825")
    }

    /// In JSON amounts are in hundredths, as in messages.
    @Test func readsSalesFromJSONLines() async throws {
        let line =
            #"{"request_id":"a","passenger_name":"Ana","passenger_age":9,"email":"a@x.co","destination":"Cali","#
            + #""confirmed_at":"2025-12-01T10:00:00Z","base_fare":100,"discount":10,"tax":5,"pet_tax":0,"total_price":95}"#
        let row = try #require(try await read(line).rows.first)
        #expect(row.request.requestID == "a" && row.request.hasPromotion)
        #expect(row.record?.price == Price(baseFare: 100, discount: 10, tax: 5, petTax: 0))
        #expect((try? BookingRecord.read(JSON.encode(row.record))) == row.record)
        // Pandas writes pesos like this.
        let pesos = line.replacing("\"total_price\":95", with: "\"total_price\":95.0")
        #expect(try await read(pesos).problems[1]?.contains("total_price must be in hundredths") == true)
    }

    @Test func problems() async throws {
        let found = try await read(
            """
            fecha,passenger_name,passenger_age,email,destination,tarifa,total
            2999-01-01,Ana,9,a@x.co,Cali,100,100
            ,Ana,9,a@x.co,Cali,100,100
            2025-01-01,Ana,9,a@x.co,Cali,100,90
            2025-01-01,Ana,9,a@x.co,Cali,cien,
            2025-01-01,Ana,,a@x.co,Cali,,
            2025-01-01,Ana,9,a@x.co,Cali,#N/A,
            """)
        let problems = found.problems.sorted { $0.key < $1.key }.map(\.value)
        #expect(
            problems == [
                "confirmed_at must not be in the future, as '2999-01-01' is", "confirmed_at is missing",
                "total_price is $90.00, but its parts add up to $100.00",
                "base_fare 'cien' must be an amount in pesos, such as 410000 or 410,000.50",
                "total_price is missing; passenger_age is missing",
                "base_fare is the spreadsheet error #N/A: correct the spreadsheet",
            ])
        let needed = try await SampleList.stopMessage("\(SampleList.header)\n\(SampleList.ana)", "--history")
        #expect(needed.contains("no column confirmed_at") && needed.contains("no column total_price or base_fare"))
    }

    /// Without --history, the columns of amounts and sale dates are ignored.
    @Test func requestsIgnoreAmounts() async throws {
        let found = try await SampleList(
            "passenger_name,passenger_age,email,destination,Total,Fecha\nAna,9,a@x.co,Cali,5,x")
        #expect(found.notes == "ignored: 'Total', 'Fecha'")
    }
}
