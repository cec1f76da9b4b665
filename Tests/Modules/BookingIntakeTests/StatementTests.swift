import CarameloContract
import CarameloRuntime
import CarameloSupport
import Foundation
import Testing

@testable import CarameloBookingIntake

/// A mistyped column shows only when its statement runs and returns a row. These tests run the statements that the
/// other suites of this module don't.
@Suite("Statements of booking-intake", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct StatementTests {
    @Test("none is a plain string, into which a value could be interpolated as SQL")
    func noStrings() throws {
        // A call of `query`, or a script literal of one or several lines with an interpolation.
        let unsafe = try Regex(#"(?s)\Wquery\(|script:\s*(?:"{3}(?:(?!"{3}).)*?|"[^"\n]*)\\\("#)
        let quotes = "\"\"\""
        for sample in ["c.query(sql)", #"(script: "SET a = \(b)")"#, "(script: \(quotes)\nBEGIN;\n\\(b)\n\(quotes))"] {
            #expect(sample.contains(unsafe), "\(sample)")
        }
        let folder = projectFile("Services/BookingIntake")
        let files = try FileManager.default.subpathsOfDirectory(atPath: folder.path).filter { $0.hasSuffix(".swift") }
        #expect(!files.isEmpty)
        for file in files {
            let found = try String(contentsOf: folder.appending(path: file), encoding: .utf8).firstMatch(of: unsafe)
            #expect(found == nil, "\(file)")
        }
    }

    @Test("list destinations, flights and the audit log")
    func catalog() async throws {
        try await Intake.with { intake in
            for seats in 1...2 { try await intake.schedule("F1", seats: seats) }
            try await intake.schedule("F2", at: "2100-01-02T12:00:00Z", seats: 3)
            let fare = #"{"destination": "Cali", "base_fare": 100, "tax": 5, "pet_tax": 7}"#
            #expect(try await intake.ask("destination.set", fare) == .done)
            let cali = try await intake.ask("query.destination", #"{"destination": "Cali"}"#, as: Destination.self)
            #expect(cali == Destination(destination: "Cali", baseFare: 100, tax: 5, petTax: 7))
            let names = try await intake.ask("query.destinations", #"{"after": "San"}"#, as: DestinationList.self)
            #expect(names.destinations.map(\.destination) == ["San Andrés", "Santa Marta"])
            let filters = [
                "{}": ["F1", "F2"], #"{"destination": "Cali"}"#: [], #"{"after": "4102444800000 F1"}"#: ["F2"],
                #"{"from": "2100-01-02", "to": "2100-01-02"}"#: ["F2"],
            ]
            for (filter, ids) in filters {
                let list = try await intake.ask("query.flights", filter, as: FlightList.self)
                #expect(list.flights.map(\.flightID) == ids, "\(filter)")
            }
            let log = try await intake.ask("query.changes", #"{"flight_id": "F1"}"#, as: ChangeList.self)
            #expect(log.changes.map(\.before?.seats) == [1, nil] && log.changes.map(\.after.seats) == [2, 1])
        }
    }

    @Test(
        "create an index with the database, and build it again after an interrupted build",
        arguments: ["bookings_of_flights", "bookings_of_addresses"])
    func index(name: String) async throws {
        try await Intake.with { intake in
            let index = "indexrelid = '\(name)'::regclass"
            let valid = "SELECT count(*) FROM pg_index WHERE indisvalid AND \(index)"
            #expect(try await intake.selectInt(valid) == 1)
            try await intake.execute("UPDATE pg_index SET indisvalid = false WHERE \(index)")
            await intake.buildIndexes()
            #expect(try await intake.selectInt(valid) == 1)
        }
    }

    @Test("change a booking once, and reschedule and cancel its flight")
    func flights() async throws {
        try await Intake.with { intake in
            for (flight, seats) in ["F1": 3, "F2": 3, "F3": 1] { try await intake.schedule(flight, seats: seats) }
            let moved = try await intake.book(SampleRequest(flight: "F1")).requestID
            let change = SampleMessage("booking.change", #"{"request_id": "\#(moved)", "flight_id": "F2"}"#)
            #expect(try await intake.handle(change).messages.count == 2)
            #expect(try await intake.handle(change).messages.isEmpty)
            let cancelled = try await intake.book(SampleRequest(flight: "F2")).requestID
            let pending = SampleRequest(flight: "F2")
            try await intake.handle(pending.message)
            let list = try await intake.ask("query.passengers", #"{"flight_id": "F2"}"#, as: PassengerList.self)
            #expect(list.passengers.map(\.requestID) == [moved, cancelled, pending.id])
            let later = try await intake.schedule("F2", at: "2100-01-03T00:00:00Z", seats: 3).messages
            #expect(try later.bodies(RoutingKey.bookingChanged, as: BookingChanged.self).map(\.change) == [2, 1])

            var cancel = SampleMessage("flight.cancel", #"{"flight_id": "F2", "move_to": "F3"}"#)
            for isRedelivered in [false, true] {
                cancel.isRedelivered = isRedelivered
                let disposition = try await intake.handle(cancel)
                #expect(try disposition.messages.bodies(RoutingKey.bookingCancelled).map(\.requestID) == [cancelled])
                #expect(try disposition.messages.bodies(RoutingKey.bookingRejected).map(\.requestID) == [pending.id])
                #expect(disposition.replies.count == (isRedelivered ? 1 : 2))
            }
            for (flight, taken) in ["F1": 0, "F2": 0, "F3": 1] { #expect(try await intake.seatsTaken(flight) == taken) }
        }
    }

    @Test("import a record, find it, and list bookings")
    func records() async throws {
        try await Intake.with { intake in
            var record = SampleRequest()
            record.more = """
                , "confirmed_at": "2020-01-01T00:00:00Z", "base_fare": 100, "discount": 0, "tax": 5, "pet_tax": 0
                """
            let message = SampleMessage("booking.record", record.body)
            #expect(try await intake.handle(message).answer() == .done)
            #expect(try await intake.selectInt("SELECT total_price FROM bookings WHERE first_booking") == 105)
            let booked = try await intake.book().requestID
            let past = try BookingRecord.read(record.body)
            let sale = Ticket.Sale(at: past.confirmedAt, price: past.price, isRecord: true)
            for (sale, id) in [(sale, record.id), (nil, booked)] {
                let query = AlikeQuery([AlikeQuery.Row(Ticket(past.request, sale: sale), ids: [])])
                let body = String(decoding: JSON.encode(query), as: UTF8.self)
                let answer = try await intake.ask("query.alike", body, as: AlikeAnswer.self)
                #expect(answer.results.first?.similar?.map(\.requestID) == [id])
            }
            let customer = #"{"email": "\#(record.email)"}"#
            #expect(try await intake.ask("query.customer", customer, as: CustomerAnswer.self).bookings == 2)
            let today = Day(of: .now)
            let days = #"{"from": "\#(today.advanced(by: -1))", "to": "\#(today.advanced(by: 1))"}"#
            for (filter, ids) in [days: [record.id, booked], #"{"status": "rejected"}"#: []] {
                let list = try await intake.ask("query.bookings", filter, as: BookingList.self)
                #expect(list.bookings.map(\.requestID) == ids, "\(filter)")
            }
        }
    }

    @Test("store a comment once its booking is confirmed, and erase the customer")
    func comments() async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            let body = #"{"request_id": "\#(request.id)", "text": "Terrible, awful.", "rating": 1}"#
            let comment = SampleMessage("booking.comment", body)
            #expect(try await intake.handle(comment).isStored)
            try await intake.book(request)
            #expect(try await intake.inboxReplies() == [.done])
            let list = try await intake.ask("query.comments", #"{"sentiment": "negative"}"#, as: CommentList.self)
            #expect(list.comments.map(\.requestID) == [request.id])
            let opinions = try await intake.ask("query.opinions", "{}", as: OpinionAnswer.self)
            #expect(opinions.comments?.negative == 1 && opinions.comments?.rating == 1)
            try await intake.handle(request.cancellation)
            #expect(try await intake.handle(comment).answer().code == .notConfirmed)

            let forget = SampleMessage("customer.forget", #"{"email": "\#(request.email.uppercased())"}"#)
            for _ in 1...2 {
                let sent = try await intake.handle(forget).messages
                #expect(try sent.bodies(RoutingKey.customerForgotten, as: CustomerForgotten.self).first?.bookings == 1)
            }
            for rows in ["comments", "customers", "bookings WHERE email IS NOT NULL"] {
                #expect(try await intake.selectInt("SELECT count(*) FROM \(rows)") == 0, "\(rows)")
            }
        }
    }
}
