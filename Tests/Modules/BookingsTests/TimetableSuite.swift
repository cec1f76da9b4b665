import ArgumentParser
import CarameloContract
import Foundation
import Testing

@testable import CarameloBookings

/// Tests that compare a timetable with stored flights.
protocol TimetableSuite {
    var destinations: [Destination] { get }
}

extension TimetableSuite {
    var destinations: [Destination] {
        ["Bogotá", "Cali"].map { Destination(destination: $0, baseFare: 20_000_000, tax: 800_000, petTax: 0) }
    }

    func plan(_ bytes: [UInt8], _ flights: [Flight], _ arguments: [String] = []) async throws -> TimetablePlan {
        let path = try SampleList.save(bytes)
        defer { try? FileManager.default.removeItem(atPath: path) }
        let options = try TimetableOptions.parse(["--file", path] + arguments)
        let file = try await TimetableFile(ImportFile.quiet(path), options)
        try file.checkCurrency()
        var plan = TimetablePlan(
            file, flights: Dictionary(uniqueKeysWithValues: flights.map { ($0.flightID, $0) }),
            destinations: destinations, force: false)
        plan.warnOfDuplicates(among: flights)
        return plan
    }

    func plan(_ text: String, _ arguments: String...) async throws -> TimetablePlan {
        try await plan(Array(text.utf8), [flight("sold"), flight("ended", .cancelled)], arguments)
    }

    func flight(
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

    /// A cell such as `22=73000.5` is a number with a built-in format. Other cells are texts.
    func workbook(_ sheets: [[String]]...) throws -> [UInt8] {
        func cell(_ text: String) -> String {
            let parts = text.split(separator: "=")
            if parts.count == 2 { return #"<c s="\#(parts[0])"><v>\#(parts[1])</v></c>"# }
            return #"<c t="inlineStr"><is><t>\#(text)</t></is></c>"#
        }
        var sample = SampleWorkbook(sheets: [], styles: Array(0...46))
        for rows in sheets {
            sample.sheets.append(
                ("S\(sample.sheets.count)", rows.map { "<row>\($0.map(cell).joined())</row>" }.joined()))
        }
        return try sample.with { Array(try Data(contentsOf: URL(filePath: $0))) }
    }
}
