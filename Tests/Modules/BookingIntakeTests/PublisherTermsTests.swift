import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("Publishers' terms", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct PublisherTermsTests {
    private func promoted(on flight: String? = "A", _ fields: String = #""language": "es""#) -> SampleRequest {
        var request = flight.map { SampleRequest(flight: $0, fields) } ?? SampleRequest()
        request.hasPromotion = true
        return request
    }

    /// Sends a request under the name `tests`, and returns its outcome.
    private func sell(_ request: SampleRequest, in intake: Intake) async throws -> BookingOutcome {
        try await intake.price(intake.handle(SampleMessage("booking.request.tests", request.body)))
        return try await intake.booking(request)
    }

    private func list(in intake: Intake) async throws -> [PublisherList.Entry] {
        try await intake.ask(RoutingKey.queryPublishers, "{}", as: PublisherList.self).publishers
    }

    @Test("a key with a name has the promotion only while the terms allow it", arguments: ["A", nil])
    func promotion(flight: String?) async throws {
        try await Intake.with(sale: .withOptionalFlights) { intake in
            try await intake.offer("A")
            try await intake.setTerms(#""promotion": true"#, of: "other")
            let refused = promoted(on: flight)
            let rejection = try await sell(refused, in: intake)
            #expect(rejection.reason == .noPromotion && rejection.problems == [.promotionNotInTerms])
            #expect(try await intake.book(promoted(on: flight)).discount == usualFare / 10)

            try await intake.setTerms(#""promotion": true"#)
            #expect(try await sell(promoted(on: flight), in: intake).discount == usualFare / 10)
            let copy = try await intake.handle(SampleMessage("booking.request.tests", refused.body))
            #expect(try copy.answer(as: BookingOutcome.self) == rejection)

            try await intake.setTerms(#""promotion": false"#)
            #expect(try await sell(promoted(on: flight), in: intake).reason == .noPromotion)
            #expect(try await intake.selectInt("SELECT count(*) FROM bookings WHERE is_unmailed") == 2)
        }
    }

    @Test("a publisher without the promotion can accept the full price, and a group is rejected as a whole")
    func fullPrice() async throws {
        try await Intake.with { intake in
            try await intake.offer("A")
            let accepted = try await sell(promoted(on: "A", #""expected_total": \#(usualPrice)"#), in: intake)
            #expect(accepted.discount == 0 && accepted.totalPrice == usualPrice)
            let members = [SampleRequest(flight: "A"), promoted()].map { String(decoding: $0.body, as: UTF8.self) }
            let body = #"{"group_id": "g", "requests": [\#(members.joined(separator: ","))]}"#
            let group = try await intake.ask("booking.group.tests", body, as: GroupAnswer.self)
            #expect(group.bookings.map(\.reason) == [.group, .noPromotion])
            #expect(try await intake.seatsTaken("A") == 1)
        }
    }

    @Test("an exchange does not add the promotion")
    func exchange() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            let message = Family.exchange(Family.homeward, to: "back") { $0.hasPromotion = true }
            #expect(try await intake.exchange(message).bookings.map(\.reason) == [.noPromotion, .noPromotion])
            #expect(try await intake.familyFlights().count == Family.all.count)
        }
    }

    @Test("holds and quotes show the publisher's promotion, and a hold keeps it")
    func holdsAndQuotes() async throws {
        try await Intake.with { intake in
            try await intake.offer("A")
            func discount(ofHold id: String) async throws -> Int? {
                try await intake.hold(id, ["A": 1]).answer(as: HoldAnswer.self).flights[0].promotionDiscount
            }
            func quote(_ key: String, _ flight: String) async throws -> Quote {
                let body = #"{"destination": "San Andrés", "has_promotion": true, "flight_id": \#(flight)}"#
                return try await intake.ask(key, body, as: Quote.self)
            }
            #expect(try await discount(ofHold: "without") == 0)
            for flight in [#""A""#, "null"] {
                let quote = try await quote("query.quote.tests", flight)
                #expect(quote.totalPrice == usualPrice && quote.reason == .noPromotion)
            }
            #expect(try await quote("query.quote", #""A""#).discount == usualFare / 10)

            try await intake.setTerms(#""promotion": true"#)
            #expect(try await discount(ofHold: "with") == usualFare / 10)
            #expect(try await quote("query.quote.tests", #""A""#).discount == usualFare / 10)
            #expect(try await sell(promoted(on: "A", #""hold_id": "without""#), in: intake).discount == 0)
            try await intake.setTerms(#""promotion": false"#)
            #expect(try await sell(promoted(on: "A", #""hold_id": "with""#), in: intake).discount == usualFare / 10)
        }
    }

    @Test("hold_seats replaces the usual limit for one publisher, until it is removed")
    func holdLimit() async throws {
        try await Intake.with(sale: SaleSettings(maxHeldSeats: 3)) { intake in
            try await intake.offer("A", seats: 20)
            try await intake.setTerms(#""hold_seats": 5"#)
            try await intake.setTerms(#""promotion": true"#)
            #expect(try await intake.hold("a", ["A": 5]).code == "ok")
            #expect(try await intake.hold("b", ["A": 1]).code == "too_many_holds")
            #expect(try await intake.hold("a", ["A": 4], by: "other").code == "too_many_holds")
            #expect(try await intake.hold("b", ["A": 3], by: "other").code == "ok")
            #expect(
                try await list(in: intake) == [
                    .init(publisher: "other", promotion: false, holdSeats: nil, seatsHeld: 3),
                    .init(publisher: "tests", promotion: true, holdSeats: 5, seatsHeld: 5),
                ])

            #expect(try await intake.setTerms(#""hold_seats": null"#).code == .invalidRequest)
            try await intake.setTerms(#""hold_seats": 0"#, of: "third")
            #expect(try await intake.hold("a", ["A": 1], by: "third").code == "too_many_holds")
            try await intake.setTerms(#""remove": ["hold_seats"]"#, of: "third")
            #expect(try await intake.hold("b", ["A": 3], by: "third").code == "ok")
        }
    }

    @Test("a flight names the publishers whose holds are valid")
    func holders() async throws {
        try await Intake.with { intake in
            for flight in ["A", "B"] { try await intake.offer(flight) }
            try await intake.hold("a", ["A": 1, "B": 4], by: "small")
            for id in ["a", "b"] { try await intake.hold(id, ["A": 2], by: "wide") }
            try await intake.hold("a", ["A": 3], by: "former")
            try await intake.execute(
                "UPDATE held_seats SET expires_at = now() - interval '1 s' WHERE publisher = 'former'")
            let holders = try await intake.ask(RoutingKey.queryHolders, #"{"flight_id": "A"}"#, as: HolderList.self)
            #expect(holders.holders.map { "\($0.publisher) \($0.seats)" } == ["wide 4", "small 1"])
            #expect(try await list(in: intake).map(\.publisher) == ["small", "wide"])
        }
    }

    @Test("the upgrade leaves the promotion to the publishers that have a booking or a hold")
    func upgrade() async throws {
        try await Intake.with { intake in
            try await intake.offer("A")
            try await intake.book(SampleRequest(flight: "A"))
            for publisher in ["tests", "holder"] { try await intake.hold("h", ["A": 1], by: publisher) }
            try await intake.handle(SampleMessage("booking.request.seller", SampleRequest(flight: "A").body))
            try await intake.execute("DROP TABLE publisher_terms")
            try await intake.repeatMigration(31)
            #expect(try await list(in: intake).filter(\.promotion).map(\.publisher) == ["holder", "seller", "tests"])
        }
    }
}
