import ArgumentParser
import CarameloWorkbook
import Foundation
import Testing

@testable import CarameloBookings

@Suite final class SpreadsheetExportTests {
    private let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString).path

    init() throws { try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true) }

    deinit { try? FileManager.default.removeItem(atPath: folder) }

    private func files() throws -> [String] { try FileManager.default.contentsOfDirectory(atPath: folder).sorted() }

    @Test func writesAWorkbookInPieces() throws {
        let rows = (0..<3_000).map { ["\($0)", UUID().uuidString] }
        let export = try SpreadsheetExport(to: folder + "/a.xlsx", title: "A")
        for page in [rows[..<0], rows[..<1], rows[..<0], rows[1...]] {
            try export.add(page.map { $0.map(Spreadsheet.Cell.text) }, headings: ["Number", "Id"])
        }
        #expect(try !files().contains("a.xlsx"))
        try export.finish()
        #expect(try files() == ["a.xlsx"])

        let workbook = try Workbook(path: folder + "/a.xlsx")
        var read: [[String]] = []
        while case let more = try workbook.next(), !more.isEmpty { read += more.map(\.cells) }
        #expect(read == [["Number", "Id"]] + rows)
    }

    @Test func refusesMoreRowsThanExcelHoldsAndKeepsTheEarlierFile() throws {
        try "earlier".write(toFile: folder + "/a.xlsx", atomically: false, encoding: .utf8)
        let export = try SpreadsheetExport(to: folder + "/a.xlsx", title: "A")
        try export.add([[.number(1)]], headings: ["Number"])
        #expect(throws: ExitCode.failure) {
            try export.add(Array(repeating: [.number(1)], count: 1_048_575), headings: ["Number"])
        }
        export.discardIfIncomplete()
        #expect(try files() == ["a.xlsx"])
        #expect(try String(contentsOfFile: folder + "/a.xlsx", encoding: .utf8) == "earlier")
    }

    @Test func writesHeadingsWithoutRowsThroughALink() throws {
        try "earlier".write(toFile: folder + "/a.csv", atomically: false, encoding: .utf8)
        try FileManager.default.createSymbolicLink(atPath: folder + "/link.csv", withDestinationPath: "a.csv")
        let export = try SpreadsheetExport(to: folder + "/link.csv", title: "A")
        try export.add([], headings: ["Number"])
        try export.finish()
        let written = try #require(FileManager.default.contents(atPath: folder + "/a.csv"))
        #expect(Array(written) == Spreadsheet.byteOrderMark + Array("Number\r\n".utf8))
    }

    @Test func refusesAMissingFolder() {
        #expect(throws: ExitCode(73)) { _ = try SpreadsheetExport(to: folder + "/missing/a.csv", title: "A") }
    }
}
