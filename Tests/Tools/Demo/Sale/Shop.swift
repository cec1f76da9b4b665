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
        let legs = order.flights.map { SeatHold.Leg(flightID: $0.id, seats: order.passengers.count) }
        switch try await client.ask(SeatHold(holdID: order.id, flights: legs), timeout: Sale.timeout) {
        case .answered(let hold): return hold
        case .failed(let refusal) where refusal.rawCode == "flight_full": return nil
        case .failed(let refusal): throw SaleFailure("the hold \(order.id) was refused: \(refusal.detail ?? "")")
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
        try await send(requests, groupID: order.id)
        return payments
    }

    /// Sends a query that must not be refused.
    func ask<Query: Answerable>(_ query: Query) async throws -> Query.Reply {
        switch try await client.ask(query, timeout: Sale.timeout) {
        case .answered(let reply): return reply
        case .failed(let refusal): throw SaleFailure("\(Query.routingKey) was refused: \(refusal.detail ?? "")")
        }
    }

    private func send(_ requests: [BookingRequest], groupID: String) async throws {
        let bodies = requests.map { JSON.encode($0) }
        let reply: [UInt8]
        if requests.count == 1 {
            reply = try await client.request(bodies[0], requestID: requests[0].requestID, timeout: Sale.timeout)
            if (try? JSON.decode(BookingOutcome.self, from: reply))?.status == .confirmed { return }
        } else {
            let members = bodies.map { String(decoding: $0, as: UTF8.self) }.joined(separator: ",")
            let group = #"{"group_id": "\#(groupID)", "requests": [\#(members)]}"#
            reply = try await client.requestGroup(Array(group.utf8), timeout: Sale.timeout)
            let answer = try? JSON.decode(GroupAnswer.self, from: reply)
            if answer?.bookings.allSatisfy({ $0.status == .confirmed }) == true { return }
        }
        throw SaleFailure("held seats were not booked: \(String(decoding: reply, as: UTF8.self))")
    }
}
