import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("Mistakes and races in checkouts", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct CheckoutTests {
    private let cart = #""hold_id": "cart""#
    private var release: SampleMessage { SampleMessage("seats.release.tests", "{\(cart)}") }

    @Test("a request with a hold needs a flight, also in a group")
    func missingFlight() async throws {
        try await Intake.with { intake in
            var request = SampleRequest()
            request.more = ", " + cart
            for _ in 1...2 { #expect(try await intake.book(request).problems?.map(\.field) == ["flight_id"]) }
            request.id += "-member"
            let group = try await intake.request(group: "g", request, SampleRequest()).answer(as: GroupAnswer.self)
            #expect(group.bookings.map(\.reason) == ["invalid_request", "group"])
        }
    }

    @Test("an unknown field refuses a new group, but a duplicate gets its outcome")
    func unknownInGroup() async throws {
        try await Intake.with { intake in
            try await intake.offer("F")
            let member = String(decoding: SampleRequest(flight: "F").body, as: UTF8.self)
            let wrong = #"{"group_id": "g", "expected_total": 1, "requests": [\#(member)]}"#
            #expect(try await intake.ask("booking.group", wrong).problems?.map(\.field) == ["expected_total"])
            let right = SampleMessage("booking.group", #"{"group_id": "g", "requests": [\#(member)]}"#)
            let first = try await intake.price(intake.handle(right))[0].answer(as: GroupAnswer.self)
            #expect(first.bookings.map(\.status) == [.confirmed])
            #expect(try await intake.ask("booking.group", wrong, as: GroupAnswer.self) == first)
        }
    }

    @Test("a release that overtakes its hold leaves no seat held")
    func overtakingRelease() async throws {
        try await Intake.with { intake in
            try await intake.offer("F", seats: 2)
            #expect(try await intake.handle([release, release]).map { try $0.code } == ["ok", "ok"])
            #expect(try await intake.hold("cart", ["F": 2]).code == "request_id_reused")
            #expect(try await intake.hold("cart", ["F": 2], by: "other").code == "ok")
        }
    }

    @Test("a hold gets the seats that a release in the same batch frees")
    func replacedCart() async throws {
        try await Intake.with { intake in
            try await intake.offer("F", seats: 2)
            try await intake.hold("cart", ["F": 2])
            let hold = JSON.encode(SeatHold(holdID: "new", flights: [.init(flightID: "F", seats: 2)]))
            let dispositions = try await intake.handle([release, SampleMessage("seats.hold.tests", hold)])
            #expect(try dispositions.map { try $0.code } == ["ok", "ok"])
        }
    }

    @Test("a confirmation names the held departure if the flight has moved before or after the request")
    func movedFlight() async throws {
        try await Intake.with { intake in
            try await intake.offer("F", #""base_fare": 105"#)
            try await intake.setTerms(#""promotion": true"#)
            let held = try await intake.hold("cart", ["F": 3]).answer(as: HoldAnswer.self).flights[0]
            #expect(held.departsAt == Timestamp("2100-01-10T10:00:00Z") && held.promotionDiscount == 11)
            #expect(held.destination == SampleRequest().destination)
            #expect(try await intake.book(SampleRequest(flight: "F", cart)).heldDepartsAt == nil)
            let pending = try await intake.handle(SampleRequest(flight: "F", cart).named("Ana").message)
            try await intake.offer("F", day: 11)
            #expect(try await intake.price(pending)[0].answer(as: BookingOutcome.self).heldDepartsAt == held.departsAt)
            #expect(
                try await intake.book(SampleRequest(flight: "F", cart).named("Eva")).heldDepartsAt == held.departsAt)
        }
    }

    @Test("the preview of flight.cancel shows the held seats of the other flight")
    func heldTarget() async throws {
        try await Intake.with { intake in
            for id in ["A", "B"] { try await intake.offer(id, seats: 2) }
            try await intake.book(SampleRequest(flight: "A"))
            try await intake.hold("cart", ["B": 2])
            let preview = try await intake.ask("flight.cancel", #"{"flight_id": "A", "move_to": "B", "preview": true}"#)
            #expect([preview.moved, preview.cancelled, preview.seatsHeld] == [0, 1, 2])
        }
    }
}
