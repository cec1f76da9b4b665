import CarameloContract
import Testing

@testable import CarameloStats

@Suite struct ComingFlightsTests {
    private func flight(_ id: String, taken: Int, seats: Int = 10, day: Int = 1, status: Flight.Status = .scheduled)
        -> Flight
    {
        Flight(
            flightID: id, destination: "Cali", departsAt: Timestamp.now.advanced(bySeconds: day * 86_400), seats: seats,
            seatsTaken: taken, status: status)
    }

    @Test func ranksByLoadAndThenByTheTimeThatIsLeft() {
        let coming = ComingFlights([
            flight("empty later", taken: 0, day: 9), flight("empty soon", taken: 0), flight("full soon", taken: 10),
            flight("full later", taken: 10, day: 9), flight("large", taken: 20, seats: 200),
        ])
        #expect(coming.emptiest.map(\.flightID) == ["empty soon", "empty later", "large"])
        #expect(coming.fullest.map(\.flightID) == ["full later", "full soon"])
    }

    @Test func omitsTheFlightsThatCannotBeSold() {
        var closed = flight("closed", taken: 0)
        closed.saleEndsAt = Timestamp.now.advanced(bySeconds: -60)
        let coming = ComingFlights([
            closed, flight("cancelled", taken: 0, status: .cancelled), flight("gone", taken: 1, status: .departed),
            flight("no seats", taken: 0, seats: 0),
        ])
        #expect(coming.count == 0 && coming.emptiest.isEmpty && coming.fullest.isEmpty)
    }

    @Test func callsNoUnsoldFlightFullAndNoFullFlightEmpty() {
        let unsold = ComingFlights((1...20).map { flight("F\($0)", taken: 0, day: $0) })
        #expect(unsold.fullest.isEmpty && unsold.emptiest.map(\.flightID) == (1...6).map { "F\($0)" })
        let full = ComingFlights([flight("only", taken: 10)])
        #expect(full.emptiest.isEmpty && full.fullest.map(\.flightID) == ["only"])
    }
}
