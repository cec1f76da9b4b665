import CarameloContract
import Testing

@testable import CarameloBookings

/// Timetables whose rows have a flight number and a date.
@Suite struct TimetableNumberTests: TimetableSuite {
    private func ids(_ heading: String, _ rows: [String], stored: [Flight] = []) async throws -> [String] {
        let text = "\(heading),Date,Time,To,Seats\n" + rows.map { "\($0),14:30,Cali,9\n" }.joined()
        return try await plan(Array(text.utf8), stored).entries.map { $0.action == .problem ? "problem" : $0.flightID }
    }

    @Test(arguments: ["Flight no.", "Vuelo"]) func aRepeatedNumberGetsTheDate(heading: String) async throws {
        let rows = ["IS 201,2099-12-01", "IS 201,2 Dec 2099", "IS9,2099-12-02", "IS 201,2099-12-01"]
        #expect(try await ids(heading, rows) == ["IS201-2099-12-01", "IS201-2099-12-02", "IS9-2099-12-02", "problem"])
    }

    @Test func theDateMayBeInTheDeparture() async throws {
        let text = "Vuelo;Salida;Destino;Sillas\nIS1;2099-12-01 23:30;Cali;9\nIS1;25/12/2099 23:30;Cali;9\n"
        #expect(try await plan(text).entries.map(\.flightID) == ["IS1-2099-12-01", "IS1-2099-12-25"])
    }

    @Test func aFileForOneDayNamesTheSameFlights() async throws {
        #expect(try await ids("Flight no.", ["IS201,2099-12-01"]) == ["IS201-2099-12-01"])
        #expect(
            try await ids("Vuelo", ["IS201,2099-12-01"], stored: [flight("IS201-2099-12-01")]) == ["IS201-2099-12-01"])
    }

    @Test func idsAreKept() async throws {
        #expect(try await ids("Vuelo", ["IS201,2099-12-01"]) == ["IS201"])
        #expect(try await ids("Flight no.", ["IS201-2099-12-01,2099-12-02"]) == ["IS201-2099-12-01"])
        #expect(try await ids("flight_id", ["IS201,2099-12-01", "IS201,2099-12-02"]) == ["IS201", "problem"])
    }

    @Test func aStoredFlightKeepsItsID() async throws {
        let stored = [try flight("IS201")]
        #expect(try await ids("Flight no.", ["IS201,2099-12-02"], stored: stored) == ["IS201"])
        let rows = ["IS201,2099-12-02", "IS201,2099-12-01"]
        #expect(try await ids("Flight no.", rows, stored: stored) == ["IS201-2099-12-02", "IS201"])
    }
}
