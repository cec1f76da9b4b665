import CarameloContract
import Testing

@testable import CarameloBookings

@Suite("The bookings that a trip command selects")
struct TripSelectionTests {
    private var trip = SampleTrip.family
    private let later = SampleTrip.flight("LATER")

    private func select(leg: String? = nil, _ passengers: String..., day: Int = 0) throws -> TripSelection {
        try TripSelection(of: trip.on(day: day), legs: leg.map { [$0] } ?? [], passengers: passengers)
    }

    /// The numbers of the selected bookings, or the code of the problem.
    private func result(_ bookings: @autoclosure () throws -> [BookingSummary]) -> String {
        do {
            return try bookings().map { "\($0.number)" }.joined(separator: " ")
        } catch {
            return (error as? TripProblem)?.reply.code?.rawValue ?? "\(error)"
        }
    }

    @Test(
        "a passenger is named by a number or by words, and never guessed",
        arguments: [
            ("3", "3 6"), ("6", "3 6"), ("EVA", "3 6"), ("gomez lu", "2 5"), ("ruiz", "invalid_request"),
            ("Pedro", "not_found"), ("7", "not_found"), ("", "not_found"),
        ])
    func passenger(text: String, expected: String) {
        #expect(result(try select(text).toChange(isName: true)) == expected)
    }

    @Test("namesakes are told apart by their ages, and a birthday does not make another passenger")
    mutating func namesakes() {
        trip.add("Luis Gómez", 8, "OUT")
        trip.add("Luis Gómez", 9, "BACK")
        #expect(result(try select("7").toCancel()) == "7 8")
        #expect(result(try select("Luis Gómez").toCancel()) == "invalid_request")
        trip.add("Luis Gómez", 8, "OUT")
        #expect(result(try select("7").toCancel()) == "7")
    }

    @Test("an address is corrected in flown bookings too, and a name needs one passenger")
    mutating func change() {
        trip.cancel([5])
        #expect(result(try select(day: 2).toChange(isName: false)) == "1 2 3 4 6")
        #expect(result(try select().toChange(isName: true)) == "invalid_request")
        #expect(result(try select(leg: "BACK", "eva", "luis").toChange(isName: false)) == "not_found")
    }

    @Test("a cancellation leaves out flown bookings, and a repeat has nothing to do")
    mutating func cancel() {
        #expect(result(try select(day: 2).toCancel()) == "4 5 6")
        #expect(result(try select(leg: "BACK", "eva").toCancel()) == "6")
        #expect(result(try select(leg: "OUT", day: 2).toCancel()) == "flight_departed")
        #expect(result(try select(day: 6).toCancel()) == "flight_departed")
        #expect(result(try select(leg: "BAKC").toCancel()) == "not_found")
        trip.cancel([4, 5, 6])
        #expect(result(try select(day: 2).toCancel()) == "")
        #expect(result(try select(leg: "BACK").toCancel()) == "")
    }

    @Test("every leg is used, or the command is refused")
    func severalLegs() throws {
        func select(_ legs: String..., day: Int = 0) throws -> TripSelection {
            try TripSelection(of: trip.on(day: day), legs: legs, passengers: ["marta"])
        }
        #expect(result(try select("BACK", "OUT").toCancel()) == "1 4")
        #expect(result(try select("BACK", "OUT").toChange(isName: true)) == "1 4")
        #expect(result(try select("BACK", "OUT").toExchange(to: nil, hasPet: true)) == "1 4")
        #expect(result(try select("BAKC", "OUT").toCancel()) == "not_found")
        #expect(result(try select("OUT", "BACK", day: 2).toCancel()) == "flight_departed")
        #expect(result(try select("OUT", "BACK", day: 2).toExchange(to: nil, hasPet: true)) == "flight_departed")
        #expect(result(try select("BACK", "OUT").toMove(to: later)) == "invalid_request")
        #expect(result(try select("OUT", "OUT").toMove(to: later)) == "1")
    }

    @Test("an exchanged leg does not count as cancelled")
    mutating func cancelExchanged() {
        trip.cancel([1], reason: "exchanged")
        trip.add("Marta Ruiz", 34, "LATER")
        #expect(result(try select(leg: "OUT", "marta").toCancel()) == "not_found")
        #expect(result(try select("1").toCancel()) == "4 7")
    }

    @Test("a move takes the leg on the new flight's route, and a repeat has nothing to do")
    mutating func move() {
        #expect(result(try select().toMove(to: later)) == "1 2 3")
        #expect(result(try select(leg: "BACK").toMove(to: later)) == "wrong_destination")
        trip.move([1], to: "LATER")
        #expect(result(try select().toMove(to: later)) == "2 3")
        #expect(result(try select(leg: "OTU").toMove(to: later)) == "not_found")
        #expect(result(try select().toMove(to: SampleTrip.flight("EXTRA"))) == "invalid_request")
        trip.move([2, 3], to: "LATER")
        #expect(result(try select().toMove(to: later)) == "")
        #expect(result(try select(leg: "OUT", "eva").toMove(to: later)) == "")
    }

    @Test("passengers move off a departed flight only if it is named, and nobody gets two seats on a flight")
    mutating func missedFlight() {
        #expect(result(try select(day: 1).toMove(to: later)) == "flight_departed")
        #expect(result(try select(leg: "OUT", "luis", day: 1).toMove(to: later)) == "2")
        trip.add("Luis Gómez", 36, "LATER")
        #expect(result(try select(leg: "OUT").toMove(to: later)) == "invalid_request")
    }

    @Test("a pet belongs to one passenger, on the legs that have not been flown")
    mutating func exchange() {
        #expect(result(try select().toExchange(to: later, hasPet: nil)) == "1 2 3")
        #expect(result(try select(leg: "OUT", day: 1).toExchange(to: later, hasPet: nil)) == "flight_departed")
        #expect(result(try select().toExchange(to: nil, hasPet: true)) == "invalid_request")
        #expect(result(try select("marta").toExchange(to: nil, hasPet: true)) == "1 4")
        #expect(result(try select("marta", day: 2).toExchange(to: nil, hasPet: true)) == "4")
        trip.outcomes[3].hasPet = true
        #expect(result(try select("marta", day: 2).toExchange(to: nil, hasPet: true)) == "")
        #expect(result(try select().toExchange(to: nil, hasPet: false)) == "4")
    }

    @Test("a trip with a pending booking is not altered")
    func pending() {
        let pending = BookedTrip(groupID: "g", bookings: [BookingSummary(.pending(requestID: "r", bookingNumber: 1))])
        #expect(result(try TripSelection(of: pending).toCancel()) == "wrong_state")
    }
}
