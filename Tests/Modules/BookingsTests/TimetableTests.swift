import CarameloContract
import CarameloWorkbook
import Testing

@testable import CarameloBookings

@Suite struct TimetableTests: TimetableSuite {
    private static let header = "flight_id,origin,destination,departs_at,arrives_at,seats,base_fare\n"

    @Test func exportChangesNothing() async throws {
        var odd = try flight(" two  blanks", at: "2099-12-01T05:00:07.123Z")
        odd.origin = "N/A"
        let flights = try [
            flight("=1+1"), flight("007"), flight("a,\"b\""), flight("ended", .cancelled), odd,
            flight("gone", .departed, at: "2020-01-01T05:00:00Z"),
        ]
        let sheet = Spreadsheet(timetable: flights)
        for bytes in [sheet.csv, sheet.file(.csv(hasDecimalCommas: true)), sheet.workbook] {
            #expect(try await plan(bytes, flights).entries.map(\.action) == flights.map { _ in .unchanged })
        }
        #expect(try await plan(sheet.csv, []).entries[3].action == .skipped)
    }

    @Test func colombianSpreadsheet() async throws {
        let text = """
            Temporada alta

            Flight ID;Destination;Departs at;Seats;Base fare;Notas
            AV1; Cali ;03/04/2099 2:30 p. m.;48;$ 250.000;nuevo
            """
        let command = try await plan(text, "--dates", "dmy", "--ignore-column", "Notas").entries[0].command
        #expect(command?.departsAt == Timestamp("2099-04-03T19:30:00Z"))
        #expect(command?.baseFare == .set(25_000_000))
    }

    @Test func missingColumnKeepsAndEmptyCellRemoves() async throws {
        var expected = try flight("sold").terms
        expected.baseFare = nil
        #expect(try await plan("flight_id,base_fare\nsold,\n").entries[0].terms == expected)
    }

    @Test(arguments: [
        ("sold,Bogotá,Cali,2099-12-01 14:30,2099-12-01 15:30,12,250000.50", ["seats"]),
        ("sold,Bogotá,Cali,2099-12-01 14:30,2099-12-01 15:30,9,", ["remove"]),
        ("sold,Bogotá,Cali,2099-12-01 15:00,2099-12-01 15:30,9,250000.50", ["departs_at", "arrives_at"]),
        ("A,,Cali,2099-12-02 14:30,,9,", ["destination", "departs_at", "seats"]),
    ])
    func onlyChangesAreSent(row: String, fields: [String]) async throws {
        let entry = try await plan(Self.header + row).entries[0]
        let changes = try #require(entry.changes)
        #expect(Set(changes.givenFields) == Set(["flight_id", "replaces"] + fields))
        #expect(try FlightSchedule.read(JSON.encode(changes)).replaces == entry.stored?.terms ?? SaleTerms())
        #expect(changes.terms(after: entry.stored) == entry.terms)
    }

    @Test func arrivalIsComparedWithTheStoredDeparture() async throws {
        let entry = try await plan("flight_id,arrives_at\nsold,2099-12-01 14:00\n").entries[0]
        #expect(entry.remarks.map(\.text) == ["arrives_at must be after departs_at"] && entry.action == .problem)
    }

    @Test(arguments: [
        ("A,,cali,2099-12-01 14:30,,9,", "did you mean 'Cali'"),
        ("A,,Cali,03/04/2099 14:30,,9,", "--dates dmy"),
        ("A,,Cali,2099-12-01,,9,", "needs a time of day"),
        ("A,,Cali,2099-12-01 14:30,2099-12-01 14:00,9,", "must be after departs_at"),
        ("A,,Cali,2099-12-01 14:30,,,", "seats is empty"),
        ("A,,Cali,2099-12-01 14:30,,9,250,000", "has no heading"),
        ("A,,Cali,2099-12-01 14:30,,9,USD 80", "is in USD"),
        ("A,,Cali,2099-12-01 14:30,,9,\nA,,Cali,2099-12-02 14:30,,9,", "line 2 has the same flight_id"),
        ("sold,Bogotá,Cali,2099-12-01 14:30,,2,", "3 taken or held seats"),
        ("sold,,Cali,2099-12-01 14:30,,9,", "origin can't change"),
        ("A,?ód?,Cali,2099-12-01 14:30,,9,", "has lost a letter"),
        ("A,,Cali,14:30,,9,", "needs a date"),
        ("A,,Cali,27-03-28 14:30,,9,", "--dates dmy"),
        ("A,,Cali,2099-12-01 10:00-11:00,,9,", "must be a date"),
        ("A,,Cali,Mon 1 Dec 2099 10:00,,9,", "must be a date"),
        ("sold,Pasto,Cali,2099-12-01 14:30,,9,", "origin can't change"),
        ("sold,Bogotá,Cali,2020-12-01 14:30,,9,", "--force"),
        ("sold,Bogotá,Cali,2099-12-01 16:30,,9,", "--move-passengers"),
        ("ended,Bogotá,Cali,2099-12-02 14:30,,9,", "is cancelled"),
    ])
    func badRow(row: String, problem: String) async throws {
        var result = try await plan(Self.header + row)
        result.rejectMoves()
        let entry = try #require(result.entries.last)
        #expect(entry.action == .problem && entry.remarks.map(\.text).joined().contains(problem), "\(entry.remarks)")
    }

    @Test(arguments: [
        ("flight_id,seats,price", "'price' is base_fare only"), ("flight_id,Base fare (€)", "is in €"),
        ("Vuelo,Salida real", "unknown heading"), ("Vuelo,Tarifa con IVA", "unknown heading"),
        ("Flight,Arrival (Madrid)", "unknown heading"), ("flight_id,tax %", "'tax %'"),
        ("flight_id,seats,Seats", "twice"),
        ("aircraft,seats", "no column flight_id"),
    ])
    func badHeader(header: String, problem: String) async throws {
        let failure = await #expect(throws: ImportFailure.self) { _ = try await plan(header + "\nsold,9\n") }
        #expect(failure?.message.contains(problem) == true)
    }

    @Test(arguments: [true, false]) func midnightInAWorkbook(showsTime: Bool) throws {
        var row = TimetableFile.Row(location: RowLocation(line: 2), cells: [.departsAt: "2099-12-01"])
        row.formats[.departsAt, default: Workbook.Format()].showsTime = showsTime
        var reader = TimetableRowReader(row, at: FlightAirports())
        let departure = reader.command(after: try flight("sold"))?.departsAt
        #expect(departure == (showsTime ? Timestamp("2099-12-01T05:00:00Z") : nil))
    }
}
