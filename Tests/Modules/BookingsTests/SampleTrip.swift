import CarameloContract

@testable import CarameloBookings

/// Builds the trips of the tests. The flights OUT and LATER go to Cali, and BACK goes to Bogotá.
struct SampleTrip {
    private static let days = ["OUT": 1, "LATER": 2, "EXTRA": 3, "BACK": 5]
    var outcomes: [BookingOutcome] = []

    /// Marta, Luis and the child Eva, with the numbers 1 to 3 on OUT, and 4 to 6 on BACK.
    static var family: SampleTrip {
        var trip = SampleTrip()
        for flight in ["OUT", "BACK"] {
            for (name, age) in [("Marta Ruiz", 34), ("Luis Gómez", 36), ("Eva Ruiz", 1)] { trip.add(name, age, flight) }
        }
        return trip
    }

    static func flight(_ id: String) -> Flight {
        Flight(
            flightID: id, destination: id == "BACK" ? "Bogotá" : "Cali", departsAt: time(day: days[id] ?? 0), seats: 9,
            seatsTaken: 0)
    }

    private static func time(day: Int) -> Timestamp { Timestamp(milliseconds: Int64(day) * 86_400_000) }

    mutating func add(_ name: String, _ age: Int, _ flight: String) {
        let number = outcomes.count + 1
        var outcome = BookingOutcome(
            status: .confirmed, requestID: "r\(number)", bookingNumber: number, occurredAt: Self.time(day: 0))
        outcome.passengerName = name
        outcome.passengerAge = age
        outcome.email = "marta@example.com"
        outcome.hasPet = false
        outcomes.append(outcome)
        move([number], to: flight)
    }

    mutating func move(_ numbers: [Int], to flightID: String) {
        let flight = Self.flight(flightID)
        for number in numbers {
            outcomes[number - 1].flightID = flightID
            outcomes[number - 1].destination = flight.destination
            outcomes[number - 1].departsAt = flight.departsAt
        }
    }

    mutating func cancel(_ numbers: [Int], reason: BookingOutcome.Reason? = nil) {
        for number in numbers {
            outcomes[number - 1] = outcomes[number - 1].cancelled(at: Self.time(day: 0))
            outcomes[number - 1].reason = reason
        }
    }

    /// The trip as it is on a day. OUT departs on day 1, and BACK on day 5.
    func on(day: Int = 0) -> BookedTrip {
        BookedTrip(groupID: "g", bookings: outcomes.map { BookingSummary(.decided($0)) }, now: Self.time(day: day))
    }
}
