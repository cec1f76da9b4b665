import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("Holds", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct HoldTests {
    private let cart = #""hold_id": "cart""#

    @Test("keep seats and fares for their publisher, also after the end of the sale")
    func honoured() async throws {
        try await Intake.with { intake in
            try await intake.offer("F", seats: 2, #""base_fare": 100"#)
            let hold = try await intake.hold("cart", ["F": 2]).answer(as: HoldAnswer.self)
            #expect(hold.flights.map { $0.price().total } == [100 + usualTax])
            let flight = try await intake.flight("F")
            #expect([flight.seatsTaken, flight.seatsHeld, flight.seatsFree] == [0, 2, 0])
            #expect(try await intake.offer("F", seats: 1).code == "seats_below_taken")
            var stranger = SampleRequest(flight: "F", cart + #", "expected_total": \#(100 + usualTax)"#).message
            stranger.message.appID = "other"
            #expect(try await intake.handle(stranger).answer(as: BookingOutcome.self).reason == .flightFull)

            try await intake.offer("F", seats: 2, #""base_fare": 900, "sale_ends_at": "2020-01-01T00:00:00Z""#)
            for name in ["Ana", "Eva"] {
                #expect(try await intake.book(SampleRequest(flight: "F", cart).named(name)).baseFare == 100)
            }
            #expect(try await intake.book(SampleRequest(flight: "F", cart)).reason == "sale_closed")
            #expect(try await intake.hold("cart", ["F": 2]).answer(as: HoldAnswer.self) == hold)
            #expect(try await intake.hold("cart", ["F": 1]).code == "request_id_reused")
            #expect(try await intake.flight("F").seatsHeld == 0)
        }
    }

    @Test("take all of their flights or none, within the limits, and a refusal is final")
    func limits() async throws {
        try await Intake.with(sale: SaleSettings(maxHoldSeconds: 600, maxHeldSeats: 4)) { intake in
            try await intake.offer("A")
            try await intake.offer("B", seats: 1)
            #expect(try await intake.hold("1", ["A": 2, "B": 2]).code == "flight_full")
            #expect(try await intake.hold("2", ["A": 1, "X": 1]).code == "unknown_flight")
            #expect(try await intake.hold("3", ["A": 1], seconds: 601).code == "invalid_request")
            try await intake.offer("B")
            #expect(try await intake.hold("1", ["B": 2, "A": 2]).code == "flight_full")
            #expect(try await intake.flight("A").seatsHeld == 0)
            #expect(try await intake.hold("4", ["A": 2, "B": 2]).code == "ok")
            #expect(try await intake.hold("5", ["A": 1]).code == "too_many_holds")
            #expect(try await intake.hold("4", ["A": 1], by: "other").code == "ok")
            #expect(try await intake.ask("flight.cancel", #"{"flight_id": "B"}"#).ok)
            #expect(try await intake.hold("6", ["A": 2]).code == "ok")
            for id in ["4", "4", "unknown"] {
                #expect(try await intake.ask("seats.release.tests", #"{"hold_id": "\#(id)"}"#) == .done)
            }
            #expect(try await intake.flight("A").seatsHeld == 3)
        }
    }

    @Test("get no seat if the clock is set back after their seats were sold")
    func revived() async throws {
        try await Intake.with { intake in
            try await intake.offer("F", seats: 1)
            #expect(try await intake.hold("cart", ["F": 1]).code == "ok")
            try await intake.execute("UPDATE held_seats SET expires_at = now() - interval '1 hour'")
            #expect(try await intake.book(SampleRequest(flight: "F")).status == .confirmed)
            try await intake.execute("UPDATE held_seats SET expires_at = now() + interval '1 hour'")
            #expect(try await intake.book(SampleRequest(flight: "F", cart)).reason == .flightFull)
        }
    }

    @Test("expire without a background job, and are deleted a day later")
    func expiry() async throws {
        try await Intake.with { intake in
            try await intake.offer("F", seats: 1)
            try await intake.hold("cart", ["F": 1])
            try await intake.offer("F", seats: 1, #""base_fare": 900"#)
            try await intake.execute("UPDATE held_seats SET expires_at = now() - interval '1 second'")
            #expect(try await intake.flight("F").seatsFree == 1)
            let accepting = SampleRequest(flight: "F", cart + #", "expected_total": \#(900 + usualTax)"#)
            #expect(try await intake.book(accepting).baseFare == 900)
            for (hours, rows) in [(23, 3), (25, 0)] {
                try await intake.execute("UPDATE holds SET expires_at = now() - interval '\(hours) hours'")
                try await intake.handlers.deleteExpiredRows()
                #expect(
                    try await intake.selectInt(
                        "SELECT count(*) FROM (SELECT FROM holds UNION ALL SELECT FROM held_seats UNION ALL SELECT FROM hold_uses) t"
                    ) == rows
                )
            }
        }
    }

    @Test("are not used up by a group that is rejected for its price")
    func rejectedGroup() async throws {
        try await Intake.with { intake in
            try await intake.offer("F", seats: 2)
            try await intake.hold("cart", ["F": 2])
            let cheap = SampleRequest(flight: "F", cart + #", "expected_total": 1"#).named("Eva")
            let lines = try await intake.request(group: "g", SampleRequest(flight: "F", cart), cheap)
                .answer(as: GroupAnswer.self).bookings
            #expect(lines.map(\.reason) == ["group", "price_changed"])
            #expect(lines.map(\.currentTotal) == [nil, usualPrice])
            let flight = try await intake.flight("F")
            #expect([flight.seatsTaken, flight.seatsHeld] == [0, 2])
        }
    }

    @Test("never exceed the seats together with concurrent requests")
    func rush() async throws {
        try await Intake.with { intake in
            try await intake.offer("F", seats: 15)
            try await withThrowingDiscardingTaskGroup { group in
                for number in 1...20 {
                    group.addTask { try await intake.hold("h", ["F": 1], by: "shop-\(number)") }
                    group.addTask { try await intake.handle(SampleRequest(flight: "F").message) }
                }
            }
            let flight = try await intake.flight("F")
            #expect(flight.seatsHeld == 15 - flight.seatsTaken)
        }
    }
}
