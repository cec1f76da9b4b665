import CarameloContract
import Testing

@testable import CarameloBookings

@Suite("New flights beside the other flights of their route") struct TimetableRouteTests: TimetableSuite {
    private let route = FlightRoute(origin: "Bogotá", destination: "Cali")

    /// The warnings about new flights with these fares, on a route whose stored flights have the fares `stored`.
    private func warnings(new: [String], stored: [Int?], isFromTariff: Bool = false) async throws -> [String] {
        let rows = new.enumerated().map { "N\($0),Bogotá,Cali,9,2099-11-\(10 + $0) 10:00,\($1)\n" }
        var plan = try await plan("flight_id,origin,destination,seats,departs_at,base_fare\n" + rows.joined())
        let others = try stored.map { fare in
            var other = try flight("other")
            other.baseFare = fare
            return other
        }
        _ = await plan.fetchPrices { query in
            PriceList(
                flights: query.flights.map {
                    FlightPrices(
                        periods: [], takesDestinationFare: $0.baseFare == nil && !isFromTariff,
                        takesDestinationTax: true)
                })
        }
        plan.warnOfMissingFares(among: [route: others])
        return plan.warningLines
    }

    @Test func warnsIfMostStoredFlightsHaveAnotherFare() async throws {
        let lines = try await warnings(new: ["", "", ""], stored: [30_000_000, 30_000_000, nil])
        try #require(lines.count == 1)
        #expect(lines[0].contains("fare of $200,000.00") && lines[0].contains("such as $300,000.00"))
        #expect(lines[0].contains("3 rows like this"))
    }

    @Test(arguments: [[], [nil], [30_000_000, nil], [20_000_000]] as [[Int?]])
    func acceptsTheDestinationsFareWhereItIsUsual(stored: [Int?]) async throws {
        #expect(try await warnings(new: [""], stored: stored) == [])
    }

    @Test func aFareFromTheRowOrTheTariffIsChosen() async throws {
        #expect(try await warnings(new: ["200000"], stored: [30_000_000]) == [])
        #expect(try await warnings(new: [""], stored: [30_000_000], isFromTariff: true) == [])
    }

    @Test func flightsWithoutAnOriginCauseOnlyANote() async throws {
        var other = try flight("other")
        other.origin = nil
        var result = try await plan("flight_id,destination,seats,departs_at\nN,Cali,9,2099-11-10 10:00")
        result.warnOfMissingFares(among: [FlightRoute(other.terms): [other]])
        #expect(!result.hasChangesWithWarnings && result.noteLines.joined().contains("destination's fare"))
    }

    @Test func theRowsOfANewRouteAreComparedWithEachOther() async throws {
        #expect(try await warnings(new: ["300000", "", "310000"], stored: []).map { $0.contains("'N1'") } == [true])
        #expect(try await warnings(new: ["300000", "", ""], stored: []) == [])
    }

    @Test(
        arguments: [
            ("Quibdo", "Quibdó", "Quibdó", "is read as"), ("bogota", nil, "Bogotá", "is read as"),
            ("BOGOTA", "Bogota", "Bogota", "is read as"), ("Bogota", "Bogota", "Bogota", "is kept"),
            ("Bogotá", "Bogota", "Bogotá", "other flights have the origin 'Bogota'"),
        ] as [(String, String?, String, String)])
    func spelling(typed: String, stored: String?, name: String, warning: String) {
        var spellings: [FlightRoute: String] = [:]
        spellings[FlightRoute(origin: typed, destination: "Cali")] = stored
        var origins = TimetableOrigins(registered: ["Bogotá", "Cali"], stored: spellings)
        let result = origins.check(typed, to: "Cali", replacing: nil)
        #expect(result.name == name && result.warning?.text.contains(warning) == true)
    }

    @Test func rowsShareTheFirstSpellingOfANewOrigin() async throws {
        let rows = "A,Quibdó,Cali,9,2099-11-01 10:00\nB,quibdo,Cali,9,2099-11-02 10:00"
        let result = try await plan("flight_id,origin,destination,seats,departs_at\n" + rows)
        #expect(result.entries.map(\.terms?.origin) == ["Quibdó", "Quibdó"])
    }
}
