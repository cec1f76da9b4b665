import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("The sale of flights", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct FlightSaleTests {
    @Test("a schedule keeps omitted fields, removes null fields, and moves the arrival with the departure")
    func schedule() async throws {
        try await Intake.with { intake in
            try await intake.offer("F", #""origin": "Santa Marta", "arrives_at": "2100-01-10T12:00:00Z", "tax": 5"#)
            let request = SampleRequest(flight: "F")
            let confirmed = try await intake.book(request)
            #expect(confirmed.origin == "Santa Marta" && confirmed.tax == 5)
            #expect(try await intake.offer("F", #""origin": "Cali""#).code == "seats_taken")
            let changes = try await intake.offer("F", day: 11, #""remove": ["tax"]"#).messages
                .bodies("booking.changed", as: BookingChanged.self)
            #expect(changes.map(\.booking.arrivesAt) == [Timestamp("2100-01-11T12:00:00Z")])
            let flight = try await intake.flight("F")
            #expect(flight.origin == "Santa Marta" && flight.tax == nil && flight.totalPrice == usualPrice)
            #expect(try await intake.booking(request).change == 1)

            let removals = try await intake.offer("F", day: 11, #""remove": ["arrives_at"]"#).messages
                .bodies("booking.changed", as: BookingChanged.self)
            let broker = RecordingBroker()
            _ = try await Republication(outbox: intake.outbox, since: Timestamp(milliseconds: 0)).run(broker)
            #expect(try broker.messages.bodies("booking.confirmed") == [confirmed])
            #expect(try broker.messages.bodies("booking.changed", as: BookingChanged.self) == changes + removals)
        }
    }

    @Test("a schedule with a condition changes only the flight that its sender has read")
    func condition() async throws {
        try await Intake.with { intake in
            func schedule(seats: Int, replacing terms: SaleTerms) async throws -> CommandReply {
                var command = FlightSchedule(
                    flightID: "F", destination: "Cali", departsAt: Timestamp("2100-01-10T10:00:00.123Z"), seats: seats)
                command.replaces = terms
                return try await intake.handle(SampleMessage("flight.schedule", JSON.encode(command))).answer()
            }
            #expect(try await schedule(seats: 9, replacing: SaleTerms()).ok)
            #expect(try await schedule(seats: 9, replacing: SaleTerms()).ok)
            #expect(try await schedule(seats: 8, replacing: SaleTerms()).code == .flightChanged)
            let read = try await intake.flight("F").terms
            try await intake.handle(SampleMessage("flight.schedule", #"{"flight_id": "F", "tax": 5}"#))
            #expect(try await schedule(seats: 7, replacing: read).code == .flightChanged)
            let present = try await intake.flight("F").terms
            #expect(present.seats == 9)
            #expect(try await schedule(seats: 7, replacing: present).ok)
            #expect(try await intake.flight("F").seats == 7)
        }
    }

    @Test("search, quote and booking agree on the price, and a search finds only what a party can book")
    func search() async throws {
        try await Intake.with { intake in
            try await intake.offer("A", #""origin": "Cali", "base_fare": 1000"#)
            try await intake.offer("closed", #""origin": "Cali", "sale_ends_at": "2020-01-01T00:00:00Z""#)
            try await intake.offer("held", #""origin": "Cali""#)
            try await intake.offer("other", #""origin": "Pasto""#)
            try await intake.hold("cart", ["held": 7])
            let found = try await intake.ask("query.flights", #"{"origin": "Cali", "seats": 3}"#, as: FlightList.self)
            #expect(found.flights.map(\.totalPrice) == [1_000 + usualTax])
            var request = SampleRequest(flight: "A", #""expected_total": \#(5_000_900 + usualTax)"#)
            (request.hasPet, request.hasPromotion) = (true, true)
            let quote = try await intake.handle(SampleMessage("query.quote", request.body)).answer(as: Quote.self)
            #expect(try await intake.book(request).totalPrice == quote.totalPrice)
        }
    }

    @Test("a firm price also holds without a flight, and a duplicate may differ in the checkout's fields")
    func firmPrice() async throws {
        try await Intake.with { intake in
            var request = SampleRequest()
            request.more = #", "expected_total": 1"#
            var message = request.message
            message.message.replyTo = nil
            try await intake.handle(message)
            request.more = #", "expected_total": \#(usualPrice), "hold_id": "x", "phone": "1", "language": "en""#
            let outcome = try await intake.book(request)
            #expect(outcome.reason == "price_changed" && outcome.currentTotal == usualPrice)
        }
    }

    @Test("the last seats are sold in order of arrival, and REQUIRE_FLIGHT rejects a request without a flight")
    func arrival() async throws {
        try await Intake.with(sale: SaleSettings(requiresFlight: true)) { intake in
            try await intake.offer("F", seats: 2)
            let batch = ["z", "m", "a"].map { id in
                var request = SampleRequest(flight: "F")
                request.id = id
                return request.message
            }
            let rejected: [BookingOutcome] = try await intake.handle(batch).flatMap(\.messages).bodies(
                "booking.rejected")
            #expect(rejected.map(\.requestID) == ["a"])
            #expect(try await intake.book().problems?.map(\.field) == ["flight_id"])
        }
    }

    @Test("nobody moves to another origin, and only the airline moves to a more expensive or closed flight")
    func changes() async throws {
        try await Intake.with { intake in
            try await intake.offer("F", #""origin": "Cali", "base_fare": 100"#)
            try await intake.offer("wrong_origin", #""origin": "Pasto""#)
            try await intake.offer("price_changed")
            try await intake.offer("sale_closed", #""sale_ends_at": "2020-01-01T00:00:00Z""#)
            let request = SampleRequest(flight: "F")
            try await intake.book(request)
            let move = try await intake.ask("flight.cancel", #"{"flight_id": "F", "move_to": "wrong_origin"}"#)
            #expect(move.code == "wrong_origin")
            for (id, forAirline) in [("wrong_origin", "wrong_origin"), ("price_changed", "ok"), ("sale_closed", "ok")] {
                let field = #""flight_id": "\#(id)""#
                #expect(try await intake.handle(request.command("booking.change.tests", field)).code == id)
                #expect(try await intake.handle(request.command("booking.change", field)).code == forAirline)
            }
            #expect(try await intake.booking(request).baseFare == 100)
        }
    }
}
