import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite(
    "Changes and the states of a booking", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)")
)
struct BookingChangeTests {
    @Test("revisions apply per field, but a revision stored by 0.3 applies to all fields")
    func revisions() async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            try await intake.book(request)
            func change(_ fields: String, _ revision: Int) async throws -> CommandReply {
                try await intake.handle(request.command("booking.change", #"\#(fields), "revision": \#(revision)"#))
                    .answer()
            }
            #expect(try await change(#""email": "new@example.com""#, 3) == .done)
            #expect(try await change(#""passenger_name": "Ana""#, 1) == .done)
            #expect(try await change(#""passenger_name": "Ana""#, 1) == .superseded)
            #expect(try await change(#""passenger_name": "Eva""#, 0) == .superseded)
            #expect(try await change(#""passenger_name": "Eva""#, 1).problems?.map(\.field) == ["revision"])
            #expect(
                try await change(#""passenger_name": "Luz", "email": "old@example.com""#, 2)
                    == .skipping("email"))
            let booking = try await intake.booking(request)
            #expect(booking.passengerName == "Luz" && booking.email == "new@example.com")
            try await intake.execute("UPDATE bookings SET revision = 9")
            try await intake.repeatMigration(28)
            #expect(try await change(#""passenger_name": "Eva""#, 8) == .superseded)
        }
    }

    @Test("a change may repeat the values that affect the price, but not alter them")
    func wholeOrder() async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            let booked = try await intake.book(request)
            func change(_ fields: String) async throws -> CommandReply {
                try await intake.handle(request.command("booking.change", fields)).answer()
            }
            let other = try await change(#""passenger_name": "Eva", "hasPet": true, "passenger_age": 3"#)
            #expect(other.problems?.map(\.field) == ["passenger_age", "has_pet"])
            #expect(try await intake.booking(request).passengerName == booked.passengerName)
            #expect(try await change(#""has_pet": false"#) == .done)
            #expect(try await change(#""passenger_name": "Eva", "destination": "San Andrés""#) == .done)
            #expect(try await intake.booking(request).passengerName == "Eva")
        }
    }

    @Test("a duplicate change is recognised in any envelope")
    func repeats() async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            try await intake.book(request)
            let first = request.command("booking.change", #""passenger_name": "Ana", "has_pet": false"#)
            #expect(try await intake.handle(first).answer() == .done)
            try await intake.handle(request.renaming("Eva"))
            var again = first
            let contents = String(decoding: first.message.body, as: UTF8.self)
            again.message.body = Array(#"{"pattern": "booking.change", "id": "7", "data": \#(contents)}"#.utf8)
            #expect(try await intake.handle(again).answer() == .repeated)
            #expect(try await intake.booking(request).passengerName == "Eva")
        }
    }

    @Test("a CloudEvent's id identifies a duplicate, and the nil UUID does not")
    func substituteIDs() async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            try await intake.book(request)
            func rename(_ name: String, event: String? = nil) async throws -> CommandReply {
                var change = request.renaming(name)
                change.message.messageID = "00000000-0000-0000-0000-000000000000"
                if let event {
                    let data = String(decoding: change.message.body, as: UTF8.self)
                    let attributes = #""specversion": "1.0", "type": "t", "source": "s", "id": "\#(event)""#
                    change.message.body = Array(#"{\#(attributes), "data": \#(data)}"#.utf8)
                }
                return try await intake.handle(change).answer()
            }
            for name in ["Ana", "Eva", "Ana"] { #expect(try await rename(name) == .done) }
            #expect(try await rename("Ida", event: "1") == .done)
            #expect(try await rename("Uma", event: "2") == .done)
            #expect(try await rename("Ida", event: "1") == .repeated)
            #expect(try await intake.booking(request).passengerName == "Uma")
        }
    }

    @Test("after the departure nobody changes the flight, and only operators cancel or rename")
    func flown() async throws {
        try await Intake.with { intake in
            for flight in ["GONE", "NEXT"] { try await intake.schedule(flight, seats: 3) }
            let request = SampleRequest(flight: "GONE")
            try await intake.book(request)
            try await intake.execute("UPDATE flights SET departs_at = now() WHERE flight_id = 'GONE'")
            let expected: [(SampleMessage, CommandReply.Code?)] = [
                (request.command("booking.change", #""flight_id": "NEXT""#), .flightDeparted),
                (request.command("booking.change.tests", #""flight_id": "NEXT""#), .flightDeparted),
                (request.command("booking.change.tests", #""passenger_name": "Eva""#), .flightDeparted),
                (request.command("booking.cancel.tests"), .flightDeparted),
                (request.command("booking.cancel.other"), .notFound),
                (SampleMessage("flight.cancel", #"{"flight_id": "GONE"}"#), .flightDeparted),
                (request.command("booking.change.tests", #""email": "a@example.com", "flight_id": "GONE""#), nil),
                (request.command("booking.comment.tests", #""text": "Fine.""#), nil),
                (request.renaming("Eva"), nil),
                (SampleMessage("flight.cancel", #"{"flight_id": "GONE", "force": true}"#), nil),
                (request.command("booking.comment.tests", #""text": "It was cancelled.""#), nil),
                (request.renaming("Luz"), .notConfirmed),
            ]
            for (message, code) in expected {
                let body = String(decoding: message.message.body, as: UTF8.self)
                #expect(try await intake.handle(message).answer().code == code, "\(message.key) \(body)")
            }
        }
    }

    @Test("an erased booking refuses a name, address or comment, but can be moved and cancelled")
    func erased() async throws {
        try await Intake.with(sale: .withOptionalFlights) { intake in
            try await intake.schedule("F1", seats: 3)
            let request = SampleRequest()
            try await intake.book(request)
            try await intake.handle(SampleMessage("customer.forget", #"{"email": "\#(request.email)"}"#))
            let batch = [
                request.renaming("Eva"), request.command("booking.change", #""email": "a@example.com""#),
                request.command("booking.comment", #""text": "Fine.""#),
                request.command("booking.change", #""flight_id": "F1""#), request.command("booking.cancel.tests"),
            ]
            let replies = try await intake.handle(batch).map { try $0.answer() }
            #expect(replies == [.erased, .erased, .erased, .done, .done])
            #expect(
                try await intake.selectInt("SELECT count(coalesce(email, passenger_name, customer)) FROM bookings") == 0
            )
        }
    }
}
