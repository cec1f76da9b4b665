import ArgumentParser
import CarameloContract
import Foundation
import Testing

@testable import CarameloBookings

/// Reads a sample file as a non-interactive `bookings import --dry-run` does, and exposes the results.
struct SampleList {
    /// The required columns, and a row for them.
    static let header = "Nombre;Edad;Correo;Destino"
    static let ana = "Ana Gómez;34;ana@example.com;Cali"

    let list: InferredList
    private(set) var items: [ImportItem] = []

    init(_ text: String, _ options: String...) async throws { try await self.init(Array(text.utf8), options) }

    init(_ bytes: [UInt8], _ options: [String] = []) async throws {
        let path = try Self.save(bytes)
        defer { try? FileManager.default.removeItem(atPath: path) }
        let command = try Import.parse(options + ["--dry-run", "--yes", path])
        let validator = await ImportValidator(command, try ImportFile.quiet(path), nil)
        list = try await validator.review(command.rules())
        var rows = try await validator.rows(of: list, isLastPass: true)
        while let found = try await rows.next() { items += found }
    }

    /// A file with one extra column, and one row for each of its values.
    static func text(with heading: String, _ values: [String]) -> String {
        let rows = values.enumerated().map { "Ana Gómez;\(34 + $0);ana@example.com;Cali;\($1)\n" }
        return "\(header);\(heading)\n" + rows.joined()
    }

    /// A file for `--history` with one sale and extra columns.
    static func sale(_ headings: String, _ values: String) -> String {
        "Fecha;\(header);\(headings)\n2025-11-03;\(ana);\(values)\n"
    }

    static func save(_ bytes: [UInt8]) throws -> String {
        let path = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
        try Data(bytes).write(to: path)
        return path.path
    }

    /// The error message of a non-interactive import; empty if the import does not fail.
    static func stopMessage(_ text: String, _ options: String...) async throws -> String {
        try await stopMessage(Array(text.utf8), options)
    }

    static func stopMessage(_ bytes: [UInt8], _ options: [String] = []) async throws -> String {
        do {
            _ = try await SampleList(bytes, options)
            return ""
        } catch let failure as ImportFailure {
            #expect(failure.status == 65)
            return failure.lines.joined(separator: "\n")
        }
    }

    /// The rows that would be sent.
    var rows: [ImportRow] { items.compactMap { if case .row(let row) = $0 { row } else { nil } } }
    var requests: [BookingRequest] { rows.map(\.request) }
    var ids: [String] { requests.map(\.requestID) }
    /// The ids that release 1.3 generated for the rows.
    var formerIDs: [String] {
        rows.map(\.identity).map { $0.formerID(destination: $0.typedDestination) }
    }
    var names: [String] { requests.map(\.passengerName) }
    var notes: String { list.notes.joined(separator: "; ") }

    /// The problem of each line that has one.
    var problems: [Int: String] {
        items.reduce(into: [:]) { problems, item in
            if case .problem(let record, let problem) = item { problems[record.location.line] = problem }
            guard case .excluded(let record) = item, let entry = record.disposition.reportEntry else { return }
            if entry.outcome == "problem" { problems[record.location.line] = entry.reason }
        }
    }

    /// The lines that are left out.
    var leftOut: [Int] {
        items.compactMap { item in
            guard case .excluded(let record) = item, record.disposition.reportEntry?.outcome == "left_out" else {
                return nil
            }
            return record.location.line
        }
    }

    /// The counts of a dry run, and the file that `--report` writes.
    func reported() async throws -> (tally: ImportTally, report: String) {
        let path = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString).path
        defer { try? FileManager.default.removeItem(atPath: path) }
        let state = ImportState(isJSON: false, isWaiting: false)
        await state.begin(list)
        try await state.openReport(path, of: list)
        await state.valid(state.take(items))
        await state.finish()
        return (await state.tally, try String(contentsOfFile: path, encoding: .utf8))
    }
}

extension ImportFile {
    /// A file whose notes do not appear in the output of the tests.
    static func quiet(_ path: String) throws -> ImportFile {
        let file = try ImportFile(path)
        file.writeNoteLine = { _ in }
        return file
    }
}
