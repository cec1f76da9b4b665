import CarameloContract
import Testing

@Suite("The table of a flight's amounts")
struct FlightAmountTests {
    /// The names of the members that have the value 7.
    private func sevens(in value: some Encodable) throws -> [String] {
        let object = try JSON.object(JSON.encode(value))
        return object.names.filter { object[$0]?.integer == 7 }
    }

    @Test("each path leads to the field with the amount's name", arguments: FlightAmount.all)
    func paths(amount: FlightAmount) throws {
        var schedule = FlightSchedule(flightID: "F")
        schedule[keyPath: amount.inSchedule] = .set(7)
        var flight = Flight(flightID: "F", destination: "Cali", departsAt: .now, seats: 1, seatsTaken: 0)
        flight[keyPath: amount.inFlight] = 7
        var step = PriceStep(baseFare: 0, tax: 0, petTax: 0)
        step[keyPath: amount.inStep] = 7
        var destination = DestinationSet(destination: "Cali")
        destination[keyPath: amount.inDestinationSet] = 7
        let values: [any Encodable] = [
            schedule, schedule.terms(after: nil), flight, flight.terms, PricedFlight(flight.terms), step, destination,
        ]
        for value in values { #expect(try sevens(in: value) == [amount.name], "\(type(of: value))") }
    }

    @Test("each amount of a destination has an entry")
    func destination() throws {
        let destination = Destination(destination: "Cali", baseFare: 1, tax: 2, petTax: 3)
        let object = try JSON.object(JSON.encode(destination))
        #expect(Set(object.names.filter { object[$0]?.integer != nil }) == Set(FlightAmount.all.map(\.name)))
        for amount in FlightAmount.all {
            #expect(Int64(destination[keyPath: amount.inDestination]) == object[amount.name]?.integer)
        }
    }
}
