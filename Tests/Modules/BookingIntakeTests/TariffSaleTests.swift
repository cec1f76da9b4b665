import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("Sales under a tariff", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct TariffSaleTests {
    /// With ten seats, the fare doubles from the third seat on.
    private let thirdSeat = #""load_above": 20, "percent": 100"#

    private func promoted(on flight: String, _ fields: String = #""language": "es""#) -> SampleRequest {
        var request = SampleRequest(flight: flight, fields)
        request.hasPromotion = true
        return request
    }

    /// Exchanges a booking of the publisher `tests`, and returns the replacement or the refusal.
    private func exchange(
        _ old: SampleRequest, for new: SampleRequest, keepsFare: Bool, key: String = "trip.exchange.tests",
        in intake: Intake
    ) async throws -> Result<BookingOutcome, CommandReply> {
        var new = new
        new.more += #", "replaces": "\#(old.id)""#
        let body = #"{"requests": [\#(String(decoding: new.body, as: UTF8.self))], "keep_fare": \#(keepsFare)}"#
        let disposition = try await intake.handle(SampleMessage(key, body))
        if let refusal = try? disposition.answer(), !refusal.ok { return .failure(refusal) }
        try await intake.price(disposition)
        return .success(try await intake.booking(new))
    }

    @Test("the price rises exactly at its seat within a batch")
    func batch() async throws {
        try await Intake.with { intake in
            try await intake.offer("A", seats: 10)
            try await intake.setTariff(thirdSeat)
            let accepted = try await intake.handle((1...4).map { _ in SampleRequest(flight: "A").message })
                .flatMap { try $0.messages.bodies(RoutingKey.bookingAccepted, as: BookingAccepted.self) }
            #expect(accepted.map { $0.baseFare / usualFare } == [1, 1, 2, 2])
        }
    }

    @Test("a party pays the price of its last seat, and held seats keep their price and count once")
    func parties() async throws {
        try await Intake.with { intake in
            try await intake.offer("A", seats: 10)
            try await intake.setTariff(thirdSeat, #""load_above": 30, "percent": 100"#)
            for (seats, factor) in [(2, 1), (3, 2), (4, 3)] {
                #expect(try await intake.heldFare(on: "A", seats: seats) == factor * usualFare)
                let question = #"{"destination": "San Andrés", "seats": \#(seats)"#
                let search = try await intake.ask("query.flights", question + "}", as: FlightList.self)
                let quote = try await intake.ask("query.quote", question + #", "flight_id": "A"}"#, as: Quote.self)
                #expect(
                    search.flights[0].totalPrice == factor * usualFare + usualTax
                        && quote.baseFare == factor * usualFare)
            }
            try await intake.hold("h", ["A": 1])
            let party = [
                SampleRequest(flight: "A"), SampleRequest(flight: "A", #""hold_id": "h""#), SampleRequest(flight: "A"),
            ]
            try await intake.price(intake.request(group: "g", party[0], party[1], party[2]))
            for (request, factor) in zip(party, [2, 1, 2]) {
                #expect(try await intake.booking(request).baseFare == factor * usualFare)
            }
        }
    }

    @Test("a sale without a flight has its destination's rules, and a new destination waits for its price")
    func withoutFlight() async throws {
        try await Intake.with { intake in
            try await intake.setTariff(#""percent": 50, "promotion": 20"#, #""weekdays": ["mon"], "tax": 0"#)
            var request = SampleRequest()
            request.hasPromotion = true
            let total = usualFare * 3 / 2 * 4 / 5 + usualTax
            #expect(try await intake.book(request).totalPrice == total)
            let question = #"{"destination": "San Andrés", "has_promotion": true}"#
            #expect(try await intake.ask("query.quote", question, as: Quote.self).totalPrice == total)

            try await intake.handle(
                SampleMessage("destination.set", #"{"destination": "Nuquí", "base_fare": 200, "tax": 0, "pet_tax": 0}"#)
            )
            var (early, late) = (SampleRequest(), SampleRequest())
            (early.destination, late.destination) = ("Nuquí", "Nuquí")
            #expect(try await intake.book(early).reason == .saleClosed)
            try await intake.updateOffers()
            #expect(try await intake.book(late).totalPrice == 300)
        }
    }

    @Test("a hold keeps its promotion, which is confirmed even if pricing ignores it")
    func heldPromotion() async throws {
        try await Intake.with { intake in
            try await intake.offer("A")
            try await intake.setTerms(#""promotion": true"#)
            try await intake.setTariff(#""promotion": 25"#)
            let held = try await intake.hold("h", ["A": 1]).answer(as: HoldAnswer.self).flights[0]
            #expect(held.price(hasPromotion: true).discount == usualFare / 4)
            let direct = try await intake.handle(promoted(on: "A").message)
            try await intake.setTariff(#""percent": 100, "promotion": 0"#)
            #expect(
                try await intake.book(promoted(on: "A", #""hold_id": "h""#)).totalPrice == usualPrice - usualFare / 4)

            var accepted = try direct.messages.bodies(RoutingKey.bookingAccepted, as: BookingAccepted.self)[0]
            #expect(accepted.discount == usualFare / 4)
            accepted.discount = nil
            let confirmed = try await intake.handle(SampleMessage(BookingPriced(accepted, price: accepted.price)))
            #expect(try confirmed.answer(as: BookingOutcome.self).discount == usualFare / 4)
        }
    }

    @Test("a promotion that is not offered rejects the request without a mail, unless the full price is accepted")
    func noPromotion() async throws {
        try await Intake.with { intake in
            try await intake.offer("A")
            let old = promoted(on: "A")
            try await intake.book(old)
            try await intake.setTariff(#""promotion": 0"#)
            for fields in [#""language": "es""#, #""expected_total": \#(usualPrice - usualFare / 10)"#] {
                #expect(try await intake.book(promoted(on: "A", fields)).reason == .noPromotion)
            }
            #expect(try await intake.selectInt("SELECT count(*) FROM bookings WHERE is_unmailed") == 2)
            #expect(try await intake.book(promoted(on: "A", #""expected_total": \#(usualPrice)"#)).discount == 0)
            #expect(
                try await exchange(old, for: promoted(on: "A"), keepsFare: false, in: intake).get().totalPrice
                    == usualPrice)
        }
    }

    @Test("keep_fare keeps the promotion's amount, and only the airline adds a promotion, at today's percentage")
    func keptFare() async throws {
        try await Intake.with { intake in
            try await intake.offer("A")
            try await intake.setTariff(#""promotion": 25"#)
            let (old, kept, plain) = (promoted(on: "A"), promoted(on: "A"), SampleRequest(flight: "A"))
            try await intake.book(old)
            try await intake.setTariff(#""percent": 100, "promotion": 50"#)
            #expect(try await exchange(old, for: kept, keepsFare: true, in: intake).get().discount == usualFare / 4)
            #expect(try await exchange(kept, for: plain, keepsFare: true, in: intake).get().totalPrice == usualPrice)
            await #expect {
                try await exchange(plain, for: promoted(on: "A"), keepsFare: true, in: intake).get()
            } throws: {
                ($0 as? CommandReply)?.problems?.map(\.field) == ["requests[0].has_promotion"]
            }
            let added = try await exchange(
                plain, for: promoted(on: "A"), keepsFare: true, key: "trip.exchange", in: intake)
            #expect(try added.get().discount == usualFare / 2)
        }
    }

    @Test("replaced seats do not count in the load")
    func replacedSeats() async throws {
        try await Intake.with { intake in
            try await intake.offer("A", seats: 10)
            try await intake.setTariff(thirdSeat)
            let old = SampleRequest(flight: "A")
            for request in [SampleRequest(flight: "A"), old] { try await intake.book(request) }
            let question = #"{"destination": "San Andrés", "flight_id": "A", "replaced_seats": 1}"#
            #expect(try await intake.ask("query.quote", question, as: Quote.self).baseFare == usualFare)
            #expect(
                try await exchange(old, for: SampleRequest(flight: "A"), keepsFare: false, in: intake).get().baseFare
                    == usualFare)
        }
    }

    @Test("a publisher's change is compared at the price of the party's last seat, and with the pet")
    func changes() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            try await intake.offer("B", day: 11, seats: 10)
            try await intake.offer("C", day: 11, #""pet_tax": 5000001"#)
            var withPet = SampleRequest(flight: "back")
            withPet.hasPet = true
            try await intake.book(withPet)
            #expect(
                try await intake.handle(withPet.command("booking.change.tests", #""flight_id": "C""#)).code
                    == "price_changed")

            try await intake.book(SampleRequest(flight: "B"))
            try await intake.setTariff(thirdSeat)
            func move(_ ids: [String]) async throws -> String {
                try await intake.handle(
                    SampleMessage("trip.change.tests", #"{"request_ids": \#(ids), "flight_id": "B"}"#)
                ).code
            }
            #expect(try await move(Family.outward) == "price_changed")
            #expect(try await move(["ana-out"]) == "ok")
        }
    }
}
