import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite(
    "A replacement continues its booking", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)")
)
struct ReplacementTests {
    @Test(
        "a replacement keeps the seat without naming the flight, earns no bonus under a new address, and can be repeated"
    )
    func continuation() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            let exchange = Family.exchange(["ana-out"], to: "") { ($0.flightID, $0.email) = (nil, "New@example.com") }
            let reply = try await intake.exchange(exchange)
            let new = try #require(try await intake.trip().last)
            #expect(new.flightID == "out" && new.firstBooking == false)
            #expect(try await intake.seatsTaken("out") == 2)
            #expect(try await intake.handle(exchange).answer(as: ExchangeAnswer.self) == reply)
            #expect(try await intake.ask("booking.cancel", #"{"request_id": "ana-out"}"#).replacedBy == "ana-out2")
            let rows = try await intake.handle(SampleMessage("query.sales", JSON.encode(SalesQuery()))).answer(
                as: SalesList.self
            ).sales
            #expect(
                rows.filter(\.isExchange).map { [$0.reason?.rawValue, $0.replacedBy, $0.replaces] } == [
                    ["exchanged", "ana-out2", nil], [nil, nil, "ana-out"],
                ])
        }
    }

    @Test("erasing a replacement also erases the bookings that it replaced, unless it was rejected")
    func erasure() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            try await intake.exchange(Family.exchange(["ana-out"], to: "out"))
            try await intake.exchange(Family.exchange(["ana-out2"], to: "out") { $0.email = "new@example.com" })
            try await intake.exchange(Family.exchange(["teo-out"], to: "none") { $0.email = "new@example.com" })
            _ = try await intake.handle(
                SampleMessage("customer.forget", Array(#"{"email": "new@example.com", "force": true}"#.utf8)))
            // A rejected request names the trip for which it was meant.
            let trip = try await intake.trip(TripQuery(requestID: "teo-out2"))
            // Ana's return flight is still under her former address.
            let erased = trip.filter { $0.passengerName == nil }.map(\.requestID)
            #expect(erased.sorted() == ["ana-back", "ana-out", "ana-out2", "ana-out22"])
        }
    }

    @Test(
        "flight.cancel overtakes a command that waits for a price, unless that command moves a passenger",
        arguments: [false, true])
    func waitingCommand(moves: Bool) async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            _ = try await intake.handle(Family.exchange(["ana-out"], to: "out"))
            let change = TripChange(
                requestIDs: ["ana-out2", "ana-back"], email: "new@example.com", flightID: moves ? "out" : nil)
            try await intake.deliver([
                SampleMessage(change), SampleMessage("flight.cancel", Array(#"{"flight_id": "back"}"#.utf8)),
            ])
            try await intake.executeInbox()
            #expect(try await intake.familyFlights().keys.contains("ana-back") == moves)
        }
    }
}
