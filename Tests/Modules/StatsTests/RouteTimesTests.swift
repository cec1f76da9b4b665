import CarameloContract
import CarameloLanguages
import CarameloTime
import Testing

@Suite("Local times and amounts on the pages") struct RouteTimesTests {
    /// A flight of 40 minutes in an installation in Madrid.
    private func span(
        from origin: String?, _ originZone: String?, to zone: String?, at time: String, in language: Language = .english
    ) throws -> String {
        let departure = try #require(Timestamp(time))
        var flight = Flight(flightID: "F1", destination: "B", departsAt: departure, seats: 1, seatsTaken: 0)
        flight.origin = origin
        flight.originTimeZone = originZone
        flight.destinationTimeZone = zone
        let times = RouteTimes(flight: flight, clock: try LocalClock(timeZone: "Europe/Madrid"), language: language)
        return times.span(from: departure, to: departure.advanced(bySeconds: 2_400)).joined(separator: "|")
    }

    @Test("name no airport if all offsets are equal")
    func equalClocks() throws {
        let text = try span(from: "A", nil, to: "Europe/Paris", at: "2027-01-10T22:30:00Z")
        #expect(text == "2027-01-10 23:30 – 00:10 (+1)")
    }

    @Test("name both airports if an offset differs")
    func differentClocks() throws {
        let west = try span(from: "A", nil, to: "Atlantic/Canary", at: "2027-01-10T23:10:00Z")
        #expect(west == "2027-01-11 00:10 (A time)|– 23:50 (−1) (B time)")
        let spring = try span(
            from: "A", "Atlantic/Canary", to: "Atlantic/Canary", at: "2027-03-28T00:40:00Z", in: .spanish)
        #expect(spring == "2027-03-28 00:40 (hora de A)|– 02:20 (hora de B)")
        let unnamed = try span(from: nil, nil, to: "Atlantic/Canary", at: "2027-01-10T10:00:00Z")
        #expect(unnamed == "2027-01-10 11:00 (UTC+1)|– 10:40 (B time)")
    }

    @Test("keep the cents of every currency but COP")
    func amounts() {
        let euro = Currency(known: "EUR")
        #expect(LocalizedFormatter(language: .english, currency: euro).amount(108_990) == "EUR\u{a0}1,089.90")
        #expect(LocalizedFormatter(language: .spanish, currency: euro).amount(-108_990) == "−EUR\u{a0}1.089,90")
        #expect(LocalizedFormatter(language: .spanish).amount(108_990) == "$\u{a0}1.090")
    }
}
