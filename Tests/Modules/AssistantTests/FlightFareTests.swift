import CarameloContract
import CarameloLanguages
import Testing

@testable import CarameloAssistant

@Suite("Answers about flights with an origin, a fare or held seats") struct FlightFareTests {
    private let sample: Sample

    init() throws { sample = try Sample() }

    private func flight(_ id: String, from origin: String? = nil, fare: Int? = nil, held: Int = 0) -> Flight {
        let departure = Timestamp(milliseconds: 4_000_000_000_000)
        var flight = Flight(
            flightID: id, destination: "Cali", departsAt: departure, seats: 9, seatsTaken: 2, status: .scheduled)
        flight.origin = origin
        flight.baseFare = fare
        flight.totalPrice = fare ?? 5_000
        flight.seatsHeld = held
        flight.seatsFree = 7 - held
        return flight
    }

    private func json(_ value: some Encodable) -> String { String(decoding: JSON.encode(value), as: UTF8.self) }

    @Test func heldSeatsAreNotFree() throws {
        let text = try sample.answer("Is flight F1 full?", json(flight("F1", from: "Pasto", fare: 9_900, held: 3))).text
        #expect(text.hasPrefix("Flight F1 from Pasto to Cali leaves"))
        #expect(text.hasSuffix("and 3 are held, so there is room for 4. A seat costs 99 pesos with taxes."))
    }

    @Test func onlyAFlightOnSaleHasRoom() throws {
        var closed = flight("F2")
        closed.saleEndsAt = Timestamp(milliseconds: 1)
        let list = json(FlightList(flights: [flight("F1", held: 7), closed, flight("F3")], next: nil))
        #expect(try sample.answer("next flight with seats to Cali", list).text.hasPrefix("Flight F3"))
        #expect(try sample.answer("Which flights to Cali are full?", list).text.contains(": 1. Flight F1"))
        #expect(try sample.answer("Is flight F2 full?", json(closed)).text.hasSuffix("but the sale has ended."))
    }

    @Test func aPriceIsThatOfTheNextFlightOnSale() {
        func basis(_ flights: [Flight], from origin: String? = nil, next: String? = nil) -> FareBasis {
            let price = Request.Price(places: ["Cali"], origin: origin, travellers: 2)
            return FareBasis(price, FlightList(flights: flights, next: next))
        }
        let nearlyFull = flight("F1", fare: 100, held: 6)
        let plain = flight("F2", from: "Bogotá")
        var unpriced = flight("F0")
        unpriced.totalPrice = nil
        #expect(basis([]) == .uniform)
        #expect(basis([unpriced, plain]).flightID == "F2")
        #expect(basis([nearlyFull]) == .standard)
        #expect(basis([nearlyFull, plain]).flightID == "F2")
        #expect(basis([plain], from: "Bogotá").flightID == "F2")
        #expect(basis([], from: "Leticia") == .noFlight(origin: "Leticia"))
    }

    @Test func aFlightWithoutAPriceHasNoRoom() throws {
        var unpriced = flight("F1")
        unpriced.totalPrice = nil
        #expect(try sample.answer("Is flight F1 full?", json(unpriced)).text.hasSuffix("but it has no price yet."))
        let refusal = json(CommandReply.failed(.saleClosed, "unpriced"))
        #expect(try sample.answer("How much is a flight to Cali?", refusal).text == "There is no price yet for Cali.")
    }

    @Test func aFollowUpKeepsTheOrigin() {
        let request = sample.interpret(["How much is a flight from Bogotá to Cali?", "and to Leticia?"]).request
        #expect(request == .price(Request.Price(places: ["Leticia"], origin: "Bogotá")))
    }

    @Test(arguments: [
        "How much is flight AV10 to Cali?", "How much is a flight from Pasto to Cali?",
        "¿Cuánto cuesta un vuelo de Pasto a Cali?", "cheapest flight from Bogotá",
    ])
    func aFlightOrOriginIsNeverIgnored(question: String) { #expect(sample.interpret([question]).request == nil) }
}
