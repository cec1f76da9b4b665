import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite(
    "A customer gets a seat on the agreed terms, or a rejection",
    .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct AgreedTermsTests {
    private let cart = #""hold_id": "cart""#

    @Test(
        "a request needs a flight once its destination has one, unless a setting decides",
        arguments: [nil, true, false])
    func seat(requiresFlight: Bool?) async throws {
        try await Intake.with(sale: SaleSettings(requiresFlight: requiresFlight)) { intake in
            let early = SampleRequest()
            let outcome = try await intake.book(early)
            #expect(outcome.status == (requiresFlight == true ? .rejected : .confirmed))
            try await intake.offer("F", seats: 0)
            #expect(try await intake.book(early) == outcome)
            var late = SampleRequest()
            late.more = #", "flight": "F""#
            let expected = requiresFlight == false ? ["flight"] : ["flight", "flight_id"]
            #expect(try await intake.book(late).problems?.map(\.field) == expected)
            #expect(try await intake.book().problems?.map(\.field) == (requiresFlight == false ? nil : ["flight_id"]))
        }
    }

    @Test(
        "a hold that has ended limits the price",
        arguments: ["UPDATE held_seats SET expires_at = now() - interval '1 hour'", "DELETE FROM held_seats"])
    func endedHold(end: String) async throws {
        try await Intake.with { intake in
            try await intake.offer("F", #""base_fare": 100"#)
            try await intake.hold("cart", ["F": 1])
            try await intake.execute(end)
            try await intake.offer("F", #""base_fare": 101"#)
            let dearer = try await intake.book(passenger("Ana", cart))
            #expect(dearer.reason == .priceChanged && dearer.currentTotal == 101 + usualTax)
            let accepted = passenger("Ana", #"\#(cart), "expected_total": \#(101 + usualTax)"#)
            #expect(try await intake.book(accepted).baseFare == 101)
            try await intake.offer("F", #""base_fare": 99"#)
            #expect(try await intake.book(passenger("Eva", cart)).baseFare == 99)
        }
    }

    @Test("a hold that the publisher does not have for the flight needs an expected total")
    func unknownHold() async throws {
        try await Intake.with { intake in
            for id in ["F", "G"] { try await intake.offer(id) }
            try await intake.hold("cart", ["F": 1], by: "other")
            try await intake.hold("cart", ["G": 1])
            let outcome = try await intake.book(passenger("Ana", cart))
            #expect(outcome.reason == .invalidRequest && outcome.problems?.map(\.field) == ["hold_id"])
            let priced = passenger("Ana", #"\#(cart), "expected_total": \#(usualPrice)"#)
            #expect(try await intake.book(priced).status == .confirmed)
        }
    }

    @Test("a passenger uses a hold once on a flight, and a rejected group does not count", arguments: [1, 3])
    func usedHold(seats: Int) async throws {
        try await Intake.with { intake in
            try await intake.offer("F")
            try await intake.hold("cart", ["F": seats])
            let twice = try await intake.request(group: "g", passenger("Rosa Díaz", cart), passenger("Rosa Díaz", cart))
            #expect(try twice.answer(as: GroupAnswer.self).bookings.map(\.reason) == [.group, .holdUsed])
            #expect(try await intake.book(passenger("Rosa Díaz", cart)).status == .confirmed)
            #expect(try await intake.book(passenger("ROSA  DIAZ", cart)).reason == .holdUsed)
            #expect(try await intake.book(passenger("Luis Díaz", cart)).status == .confirmed)
            #expect(try await intake.seatsTaken("F") == 2)
        }
    }

    @Test("a replacement keeps the pet and the promotion unless it sets them", arguments: [nil, false])
    func replacement(hasPet: Bool?) async throws {
        try await Intake.with { intake in
            for id in ["F", "G"] { try await intake.offer(id) }
            func request(_ id: String, on flight: String, pet: Bool?, promotion: Bool?) -> BookingRequest {
                BookingRequest(
                    requestID: id, passengerName: "Ana", passengerAge: 30, email: "ana@example.com",
                    destination: "San Andrés", hasPet: pet, hasPromotion: promotion, flightID: flight)
            }
            let old = JSON.encode(request("old", on: "F", pet: true, promotion: true))
            try await intake.price(intake.handle(SampleMessage("booking.request", old)))
            let exchange = TripExchange(requests: [
                .init(of: "old", with: request("new", on: "G", pet: hasPet, promotion: nil))
            ])
            try await intake.price(intake.handle(SampleMessage("trip.exchange", JSON.encode(exchange))))
            let new = try await intake.ask("query.booking", #"{"request_id": "new"}"#, as: BookingOutcome.self)
            #expect(new.status == .confirmed && new.hasPet == (hasPet ?? true) && new.hasPromotion == true)
        }
    }

    @Test(
        "a flown booking is refunded only with force, and never by a publisher", arguments: ["cancel", "group_cancel"])
    func flown(command: String) async throws {
        try await Intake.with { intake in
            try await intake.offer("F")
            let request = SampleRequest(flight: "F")
            try await intake.price(intake.request(group: "g", request))
            try await intake.execute("UPDATE flights SET departs_at = now() - interval '1 hour'")
            let id = command == "cancel" ? #""request_id": "\#(request.id)""# : #""group_id": "g""#
            #expect(try await intake.ask("booking.\(command)", "{\(id)}").code == .flightDeparted)
            let forced = #"{\#(id), "force": true}"#
            #expect(try await intake.ask("booking.\(command).tests", forced).code == .flightDeparted)
            #expect(try await intake.ask("booking.\(command)", forced) == .done)
            #expect(try await intake.booking(request).status == .cancelled)
        }
    }

    @Test("a refused flight.schedule that is republished does not undo a later command")
    func refusedSchedule() async throws {
        try await Intake.with { intake in
            try await intake.offer("F")
            let request = SampleRequest(flight: "F")
            try await intake.book(request)
            let refused = SampleMessage("flight.schedule", #"{"flight_id": "F", "seats": 0}"#)
            #expect(try await intake.handle(refused).code == "seats_below_taken")
            try await intake.handle(request.cancellation)
            #expect(try await intake.ask("flight.schedule", #"{"flight_id": "F", "seats": 70}"#) == .done)
            #expect(try await intake.handle(refused).answer() == CommandReply.superseded)
            #expect(try await intake.flight("F").seats == 70)
        }
    }

    private func passenger(_ name: String, _ fields: String) -> SampleRequest {
        SampleRequest(flight: "F", fields).named(name)
    }
}
