import CarameloContract

@testable import CarameloBookingIntake

let noon = Timestamp(milliseconds: 4_000_000_000_000)
let caliFare = FareAmounts(baseFare: 1_000, tax: 100, petTax: 50)

extension Booking {
    /// A confirmed booking of the publisher `shop`. Its request id is its number.
    static func sample(_ number: Int = 1, on flight: String? = "A", _ edit: (inout Booking) -> Void = { _ in })
        -> Booking
    {
        var booking = Booking(
            number: number, requestID: "\(number)", status: .confirmed, publisher: "shop",
            details: PassengerDetails("Ana", "\(number)@example.com", flight), passengerAge: 30, destination: "Cali",
            fare: caliFare)
        edit(&booking)
        return booking
    }
}

extension SeatedFlight {
    /// A flight from Pasto to Cali with nine seats.
    static func sample(_ id: String, free: Int = 5, _ edit: (inout SeatedFlight) -> Void = { _ in }) -> SeatedFlight {
        let stored = Flight(
            flightID: id, destination: "Cali", departsAt: noon.advanced(bySeconds: 3_600), seats: 9,
            seatsTaken: 9 - free, status: .scheduled)
        var flight = SeatedFlight(stored: stored, destinationFare: caliFare, taken: 9 - free)
        flight.stored.origin = "Pasto"
        edit(&flight)
        return flight
    }
}

extension SeatInventory {
    init(of flights: [SeatedFlight]) {
        self.init(Dictionary(uniqueKeysWithValues: flights.map { (StoredKey($0.stored.flightID), $0) }))
    }
}

extension Reservations {
    init(_ bookings: [Booking], _ flights: [SeatedFlight] = [.sample("A"), .sample("B")]) {
        let byID = Dictionary(uniqueKeysWithValues: bookings.map { ($0.requestID, $0) })
        let groups = Dictionary(grouping: bookings) { $0.groupID ?? "" }.mapValues { $0.map(\.requestID) }
        self.init(bookings: byID, groups: groups, seats: SeatInventory(of: flights), now: noon)
    }
}

/// Runs a rule, and returns `ok`, the code of its refusal, or the reason why the command waits.
func decisionCode(_ rule: () throws -> Void) -> String {
    do {
        try rule()
        return "ok"
    } catch {
        switch error as? DecisionError {
        case .unknown: return "unknown"
        case .pending: return "pending"
        case .refused(let reply), .nothingToDo(let reply): return reply.code?.rawValue ?? ""
        case nil: return (error as? CommandReply)?.code?.rawValue ?? "\(error)"
        }
    }
}
