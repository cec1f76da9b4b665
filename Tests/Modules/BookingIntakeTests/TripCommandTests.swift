import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("trip.change and trip.cancel", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct TripCommandTests {
    @Test("a leg moves as a whole or not at all, with one event for each booking")
    func move() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            try await intake.offer("small", day: 11, seats: 1)
            let move = SampleMessage(TripChange(requestIDs: Family.outward, flightID: "small"))
            #expect(try await intake.handle(move).code == "flight_full")
            #expect(try await [intake.seatsTaken("out"), intake.seatsTaken("small")] == [2, 0])

            try await intake.offer("small", day: 11, seats: 2)
            let moved = try await intake.handle(move)
            #expect(try moved.answer() == CommandReply.done)
            let events = try moved.messages.bodies("booking.changed", as: BookingChanged.self)
            #expect(events.map(\.booking.requestID) == Family.outward)
            #expect(try await [intake.seatsTaken("out"), intake.seatsTaken("small")] == [0, 2])
        }
    }

    @Test("a duplicate does not undo a later change, but its message_id can be used for other bookings")
    func duplicates() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            let first = SampleMessage(TripChange(requestIDs: Family.outward, email: "first@example.com"))
            try await intake.handle(first)
            try await intake.handle(SampleMessage(TripChange(requestIDs: Family.all, email: "last@example.com")))
            #expect(try await intake.handle(first).answer() == CommandReply.repeated)
            #expect(try await Set(intake.trip().map(\.email)) == ["last@example.com"])

            var other = SampleMessage(TripChange(requestIDs: Family.all, email: "first@example.com"))
            other.message.messageID = first.message.messageID
            #expect(try await intake.handle(other).answer() == CommandReply.done)
            #expect(try await Set(intake.trip().map(\.email)) == ["first@example.com"])
        }
    }

    @Test("bookings of two trips, of two passengers for one name, or of another publisher are refused")
    func refusals() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            let stranger = try await intake.book().requestID
            let table = [
                (SampleMessage(cancelling: ["ana-out", stranger]), "invalid_request"),
                (SampleMessage(cancelling: ["ana-out", "ana-out"]), "invalid_request"),
                (SampleMessage(cancelling: Family.all, key: "trip.cancel.other"), "not_found"),
                (SampleMessage(TripChange(requestIDs: ["ana-out", stranger], email: "a@b.co")), "invalid_request"),
                (SampleMessage(TripChange(requestIDs: Family.outward, passengerName: "Eva")), "invalid_request"),
                (SampleMessage(TripChange(requestIDs: ["ana-out", "ana-back"], passengerName: "Eva")), "ok"),
                (SampleMessage(cancelling: ["teo-back"]), "ok"),
                (SampleMessage(TripChange(requestIDs: Family.all, email: "a@b.co")), "not_confirmed"),
            ]
            for (message, code) in table { #expect(try await intake.handle(message).code == code) }
            let trip = try await intake.trip()
            #expect(Set(trip.map(\.email)) == ["ana@example.com"])
            #expect(trip.filter { $0.passengerName == "Eva" }.count == 2)
            #expect(trip.filter { $0.status == .cancelled }.map(\.requestID) == ["teo-back"])
        }
    }

    @Test("nobody cancels a flown leg, and only the airline rebooks a missed flight")
    func departed() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            try await intake.offer("next", day: 11)
            try await intake.depart("out")
            #expect(try await intake.handle(SampleMessage(cancelling: Family.all)).code == "flight_departed")
            #expect(try await intake.seatsTaken("back") == 2)
            let rebooking = TripChange(requestIDs: Family.outward, flightID: "next")
            #expect(try await intake.handle(SampleMessage(rebooking)).code == "flight_departed")
            #expect(try await intake.handle(SampleMessage(rebooking, key: "trip.change")).code == "ok")
            #expect(try await intake.seatsTaken("next") == 2)
        }
    }

    @Test("the reply names a trip in which one passenger returns before leaving")
    func outOfOrder() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            for (id, day) in [("late", 25), ("later", 28)] { try await intake.offer(id, day: day) }
            func move(_ id: String, to flight: String) async throws -> [BrokenTrip]? {
                let change = SampleMessage(TripChange(requestIDs: [id], flightID: flight))
                return try await intake.handle(change).answer(as: CommandReply.self).brokenTrips
            }
            #expect(try await move("teo-out", to: "late") == [BrokenTrip(groupID: "g", flights: ["out", "back"])])
            // Ana returns before Teo leaves, but the flights of each are in order.
            #expect(try await move("teo-back", to: "later") == nil)
        }
    }

    @Test("a trip command waits for a pending member, and later commands for any member wait behind it")
    func order() async throws {
        try await Intake.with { intake in
            try await intake.offer("out", day: 10)
            try await intake.offer("back", day: 20)
            let pending = try await intake.handle(Family.group)
            try await intake.deliver([
                SampleMessage(TripChange(requestIDs: Family.all, email: "new@example.com")),
                SampleMessage("booking.cancel.tests", #"{"request_id": "teo-back"}"#),
            ])
            #expect(try await intake.inboxReplies() == [])
            try await intake.price(pending)
            #expect(try await intake.inboxReplies() == [.done, .done])
            #expect(try await Set(intake.trip().map(\.email)) == ["new@example.com"])
        }
    }

    @Test("a publisher's waiting command does not delay another publisher's booking by naming it")
    func foreignBooking() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            try await intake.deliver([SampleMessage(cancelling: ["unknown"], key: "trip.cancel.other")])
            #expect(try await intake.inboxReplies() == [])
            try await intake.deliver([
                SampleMessage(cancelling: ["unknown", "ana-out"], key: "trip.cancel.other"),
                SampleMessage(cancelling: ["ana-out"], key: "trip.cancel.tests"),
            ])
            #expect(try await intake.inboxReplies().map(\.code) == [.notFound, nil])
        }
    }

    @Test("the passengers of a cancelled flight fill several flights, and a group stays together")
    func severalFlights() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            try await intake.offer("out", day: 10, seats: 4)
            let singles = [SampleRequest(flight: "out"), SampleRequest(flight: "out")]
            for single in singles { try await intake.book(single) }
            try await intake.offer("one", day: 11, seats: 1)
            try await intake.offer("two", day: 25, seats: 2)
            #expect(
                try await intake.ask("flight.cancel", #"{"flight_id": "out", "move_to": ["one", "no"]}"#).code
                    == .unknownFlight)
            let reply = try await intake.ask("flight.cancel", #"{"flight_id": "out", "move_to": ["one", "two"]}"#)
            #expect(reply.moved == 3 && reply.cancelled == 1)
            #expect(reply.brokenTrips == [BrokenTrip(groupID: "g", flights: ["back"])])
            #expect(try await intake.familyFlights()["teo-out"] == "two")
            #expect(try await intake.booking(singles[0]).flightID == "one")
        }
    }
}
