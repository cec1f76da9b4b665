import ArgumentParser
import CarameloContract
import CarameloWorkbook
import Dispatch

/// Fuzzes the readers of `bookings tariff set`. An input is CSV, JSON, or the XML of a workbook as in
/// ``FuzzedWorkbook``.
struct FuzzedTariff: FuzzedReader {
    func samples() throws -> [[UInt8]] {
        let typed = """
            name;origin;destination;weekdays;departs_from;sold_until;within_days;load_above;base_fare;percent;round_to
            Leticia;Bogotá;Leticia;mon-thu;15/03/2041;2041-03-01T14:30:00Z;7;80 %;$ 450.000,50;-12,5;1.000
            Weekend;;;fri sun;2041-03-01;2041-02-28;;;;12.5%;
            """
        let list = #"[{"name": "VAT", "tax_percent": 19, "promotion": 0, "pet_tax": 40000}]"#
        let message = try SampleFiles.bytes("Shared/AsyncAPI/examples/tariff.set.season.json")
        let tariff = try TariffSet.read(message).tariff(revision: 7)
        let sheet = Spreadsheet(
            title: "Tariff", headings: ["name", "base_fare", "percent"],
            rows: [[.text("Leticia"), .amount(45_000_050), .number(12)]])
        let workbook = try FuzzedWorkbook.unpacked(sheet.workbook)
        return [Array(typed.utf8), Array(list.utf8), message, tariff.jsonFile, Spreadsheet(tariff).csv, workbook]
    }

    func read(_ input: [UInt8]) throws {
        let bytes = input.starts(with: "<".utf8) ? FuzzedWorkbook.packed(input) : input
        let file = try ImportFile(InputFile.path(with: bytes))
        file.writeNoteLine = { _ in }
        let finished = DispatchSemaphore(value: 0)
        Task {
            try? await Self.check(file)
            finished.signal()
        }
        finished.wait()
    }

    private static func check(_ file: ImportFile) async throws {
        let rows = try await TariffFile(file, TableOptions.parse([]))
        let draft = TariffDraft(rows, replacing: .empty)
        guard draft.problems.isEmpty else { return }
        guard let sent = try? TariffSet.read(JSON.encode(draft.command)) else {
            preconditionFailure("booking-intake would refuse a file without problems")
        }
        _ = Spreadsheet(sent.tariff(revision: 1)).csv
    }
}
