import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("Rebooking a lost seat", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct LostSeatTests {
    /// An exchange by the airline.
    private func rebooking(
        _ id: String, to flight: String?, keepsFare: Bool = true, key: String = "trip.exchange",
        as newID: String = "new"
    ) -> SampleMessage {
        var request = Family.request(newID, on: "")
        request.flightID = flight
        let exchange = TripExchange(requests: [.init(of: id, with: request)], keepsFare: keepsFare)
        return SampleMessage(key, JSON.encode(exchange))
    }

    private func toCall(_ flight: String, _ intake: Intake) async throws -> [String] {
        let query = #"{"flight_id": "\#(flight)", "lost_seat": true}"#
        return try await intake.ask("query.passengers", query, as: PassengerList.self).passengers.map(\.requestID)
    }

    @Test("sells the seat once at the former amounts, without a second refund or another event about the old booking")
    func once() async throws {
        try await Intake.with { intake in
            try await intake.offer("out", #""origin": "Cali", "base_fare": 1000, "tax": 100, "pet_tax": 10"#)
            try await intake.offer("dear", day: 11, #""origin": "Cali", "sale_ends_at": "2020-01-01T00:00:00Z""#)
            var request = SampleRequest(flight: "out")
            (request.hasPet, request.hasPromotion) = (true, true)
            #expect(try await intake.book(request).totalPrice == 1_010)
            #expect(try await intake.ask("flight.cancel", #"{"flight_id": "out"}"#).cancelled == 1)
            try await intake.depart("out")
            func events() async throws -> [BookingOutcome]? {
                try await BookingRows.find(request.id, in: intake.database)?.outcomes
            }
            let published = try await events()

            let accepted = try await intake.handle(rebooking(request.id, to: "dear"))
            #expect(accepted.messages.map(\.routingKey) == [RoutingKey.bookingAccepted])
            try await intake.price(accepted)
            let trip = try await intake.trip(TripQuery(requestID: request.id))
            #expect(trip.map(\.replacedBy) == ["new", nil] && trip.map(\.reason) == [.flightCancelled, nil])
            #expect(trip.map(\.totalPrice) == [1_010, 1_010] && trip.last?.status == .confirmed)
            #expect(try await events() == published)
            #expect(try await toCall("out", intake) == [])
            #expect(try await [intake.seatsTaken("out"), intake.seatsTaken("dear")] == [0, 1])
            #expect(try await intake.selectInt("SELECT min(bookings) FROM customers") == 0)

            let ledger = try await intake.ask("query.sales", "{}", as: SalesList.self).sales
            #expect(ledger.map(\.totalPrice) == [1_010, -1_010, 1_010])
            #expect(ledger.map(\.isExchange) == [false, false, true])
            let again = try await intake.handle(rebooking(request.id, to: "dear", as: "again")).answer()
            #expect(again.code == .notConfirmed && again.replacedBy == "new")
        }
    }

    @Test("needs a seat on the same route, and the airline's key for the former amounts")
    func refusals() async throws {
        try await Intake.with { intake in
            try await intake.offer("out", #""origin": "Cali""#)
            try await intake.offer("full", seats: 0)
            try await intake.offer("elsewhere", #""origin": "Pasto""#)
            try await intake.offer("dear", #""base_fare": 50000000"#)
            try await intake.schedule("south", to: "Leticia", seats: 9)
            let request = SampleRequest(flight: "out")
            try await intake.book(request)
            _ = try await intake.ask("flight.cancel", #"{"flight_id": "out"}"#)

            #expect(try await intake.handle(rebooking(request.id, to: "elsewhere")).code == "wrong_origin")
            #expect(try await intake.handle(rebooking(request.id, to: "south")).code == "wrong_destination")
            let named = "trip.exchange.tests"
            #expect(try await intake.handle(rebooking(request.id, to: "dear", key: named)).code == "invalid_request")
            for (flight, reason) in [("full", BookingOutcome.Reason.flightFull), (nil, .flightCancelled)] {
                let reply = try await intake.exchange(rebooking(request.id, to: flight, as: reason.rawValue))
                #expect(reply.bookings.map(\.reason) == [reason])
            }
            #expect(try await toCall("out", intake) == [request.id])
            #expect(try await intake.seatsTaken("out") == 0)

            let sold = try await intake.exchange(rebooking(request.id, to: "dear", keepsFare: false, key: named))
            #expect(sold.bookings.map(\.totalPrice) == [50_000_000 + usualTax])
        }
    }

    @Test("is possible for a booking that was pending, but not for a request that came after the cancellation")
    func pending() async throws {
        try await Intake.with { intake in
            for flight in ["out", "next"] { try await intake.offer(flight) }
            let (pending, late) = (SampleRequest(flight: "out"), SampleRequest(flight: "out"))
            try await intake.handle(pending.message)
            try await intake.execute("UPDATE bookings SET accepted_at = accepted_at - interval '1 second'")
            try await intake.handle(SampleMessage("flight.cancel", #"{"flight_id": "out"}"#))
            try await intake.book(late)
            #expect(try await intake.handle(rebooking(late.id, to: "next")).code == "not_confirmed")
            #expect(try await intake.exchange(rebooking(pending.id, to: "next")).bookings[0].status == .confirmed)
            #expect(try await toCall("out", intake) == [])
        }
    }
}
