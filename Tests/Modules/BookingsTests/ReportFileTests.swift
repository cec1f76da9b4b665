import CarameloContract
import CarameloWorkbook
import Foundation
import Testing

@testable import CarameloBookings

@Suite struct ReportFileTests {
    private static let values = [
        "=1+1", "+57 300", "-x", "@SUM(A1)", "'=1", "''-2", " =3", "＝1", "'quoted'", "a,b", "say \"hi\"", "two\nlines",
        "Inés",
    ]

    @Test func formulaEscapingIsReversible() {
        for value in Self.values {
            let safe = value.formulaEscaped
            #expect(safe.formulaUnescaped == value)
            #expect(safe.first.map { !"=+-@＝".contains($0) } == true)
        }
        #expect("'quoted'".formulaEscaped == "'quoted'")
    }

    @Test func canBeImportedAgain() async throws {
        let path = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString + ".csv").path
        defer { try? FileManager.default.removeItem(atPath: path) }
        var file = try await ImportReportFile(path, of: SampleList(SampleList.header).list)
        for (index, value) in Self.values.enumerated().reversed() {
            let request = BookingRequest(
                requestID: "a-\(index)", passengerName: value, passengerAge: index, email: "a@x.co",
                destination: "Cali",
                hasPet: true)
            let identity = RowIdentity(
                ticket: Ticket(request), typedDestination: "Cali", birthDate: nil, expiresAt: nil, batch: "")
            let row = ImportRow(
                location: RowLocation(line: index + 2, serial: index), request: request, identity: identity)
            file.add(row, "rejected", "there is no such destination", "correct it", isRejected: index == 0)
        }
        file.finish()
        #expect(throws: ImportFailure.self) { try ImportReportFile(path, fields: []) }

        let again = try await SampleList(Array(Data(contentsOf: URL(filePath: path))))
        #expect(again.notes.isEmpty)
        let found = again.requests
        #expect(found.map(\.passengerName) == Self.values.map(\.cleaned))
        #expect(found.map(\.passengerAge) == Array(Self.values.indices))
        #expect(found.map(\.requestID).prefix(2) == [ImportHash.retryID(after: "a-0"), "a-1"])
        #expect(found.count { $0.hasPet } == found.count)
    }

    @Test("every row is counted and reported, and importing the report does not send excluded rows")
    func everyRow() async throws {
        let rows = SampleList.text(with: "Estado;Pax", ["Pagado;1", "Cancelado;1", "Pagado;3", "\"Pagado\"x;1"])
        let (tally, report) = try await SampleList("Grupo Caribe\n" + rows + "Total;4\n").reported()
        let counts: [Int] = [
            tally.rows, tally.valid, tally.problems, tally.skippedContent.leftOutRows, tally.skippedContent.otherLines,
        ]
        #expect(counts == [4, 1, 2, 1, 2])
        let outcomes = report.split(separator: "\r\n").dropFirst().map {
            $0.split(separator: ";").prefix(2).joined(separator: " ")
        }
        #expect(outcomes == ["3 valid", "4 left_out", "5 problem", "6 problem", "7 left_out"])
        let again = try await SampleList(report)
        #expect(again.rows.count == 1 && again.problems.count == 2)
    }

    @Test func rowsInOneLine() async throws {
        let rows = (1...3).map { #"{"name":"Ana","age":\#($0),"email":"a@x.co","destination":"Cali"}"# }
        let report = try await SampleList("[\(rows.joined(separator: ","))]").reported().report
        #expect(try await SampleList(report).requests.map(\.passengerAge) == [1, 2, 3])
    }
}
