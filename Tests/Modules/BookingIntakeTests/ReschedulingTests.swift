import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("Schedule changes", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct ReschedulingTests {
    @Test("move the end of the sale only if it lies within the last day before the departure")
    func saleEnd() async throws {
        try await Intake.with { intake in
            for (end, day, moved) in [
                ("12T09", 14, "14T09"), ("12T10", 10, "10T10"), ("11T10", 13, "12T10"), ("11T09", 14, "11T09"),
            ] {
                try await intake.offer("F", day: 12, #""sale_ends_at": "2100-01-\#(end):00:00Z""#)
                try await intake.offer("F", day: day)
                #expect(try await intake.flight("F").saleEndsAt == Timestamp("2100-01-\(moved):00:00Z"))
            }
        }
    }

    @Test("flight.reschedule changes only the times of a registered flight, in order with flight.schedule")
    func reschedule() async throws {
        try await Intake.with { intake in
            func delay(_ fields: String = #""force": false"#) -> SampleMessage {
                let body = #"{"flight_id": "F", "departs_at": "2100-01-10T12:00:00Z", \#(fields)}"#
                return SampleMessage(RoutingKey.flightReschedule, body)
            }
            #expect(try await intake.handle(delay()).code == "unknown_flight")
            try await intake.offer("F", #""base_fare": 700, "revision": 2"#)
            try await intake.book(SampleRequest(flight: "F"))
            for field in [#""base_fare": 0"#, #""seats": 1"#, #""origin": "Cali""#, #""remove": ["base_fare"]"#] {
                #expect(try await intake.handle(delay(field)).code == "invalid_request")
            }
            #expect(try await intake.handle(delay(#""revision": 1"#)).answer().superseded == true)

            let events = try await intake.handle(delay()).messages.bodies(
                RoutingKey.bookingChanged, as: BookingChanged.self)
            #expect(events.map(\.departsAt) == [Timestamp("2100-01-10T12:00:00Z")])
            #expect(try await intake.flight("F").baseFare == 700)

            let later = SampleMessage(
                RoutingKey.flightSchedule, #"{"flight_id": "F", "departs_at": "2100-01-10T15:00:00Z"}"#)
            _ = try await intake.handle([later, delay()])
            #expect(try await intake.flight("F").departsAt == Timestamp("2100-01-10T12:00:00Z"))
        }
    }

    @Test("can correct the spelling of an origin with passengers, but not replace or remove the origin")
    func origin() async throws {
        try await Intake.with { intake in
            try await intake.offer("F", #""origin": "LODZ""#)
            try await intake.book(SampleRequest(flight: "F"))
            for (field, code) in [
                (#""origin": "Łódź""#, "ok"), (#""origin": null"#, "invalid_request"),
                (#""remove": ["origin"]"#, "seats_taken"), (#""origin": "Lodi""#, "seats_taken"),
            ] {
                #expect(try await intake.offer("F", field).code == code)
            }
            #expect(try await intake.flight("F").origin == "Łódź")
        }
    }

    @Test("publish an added, changed or removed arrival, which is not mailed")
    func arrival() async throws {
        try await Intake.with { intake in
            try await intake.offer("F")
            let request = SampleRequest(flight: "F")
            try await intake.book(request)
            let (early, late) = (Timestamp("2100-01-10T12:00:00Z"), Timestamp("2100-01-10T16:00:00Z"))
            var events: [BookingChanged] = []
            for fields in [
                #""arrives_at": "2100-01-10T12:00:00Z""#, #""arrives_at": "2100-01-10T16:00:00Z""#,
                #""arrives_at": "2100-01-10T16:00:00Z""#, #""remove": ["arrives_at"]"#,
            ] {
                let messages = try await intake.offer("F", fields).messages
                #expect(!messages.contains { $0.routingKey == QueueName.notifierResends })
                events += try messages.bodies("booking.changed", as: BookingChanged.self)
            }
            #expect(events.map(\.booking.arrivesAt) == [early, late, nil])
            #expect(events.map(\.before.arrivesAt) == [nil, early, late])
            #expect(events.allSatisfy { $0.changed == ["arrives_at"] && $0.reason == .flightRescheduled })
            #expect(!events.contains { $0.isMailed })
            #expect(try await intake.booking(request).change == 3)

            let broker = RecordingBroker()
            _ = try await Republication(outbox: intake.outbox, since: Timestamp(milliseconds: 0)).run(broker)
            #expect(try broker.messages.bodies("booking.changed", as: BookingChanged.self) == events)
        }
    }

    @Test("list a trip for as long as its flights are out of order")
    func brokenTrips() async throws {
        try await Intake.with { intake in
            for (id, day) in [("out", 10), ("back", 12)] { try await intake.offer(id, day: day) }
            try await intake.price(
                intake.request(group: "g", SampleRequest(flight: "out"), SampleRequest(flight: "back")))
            let broken = [BrokenTrip(groupID: "g", flights: ["back"])]
            for (day, trips) in [(11, nil), (13, broken), (14, broken), (10, nil)] {
                #expect(try await intake.offer("out", day: day).answer(as: CommandReply.self).brokenTrips == trips)
            }
            let late: CommandReply = try await intake.offer("out", #""arrives_at": "2100-01-12T11:00:00Z""#).answer()
            #expect(late.brokenTrips == broken)
        }
    }
}
