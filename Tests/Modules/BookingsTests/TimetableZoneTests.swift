import CarameloContract
import CarameloWorkbook
import Testing

@testable import CarameloBookings

@Suite(EuroAirline()) struct TimetableZoneTests: TimetableSuite {
    private static let header = "flight_id;origin;destination;departs_at;arrives_at;seats\n"
    private static let zones = [
        "Tenerife": "Atlantic/Canary", "Málaga": "Europe/Madrid", "Auckland": "Pacific/Auckland",
        "Honolulu": "Pacific/Honolulu", "Lima": "America/Lima", "Madrid": "Europe/Madrid", "Vigo": nil,
    ]

    var destinations: [Destination] {
        Self.zones.map { name, zone in
            var destination = Destination(destination: name, baseFare: 8000, tax: 1200, petTax: 0, currency: "EUR")
            destination.timeZone = zone
            return destination
        }
    }

    private func entry(_ text: String, _ arguments: String...) async throws -> TimetablePlan.Entry {
        try await plan(Array(text.utf8), [], arguments).entries[0]
    }

    @Test(arguments: [
        ("Tenerife;Málaga;2041-07-01 11:00;14:30", "2041-07-01T10:00", "2041-07-01T12:30"),
        ("Madrid;Tenerife;2041-01-10 00:15;02:00", "2041-01-09T23:15", "2041-01-10T02:00"),
        ("Málaga;Tenerife;2041-01-10 00:05;23:55", "2041-01-09T23:05", "2041-01-09T23:55"),
        ("Lima;Madrid;2041-01-10 20:00;13:30 +1", "2041-01-11T01:00", "2041-01-11T12:30"),
        ("Auckland;Honolulu;2041-07-02 10:00;20:45", "2041-07-01T22:00", "2041-07-02T06:45"),
        // The clocks skip 02:30 on the day of the departure.
        ("Tenerife;Málaga;2041-03-31 22:50;02:30", "2041-03-31T21:50", "2041-04-01T00:30"),
    ])
    func eachTimeIsInItsAirportsZone(row: String, departure: String, arrival: String) async throws {
        let entry = try await entry(Self.header + "A;\(row);9")
        #expect(entry.remarks == [])
        #expect(entry.terms?.departsAt == Timestamp(departure + ":00Z"))
        #expect(entry.terms?.arrivesAt == Timestamp(arrival + ":00Z"))
    }

    @Test(arguments: [
        ("2041-03-31 01:30;", "does not exist in Atlantic/Canary"), ("2041-10-27 01:30;", "2041-10-27 01:30 UTC+1"),
        ("2041-10-26 23:00;02:30", "comes twice in Europe/Madrid"),
    ])
    func skippedAndRepeatedTimes(times: String, problem: String) async throws {
        let entry = try await entry(Self.header + "A;tenerife;Málaga;\(times);9")
        #expect(entry.action == .problem && entry.remarks[0].text.contains(problem), "\(entry.remarks)")
    }

    @Test(arguments: [
        ("TFN;Málaga;2041-07-01 11:00;14:30", ["TFN"]), ("Vigo;Tenerife;2041-07-01 11:00;", ["Vigo"]),
        ("Porto;Vigo;2041-07-01 11:00;14:30", ["Porto", "Vigo"]), ("Tenerife;Vigo;2041-07-01 11:00;", []),
        ("TFN;Vigo;2041-07-01 11:00 UTC+1;14:30 UTC+2", []), (";Málaga;2041-07-01 11:00;14:30", []),
    ])
    func warnsOfAnAirportWithoutAZone(row: String, airports: [String]) async throws {
        let text = Self.header + "A;\(row);9"
        let warnings = try await entry(text).remarks.map { String($0.text.prefix { $0 != ":" }) }
        #expect(warnings == airports.map { "'\($0)' has no time zone, so its times are read as Europe/Madrid" })
        #expect(try await entry(text, "--time-zone", "UTC").remarks == [])
    }

    @Test func anExplicitZoneAppliesToAllAirports() async throws {
        let text = "All times UTC\n" + Self.header + "A;Tenerife;Málaga;2041-07-01 11:00;13:30;9"
        #expect(try await entry(text).action == .problem)
        #expect(try await entry(text, "--time-zone", "UTC").terms?.arrivesAt == Timestamp("2041-07-01T13:30:00Z"))
    }

    @Test func exportChangesNothingInTheRepeatedHour() async throws {
        let flights = try ["2041-10-27T00:30:00Z", "2041-10-27T01:30:00Z"].map { time in
            var flight = Flight(
                flightID: time, destination: "Málaga", departsAt: try #require(Timestamp(time)), seats: 9, seatsTaken: 0
            )
            (flight.origin, flight.baseFare) = ("Tenerife", 8990)
            (flight.originTimeZone, flight.destinationTimeZone) = ("Atlantic/Canary", "Europe/Madrid")
            flight.arrivesAt = flight.departsAt.advanced(bySeconds: 3600)
            return flight
        }
        let sheet = Spreadsheet(timetable: flights)
        #expect(String(decoding: sheet.csv, as: UTF8.self).contains("2041-10-27 01:30 UTC+1,2041-10-27 02:30 UTC+1"))
        for bytes in [sheet.csv, sheet.file(.csv(hasDecimalCommas: true)), sheet.workbook] {
            #expect(try await plan(bytes, flights).entries.map(\.action) == [.unchanged, .unchanged])
        }
    }

    @Test func amounts() async throws {
        func fare(_ heading: String, _ value: String, title: String = "") async throws -> TimetablePlan.Entry {
            try await entry(
                "\(title)flight_id;destination;departs_at;seats;\(heading)\nA;Lima;2041-07-01 11:00;9;\(value)")
        }
        let accepted = try await fare("Fare (€)", "89,90 €", title: "Fares in EUR\n")
        #expect(accepted.terms?.baseFare == 8990 && accepted.remarks == [])
        #expect(try await fare("Fare", "EUR 89.90").terms?.baseFare == 8990)
        #expect(try await fare("Fare", "$89.90").action == .problem)
        #expect(try await fare("Fare", "89,900").action == .problem)
        #expect(try await fare("Fare", "89.90", title: "Fares in COP\n").action == .problem)
        await #expect(throws: ImportFailure.self) { try await fare("Fare ($)", "89.90") }
    }
}
