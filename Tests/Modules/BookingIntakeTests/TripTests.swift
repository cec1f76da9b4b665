import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("Trips and passengers", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct TripTests {
    @Test("flight.cancel names the trips that break, and a moved pending booking is confirmed with moved_from")
    func brokenTrips() async throws {
        try await Intake.with { intake in
            for (id, day) in [("out", 10), ("soon", 11), ("back", 12), ("late", 13)] {
                try await intake.offer(id, day: day)
            }
            let outward = SampleRequest(flight: "out")
            let pending = try await intake.request(group: "g", outward, SampleRequest(flight: "back"))
            let broken = [BrokenTrip(groupID: "g", flights: ["back"])]
            for (target, trips) in [("null", broken), (#""late""#, broken), (#""soon""#, nil)] {
                let body = #"{"flight_id": "out", "move_to": \#(target), "preview": true}"#
                #expect(try await intake.ask("flight.cancel", body).brokenTrips == trips)
            }
            #expect(try await intake.ask("flight.cancel", #"{"flight_id": "out", "move_to": "soon"}"#).moved == 1)
            let confirmed: [BookingOutcome] = try await intake.price(pending).flatMap(\.messages).bodies(
                "booking.confirmed")
            #expect(confirmed.map(\.movedFrom?.flightID) == ["out", nil])
        }
    }

    @Test("a phone number is in replies but in no event, can be changed, and is erased with the name")
    func phone() async throws {
        try await Intake.with { intake in
            try await intake.offer("F")
            let request = SampleRequest(flight: "F", #""phone": "+57 1", "language": "en-US""#)
            var events = try await intake.price(intake.handle(request.message)).flatMap(\.messages)
            func change(_ fields: String) async throws -> Disposition {
                try await intake.handle(request.command("booking.change", fields))
            }
            let changed = try await change(#""phone": "+57 2", "language": "", "revision": 2"#)
            #expect(try changed.answer(as: CommandReply.self) == .done)
            #expect(try await change(#""phone": "+57 3", "revision": 1"#).answer() == CommandReply.superseded)
            let booking = try await intake.booking(request)
            #expect(booking.phone == "+57 2" && booking.language == "en")
            let list = try await intake.ask("query.passengers", #"{"flight_id": "F"}"#, as: PassengerList.self)
            #expect(list.passengers.map(\.phone) == ["+57 2"])
            events += try await changed.messages + intake.handle(request.cancellation).messages
            #expect(try events.bodies("booking.changed", as: BookingChanged.self).map(\.changed) == [["phone"]])
            #expect(!events.contains { String(decoding: $0.message.body, as: UTF8.self).contains("+57") })

            try await intake.handle(SampleMessage("customer.forget", #"{"email": "\#(request.email)"}"#))
            for table in ["bookings", "booking_changes"] {
                #expect(try await intake.selectInt("SELECT count(*) FROM \(table) t WHERE t::text LIKE '%+57%'") == 0)
            }
            #expect(try await change(#""phone": "+57 4""#).code == "erased")
        }
    }
}
