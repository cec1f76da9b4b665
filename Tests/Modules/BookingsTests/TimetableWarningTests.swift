import CarameloContract
import Testing

@testable import CarameloBookings

@Suite struct TimetableWarningTests: TimetableSuite {
    private let header = "flight_id,origin,destination,seats,departs_at,arrives_at,base_fare,tax,sale_ends_at\n"

    @Test(arguments: [
        ("A,,Cali,9,2099-12-01 10:00,,450", "base_fare $450.00 is far"),
        ("A,,Cali,9,2099-12-01 10:00,,0", "base_fare $0.00 is far"),
        ("A,,Cali,9,2099-12-01 10:00,,45000000", "is far"),
        ("A,,Cali,9,2099-12-01 10:00,,,8", "tax $8.00 is far"),
        ("A,,Cali,4800,2099-12-01 10:00", "4,800 seats"),
        ("A,,Cali,9,2099-11-01 10:00,2099-12-01 11:00", "arrives 30 days"),
        ("A,,Cali,9,2099-12-01 10:00,,,,2099-12-01 11:00", "after the departure"),
        ("A,,Cali,9,2099-12-01 10:00,,,,2020-12-01 09:00", "the sale is closed"),
        ("A,,Cali,9,2099-12-01 10:00 +1", "is read as UTC+1"),
        ("A,Cali,Cali,9,2099-12-01 10:00", "same as the destination"),
        ("A,Bogta,Cali,9,2099-12-01 10:00", "a search from 'Bogotá'"),
        ("A,Bogotá,Cali,9,2099-12-01 14:30", "duplicate of 'sold'"),
        ("SOLD,Bogotá,Cali,9,2099-12-01 16:30", "duplicate of 'sold'"),
        ("0412,,Cali,9,2099-12-01 10:00\n412,,Cali,9,2099-12-01 11:00", "duplicate of '0412'"),
        ("sold,Bogotá,Cali,9,2099-12-01 13:00,2099-12-01 15:30", "duration was 1 h 0 min"),
    ])
    func implausibleRow(row: String, warning: String) async throws {
        let result = try await plan(header + row)
        #expect(result.hasChangesWithWarnings && result.problemLines.isEmpty)
        #expect(result.warningLines.map { $0.contains(warning) } == [true], "\(result.warningLines)")
    }

    @Test func flightsWithoutAnOriginMayDepartTogether() async throws {
        let result = try await plan(header + "A,,Cali,9,2099-12-01 10:00\nB,,Cali,9,2099-12-01 10:00")
        #expect(!result.hasChangesWithWarnings && result.noteLines.joined().contains("duplicate of 'A'"))
    }

    @Test(arguments: [
        "A,Pasto,Cali,9,2099-12-01 14:30,2099-12-02 02:00,1450000,275500,2099-12-01 13:30",
        "A,,Cali,9,2099-12-01 10:00,,29900,0",
        "A,Bogotá,Cali,9,2099-12-01 14:30\nsold,Bogotá,Cali,9,2099-12-01 16:30,2099-12-01 17:30",
    ])
    func plausibleRows(rows: String) async throws {
        let result = try await plan(header + rows)
        #expect(result.warningLines + result.problemLines == [])
    }

    @Test func warnsIfTheSaleEndDoesNotMove() async throws {
        var stored = try flight("A")
        stored.saleEndsAt = stored.departsAt.advanced(bySeconds: -3600)
        let kept = "flight_id,departs_at,sale_ends_at\nA,2099-12-02 14:30,2099-12-01 13:30"
        #expect(try await plan(Array(kept.utf8), [stored]).warningLines.joined().contains("sale_ends_at does not"))
        #expect(try await plan(Array("flight_id,departs_at\nA,2099-12-02 14:30".utf8), [stored]).warningLines == [])
    }

    @Test func originGetsTheRegisteredSpelling() async throws {
        var stored = try flight("A")
        stored.origin = "Bogota"
        let entry = try await plan(Array("flight_id,origin\nA,BOGOTA".utf8), [stored]).entries[0]
        #expect(entry.action == .changed && entry.terms?.origin == "Bogotá")
    }

    @Test(arguments: [1, 400]) func swappedDayAndMonth(dateCells: Int) async throws {
        let dates = (1...dateCells).map { "22=\(72747 + Double($0) / 1440)" } + ["15/03/2099 10:00"]
        let rows = dates.enumerated().map { ["A\($0)", "Cali", "9", $1] }
        let result = try await plan(workbook([["flight_id", "destination", "seats", "departs_at"]] + rows), [])
        #expect(
            result.hasChangesWithWarnings && result.warningLines.joined().contains("may be swapped in \(dateCells) row")
        )
    }

    @Test func equalRemarksAreReportedOnce() async throws {
        let problems = (10..<40).map { "A\($0),,Cali,9,2099-12-01 25:\($0)\n" }.joined()
        let warnings = (10..<40).map { "B\($0),,Cali,9,2099-12-01 10:\($0),,\($0)\n" }.joined()
        let result = try await plan(header + problems + warnings)
        #expect(result.problemLines.map { $0.hasSuffix("(30 rows like this: lines 2-31)") } == [true])
        #expect(result.warningLines.map { $0.hasSuffix("(30 rows like this: lines 32-61)") } == [true])
    }
}
