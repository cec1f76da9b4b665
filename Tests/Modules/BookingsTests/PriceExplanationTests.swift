import CarameloContract
import CarameloLanguages
import Testing

@Suite struct PriceExplanationTests {
    private static let departure = Timestamp.now.advanced(bySeconds: 30 * 86_400)
    private static let lastWeek = departure.advanced(bySeconds: -7 * 86_400)

    private func step(_ fare: Int, above load: Int? = nil, _ rules: String...) -> PriceStep {
        var step = PriceStep(loadAbove: load, baseFare: fare, tax: 5, petTax: 0)
        step.rules = rules
        return step
    }

    private func flight(seats: Int, taken: Int = 0, held: Int = 0, price: Int? = 105) -> Flight {
        var flight = Flight(
            flightID: "F", destination: "Cali", departsAt: Self.departure, seats: seats, seatsTaken: taken)
        flight.seatsHeld = held
        flight.totalPrice = price
        return flight
    }

    private func explain(_ flight: Flight, until: Timestamp? = nil) throws -> PriceExplanation {
        let now = [
            step(100, "sale"), step(110, above: 50, "sale", "half"), step(130, above: 90, "sale", "half", "end"),
        ]
        let later = [step(200, "late"), step(210, above: 50, "half", "late")]
        let prices = FlightPrices(
            periods: [.init(from: nil, steps: now), .init(from: Self.lastWeek, steps: later)], until: until,
            takesDestinationFare: true, takesDestinationTax: true)
        return try #require(PriceExplanation(flight, prices))
    }

    @Test("the present step is the one at which the next seat is sold", arguments: [1, 2, 3, 7, 50, 101])
    func presentStep(seats: Int) throws {
        let steps = [step(100), step(110, above: 50), step(130, above: 90)]
        for used in 0...seats {
            let prices = try explain(flight(seats: seats, taken: used / 2, held: used - used / 2))
            #expect(prices.present.price.baseFare == steps.step(atLoad: used + 1, of: seats)?.baseFare, "\(used)")
            #expect(prices.steps.count(where: \.isPresent) == 1)
        }
    }

    @Test("each step has its seats, and the rules that begin or end with it")
    func steps() throws {
        let steps = try explain(flight(seats: 10)).steps
        #expect(steps.map(\.seatRange) == ["1–5", "6–9", "10", "1–5", "6–10"])
        #expect(steps.map(\.ruleChanges) == ["+ sale", "+ half", "+ end", "+ late, − sale", "+ half"])
    }

    @Test("a step that no seat reaches passes its rules on to the next step", arguments: [0, 1])
    func smallFlight(seats: Int) throws {
        let steps = try explain(flight(seats: seats)).steps
        #expect(steps.map(\.ruleChanges) == ["+ sale, + half, + end", "+ late, − sale, − end"])
    }

    @Test("steps after the end of the sale are neither listed nor announced")
    func endOfSale() throws {
        let unlisted = Self.lastWeek.advanced(bySeconds: 60)
        var flight = flight(seats: 10)
        #expect(try explain(flight, until: unlisted).unlistedFrom == unlisted)
        flight.saleEndsAt = Self.lastWeek
        let prices = try explain(flight, until: unlisted)
        #expect(prices.steps.count == 3 && prices.unlistedFrom == nil)
    }

    @Test("a price on sale that differs from the present step, or is missing, is outdated")
    func outdated() throws {
        let results = try [105, 115, nil].map { try explain(flight(seats: 10, price: $0)).isOutdated }
        #expect(results == [false, true, true])
    }
}
