import CarameloClient
import CarameloContract

/// A web shop's checkout: hold the seats, and book them at the held price.
struct Shop {
    struct Order {
        let id, email, phone: String
        let passengers: [(name: String, age: Int)]
        let flights: [Timetable.Entry]
    }

    let client: BookingClient

    /// - Returns: nil if a flight is full.
    func hold(_ order: Order) async throws -> HoldAnswer? {
        try await hold(order.id, seats: order.passengers.count, on: order.flights)
    }

    /// - Returns: nil if a flight is full.
    func hold(_ id: String, seats: Int, on flights: [Timetable.Entry]) async throws -> HoldAnswer? {
        let legs = flights.map { SeatHold.Leg(flightID: $0.id, seats: seats) }
        switch try await client.ask(SeatHold(holdID: id, flights: legs), timeout: Sale.timeout) {
        case .answered(let hold): return hold
        case .failed(let refusal) where refusal.code == .flightFull: return nil
        case .failed(let refusal): throw SaleFailure("the hold \(id) was refused: \(refusal.detail ?? "")")
        }
    }

    /// Books every passenger on every flight.
    /// - Returns: the amounts that a real shop would have charged before this call.
    func book(_ order: Order, _ hold: HoldAnswer) async throws -> [Records.Payment] {
        var requests: [BookingRequest] = []
        var payments: [Records.Payment] = []
        for (flight, held) in zip(order.flights, hold.flights) {
            for passenger in order.passengers {
                let id = "\(order.id)-\(requests.count + 1)"
                let amount = held.price().total
                var request = BookingRequest(
                    requestID: id, passengerName: passenger.name, passengerAge: passenger.age, email: order.email,
                    destination: flight.destination, flightID: flight.id)
                request.holdID = order.id
                request.expectedTotal = amount
                request.phone = order.phone
                request.language = "en"
                requests.append(request)
                payments.append(.init(requestID: id, email: order.email, flightID: flight.id, amount: amount))
            }
        }
        let reply = try await client.request(
            BookingGroup(groupID: order.id, requests: requests), timeout: Sale.timeout
        ).get()
        guard reply.bookings.allSatisfy({ $0.status == .confirmed }) else {
            throw SaleFailure("held seats were not booked: \(reply.bookings)")
        }
        return payments
    }

    /// Sends a query that must not be refused.
    func ask<Query: Answerable>(_ query: Query) async throws -> Query.Reply {
        switch try await client.ask(query, timeout: Sale.timeout) {
        case .answered(let reply): return reply
        case .failed(let refusal): throw SaleFailure("\(Query.routingKey) was refused: \(refusal.detail ?? "")")
        }
    }
}
