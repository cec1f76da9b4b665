import CarameloContract
import CarameloWorkbook
import Testing

@testable import CarameloBookings

@Suite("An exported timetable that is edited and applied")
struct TimetableExportTests: TimetableSuite {
    /// A change of each value, as a `flight.schedule` makes it and as a person types it.
    private static let changes: [(column: TimetableColumn, json: String, cell: String)] = [
        (.origin, #""origin": "Pasto""#, "Pasto"), (.destination, #""destination": "Leticia""#, "Leticia"),
        (
            .departsAt, #""departs_at": "2099-12-01T19:00:00Z", "arrives_at": "2099-12-01T20:30:00Z""#,
            "2099-12-01 14:00"
        ),
        (.arrivesAt, #""arrives_at": "2099-12-01T21:00:00Z""#, "2099-12-01 16:00"),
        (.seats, #""seats": 60"#, "60"), (.amount(.baseFare), #""remove": ["base_fare"]"#, ""),
        (.amount(.tax), #""tax": 700"#, "7"),
        (.amount(.petTax), #""pet_tax": 0"#, "0"),
        (.saleEndsAt, #""sale_ends_at": "2099-11-01T15:00:00Z""#, "2099-11-01 10:00"),
    ]

    var destinations: [Destination] {
        ["Bogotá", "Cali", "Leticia"].map { Destination(destination: $0, baseFare: 20_000_000, tax: 0, petTax: 0) }
    }

    /// A flight without passengers, after these changes.
    private func stored(after changes: String...) throws -> Flight {
        var flight = try flight("F")
        for json in [#""seats": 9"#] + changes {
            let terms = try FlightSchedule.read(Array(#"{"flight_id": "F", \#(json)}"#.utf8)).terms(after: flight)
            let state = #","flight_id":"F","seats_taken":0,"status":"scheduled"}"#
            flight = try JSON.decode(Flight.self, from: JSON.encode(terms).dropLast() + Array(state.utf8))
        }
        return flight
    }

    private func export(editing cells: [TimetableColumn: String] = [:]) throws -> Spreadsheet {
        var sheet = Spreadsheet(timetable: [try stored()])
        for (index, column) in TimetableColumn.exported.enumerated() {
            if let text = cells[column] { sheet.rows[0][index] = .text(text) }
        }
        return sheet
    }

    @Test(arguments: changes.indices) func onlyTheEditedCellIsApplied(index: Int) async throws {
        let edit = Self.changes[index]
        let file = try export(editing: [edit.column: edit.cell]).csv
        for other in Self.changes where other.column != edit.column {
            let present = try stored(after: other.json)
            let entry = try await plan(file, [present]).entries[0]
            let terms = try #require(entry.changes?.terms(after: present))
            let changed = terms.differences(from: present.terms, at: present.airports)
            #expect(entry.action == .changed && entry.remarks.last?.text.hasSuffix(other.column.name) == true)
            #expect(changed.count == 1 && changed[0].hasPrefix(edit.column.name), "\(other.column): \(changed)")
        }
        #expect(try await plan(file, [stored(after: edit.json)]).entries[0].action == .unchanged)
    }

    @Test(arguments: changes.indices) func uneditedRowUndoesNothing(index: Int) async throws {
        let sheet = try export()
        for file in [sheet.file(.csv(hasDecimalCommas: true)), sheet.workbook] {
            let result = try await plan(file, [stored(after: Self.changes[index].json)])
            #expect(result.entries[0].action == .unchanged && result.noteLines.count == 1 && result.warningLines == [])
        }
    }

    @Test func cellThatBothHaveChangedIsRefused() async throws {
        let result = try await plan(export(editing: [.seats: "50"]).csv, [stored(after: #""seats": 60"#)])
        #expect(
            result.problemLines == ["line 2, 'F': seats has changed to 60 since the export: export the flight again"])
    }

    @Test func rowWithoutItsExportedValuesIsAppliedAsWritten() async throws {
        let entry = try await plan(export(editing: [.asExported: ""]).csv, [stored(after: #""seats": 60"#)]).entries[0]
        #expect(entry.action == .changed && entry.terms?.seats == 9)
        let restored = try await plan(
            export().csv, [stored(after: #""seats": 60"#)], ["--ignore-column", "as_exported"])
        #expect(restored.entries[0].terms == entry.terms)
    }

    @Test func copiedRowRegistersAFlightButChangesNoOtherFlight() async throws {
        let file = try export(editing: [.flightID: "G"]).csv
        #expect(try await plan(file, []).entries[0].action == .new)
        #expect(try await plan(file, [flight("G")]).problemLines.first?.contains("another flight") == true)
    }

    @Test func cancelledFlightIsSkipped() async throws {
        #expect(try await plan(export().csv, [flight("F", .cancelled)]).entries[0].action == .skipped)
    }

    @Test func headingsAndTheirOrderAreStable() {
        #expect(
            TimetableColumn.allCases.map(\.name) == [
                "flight_id", "origin", "destination", "departs_at", "arrives_at", "seats", "base_fare", "tax",
                "sale_ends_at", "status", "pet_tax", "as_exported", "date", "arrival_date",
            ])
    }

    /// Files that users have saved must stay readable.
    @Test func exportedValuesAreStable() throws {
        #expect(
            try ExportedValues(stored()).cell
                == "1pfvjkq-1i5btkd-m6rfnz-19shgbe-1gact4x-1pfu717-ttz0wb-m5958h-m5958h-m5958h")
    }
}
