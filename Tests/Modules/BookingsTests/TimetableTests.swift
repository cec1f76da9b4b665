import ArgumentParser
import CarameloContract
import CarameloWorkbook
import Foundation
import Testing

@testable import CarameloBookings

@Suite struct TimetableTests {
    private static let header = "flight_id,origin,destination,departs_at,arrives_at,seats,base_fare\n"

    private func plan(_ bytes: [UInt8], _ flights: [Flight], _ arguments: [String] = []) async throws -> TimetablePlan {
        let path = try SampleList.save(bytes)
        defer { try? FileManager.default.removeItem(atPath: path) }
        let options = try TimetableOptions.parse(["--file", path] + arguments)
        return TimetablePlan(
            try await TimetableFile(ImportFile(path), options).rows,
            flights: Dictionary(uniqueKeysWithValues: flights.map { ($0.flightID, $0) }),
            destinations: ["Bogotá", "Cali"], dates: options.dates, force: false)
    }

    private func plan(_ text: String, _ arguments: String...) async throws -> TimetablePlan {
        try await plan(Array(text.utf8), [flight("sold"), flight("ended", .cancelled)], arguments)
    }

    private func flight(
        _ id: String, _ status: Flight.Status = .scheduled, at time: String = "2099-12-01T19:30:00Z"
    ) throws -> Flight {
        var flight = Flight(
            flightID: id, destination: "Cali", departsAt: try #require(Timestamp(time)), seats: 9, seatsTaken: 2,
            status: status)
        flight.origin = "Bogotá"
        flight.seatsHeld = 1
        flight.baseFare = 25_000_050
        flight.arrivesAt = flight.departsAt.advanced(bySeconds: 3600)
        return flight
    }

    @Test func exportChangesNothing() async throws {
        var odd = try flight(" two  blanks", at: "2099-12-01T05:00:07.123Z")
        odd.origin = "N/A"
        let flights = try [
            flight("=1+1"), flight("007"), flight("a,\"b\""), flight("ended", .cancelled), odd,
            flight("gone", .departed, at: "2020-01-01T05:00:00Z"),
        ]
        let sheet = Spreadsheet(timetable: flights)
        for bytes in [sheet.csv, sheet.csv(hasDecimalCommas: true), sheet.workbook] {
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
        ("A,,cali,2099-12-01 14:30,,9,", "did you mean 'Cali'"),
        ("A,,Cali,03/04/2099 14:30,,9,", "--dates dmy"),
        ("A,,Cali,2099-12-01,,9,", "needs a time of day"),
        ("A,,Cali,2099-12-01 14:30,2099-12-01 14:00,9,", "must be after departs_at"),
        ("A,,Cali,2099-12-01 14:30,,,", "seats is empty"),
        ("A,,Cali,2099-12-01 14:30,,9,250,000", "has no heading"),
        ("A,,Cali,2099-12-01 14:30,,9,USD 80", "amount in pesos"),
        ("A,,Cali,2099-12-01 14:30,,9,\nA,,Cali,2099-12-02 14:30,,9,", "line 2 has the same flight_id"),
        ("sold,Bogotá,Cali,2099-12-01 14:30,,2,", "3 taken or held seats"),
        ("sold,Pasto,Cali,2099-12-01 14:30,,9,", "origin can't change"),
        ("sold,Bogotá,Cali,2020-12-01 14:30,,9,", "--force"),
        ("sold,Bogotá,Cali,2099-12-01 16:30,,9,", "--move-passengers"),
        ("ended,Bogotá,Cali,2099-12-02 14:30,,9,", "is cancelled"),
    ])
    func badRow(row: String, problem: String) async throws {
        var result = try await plan(Self.header + row)
        result.rejectMoves()
        let entry = try #require(result.entries.last)
        #expect(entry.action == .problem && entry.remarks.joined().contains(problem), "\(entry.remarks)")
    }

    @Test(arguments: [
        ("flight_id,seats,fare", "'fare'"), ("flight_id,tax %", "'tax %'"), ("flight_id,seats,Seats", "twice"),
        ("vuelo,seats", "no column flight_id"),
    ])
    func badHeader(header: String, problem: String) async throws {
        let failure = await #expect(throws: ImportFailure.self) { _ = try await plan(header + "\nsold,9\n") }
        #expect(failure?.message.contains(problem) == true)
    }

    @Test(arguments: [true, false]) func midnightInAWorkbook(showsTime: Bool) throws {
        var row = TimetableFile.Row(place: RowPlace(line: 2), cells: [.departsAt: "2099-12-01"])
        row.formats[.departsAt, default: Workbook.Format()].showsTime = showsTime
        var reader = TimetableRowReader(row, dates: nil)
        let departure = reader.command(after: try flight("sold"))?.departsAt
        #expect(departure == (showsTime ? Timestamp("2099-12-01T05:00:00Z") : nil))
    }
}
