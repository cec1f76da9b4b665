import ArgumentParser
import CarameloContract
import Foundation

@testable import CarameloBookings

/// Tests that read a tariff file. They build workbooks in the same way as the tests of timetables.
protocol TariffSuite: TimetableSuite {}

extension TariffSuite {
    func draft(_ bytes: [UInt8], over stored: Tariff = .empty, _ arguments: [String] = []) async throws -> TariffDraft {
        let path = try SampleList.save(bytes)
        defer { try? FileManager.default.removeItem(atPath: path) }
        let file = try await TariffFile(ImportFile.quiet(path), TableOptions.parse(arguments))
        return TariffDraft(file, replacing: stored)
    }

    func draft(_ text: String, over stored: Tariff = .empty, _ arguments: String...) async throws -> TariffDraft {
        try await draft(Array(text.utf8), over: stored, arguments)
    }

    /// Reads one cell of a rule that has a valid effect in another column.
    func draft(of column: String, _ cell: String) async throws -> TariffDraft {
        try await draft("name;pet_tax;\(column)\nRule;1;\(cell)\n")
    }

    /// A stored tariff of revision 7.
    /// - Parameter rules: the rules in JSON, separated by commas.
    func tariff(_ rules: String, roundTo: Int = 100) throws -> Tariff {
        try TariffSet.read(Array(#"{"rules": [\#(rules)], "round_to": \#(roundTo)}"#.utf8)).tariff(revision: 7)
    }
}
