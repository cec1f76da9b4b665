import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("The library manages a trip", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct LibraryTripTests {
    private struct Done: Error {}

    private func withFlights(
        seats: Int = 2, test: String = #function, _ body: (TestSystem) async throws -> Void
    ) async throws {
        try await TestSystem.with(["booking-intake", "pricing"], hasBrokerUsers: false, test: test) { system in
            for (flight, day, fare) in [("OUT", 1, 10_000_000), ("DEAR", 2, 15_000_005), ("BACK", 9, 10_000_000)] {
                var schedule = FlightSchedule(
                    flightID: flight, destination: "Cali",
                    departsAt: Timestamp("2100-01-0\(day)T10:00:00Z"), seats: seats)
                schedule.baseFare = .set(fare)
                _ = try await system.client.ask(schedule, timeout: .hang).get()
            }
            try await body(system)
        }
    }

    private func request(_ id: String, name: String = "Ana", on flight: String) -> BookingRequest {
        var request = BookingRequest(
            requestID: id, passengerName: name, passengerAge: 30, email: "ana@example.com", destination: "Cali",
            hasPromotion: name == "Luis", flightID: flight)
        request.phone = "+57 300 1234567"
        return request
    }

    /// Holds seats on the flight `DEAR`, and builds the exchange at the held price.
    private func exchange(_ leg: [BookingOutcome], id: String, by client: BookingClient) async throws -> TripExchange {
        let hold = SeatHold(holdID: id, flights: [.init(flightID: "DEAR", seats: leg.count)])
        let fare = try await client.ask(hold, timeout: .hang).get().flights[0]
        return TripExchange(
            requests: try leg.map { old in
                var new = try #require(BookingRequest(requestID: "\(id).\(old.bookingNumber)", copying: old))
                new.flightID = fare.flightID
                new.holdID = id
                new.expectedTotal = fare.price(hasPet: new.hasPet, hasPromotion: new.hasPromotion).total
                return .init(of: old.requestID, with: new)
            })
    }

    @Test("a publisher books, looks up, corrects, exchanges and cancels with typed values")
    func manageMyBooking() async throws {
        try await withFlights { system in
            let (name, url) = try await system.addPublisher("shop")
            _ = try await system.client.ask(PublisherSet(publisher: name, promotion: true), timeout: .hang).get()
            let shop = try BookingClient(url: url, name: "web")
            let requests = ["OUT", "BACK"].flatMap { flight in
                ["Ana", "Luis"].map { request("\(flight).\($0)", name: $0, on: flight) }
            }
            let group = try await shop.request(BookingGroup(groupID: "g", requests: requests), timeout: .hang).get()
            #expect(group.bookings.map(\.status) == Array(repeating: .confirmed, count: 4))

            let query = TripQuery(bookingNumber: try #require(group.bookings[1].bookingNumber))
            let ids = requests.map(\.requestID)
            _ = try await shop.ask(TripChange(requestIDs: ids, email: "eva@example.com"), timeout: .hang).get()
            let outbound = try await shop.trip(query, timeout: .hang).get().confirmed.filter { $0.flightID == "OUT" }
            let move = TripChange(requestIDs: outbound.map(\.requestID), flightID: "DEAR")
            let refusal = await #expect(throws: CommandReply.self) { try await shop.ask(move, timeout: .hang).get() }
            #expect(refusal?.code == .priceChanged)

            let exchange = try await exchange(outbound, id: "x", by: shop)
            let exchanged = try await shop.exchange(exchange, timeout: .hang).get()
            #expect(exchanged.bookings.map(\.totalPrice) == [15_800_005, 14_300_004])
            #expect(try await shop.exchange(exchange, timeout: .hang).get() == exchanged)
            _ = try await shop.ask(TripCancel(requestIDs: ["BACK.Ana", "BACK.Luis"]), timeout: .hang).get()

            let kept = try await shop.trip(query, timeout: .hang).get().confirmed
            #expect(kept.map(\.replaces) == ["OUT.Ana", "OUT.Luis"])
            #expect(kept.allSatisfy { $0.publisher == name && $0.email == "eva@example.com" && $0.phone != nil })

            var cancellations: [String: BookingOutcome.Reason] = [:]
            var changes: Set<String> = []
            await #expect(throws: Done.self) {
                try await shop.consumeOutcomes { event in
                    let booking = event.booking
                    if booking.status == .cancelled { cancellations[booking.requestID] = booking.reason ?? "" }
                    if event.change?.reason == .requested { changes.insert(booking.requestID) }
                    if cancellations.count == 4, changes.count == 4 { throw Done() }
                } unknown: {
                    Issue.record("unknown: \($0)")
                }
            }
            #expect(ids.map { cancellations[$0] } == [.exchanged, .exchanged, "", ""])

            let foreign = await #expect(throws: CommandReply.self) {
                try await system.client.trip(query, of: "other", timeout: .hang).get()
            }
            #expect(foreign?.code == .notFound)
            await shop.close()
        }
    }

    @Test("an exchange with a shared login uses the client's hold")
    func sharedLogin() async throws {
        try await withFlights(seats: 1) { system in
            let client = system.client
            let group = BookingGroup(groupID: "g", requests: [request("a", on: "OUT")])
            _ = try await client.request(group, timeout: .hang).get()
            let leg = try await client.trip(TripQuery(groupID: "g"), timeout: .hang).get().confirmed
            let exchanged = try await client.exchange(exchange(leg, id: "x", by: client), timeout: .hang).get()
            #expect(exchanged.bookings.map(\.status) == [.confirmed])
        }
    }

    @Test("a trip that exceeds one page is returned as a whole")
    func pages() async throws {
        try await withFlights(seats: 50) { system in
            let client = system.client
            // The names differ, because a passenger can use a hold only once.
            let requests = (10..<60).map {
                request("r\($0)", name: String(repeating: "𝒜", count: 198) + "\($0)", on: "OUT")
            }
            _ = try await client.request(BookingGroup(groupID: "g", requests: requests), timeout: .hang).get()
            let query = TripQuery(requestID: "r17")
            let leg = try await client.trip(query, timeout: .hang).get().confirmed
            _ = try await client.exchange(exchange(leg, id: "x", by: client), timeout: .hang).get()

            #expect(try await client.ask(query, timeout: .hang).get().next != nil)
            let trip = try await client.trip(query, timeout: .hang).get()
            #expect(trip.bookings.count == 100 && trip.next == nil && trip.groupID == "g")
            #expect(trip.confirmed.compactMap(\.replaces).sorted() == requests.map(\.requestID).sorted())
        }
    }
}
