import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("Aftersales commands", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct AftersalesTests {
    func schedule(
        _ flight: String, to destination: String = "San Andrés", at time: String = "2100-01-01T00:00:00Z", seats: Int,
        _ system: TestSystem
    ) async throws {
        let body = """
            {"flight_id": "\(flight)", "destination": "\(destination)", "departs_at": "\(time)", "seats": \(seats)}
            """
        #expect(try await system.ask("flight.schedule", body) == .done)
    }

    func request(on flight: String) -> SampleRequest {
        var request = SampleRequest()
        request.more = #", "flight_id": "\#(flight)""#
        return request
    }

    /// Reads `count` events from the stream, or fewer if the stream ends.
    private func read(_ count: Int, from stream: inout OutcomeStream.Iterator) async -> [Announcement] {
        var seen: [Announcement] = []
        while seen.count < count, let announcement = await stream.next() { seen.append(announcement) }
        return seen
    }

    private func changes(_ announcements: [Announcement]) -> [BookingChanged] {
        announcements.compactMap { try? JSON.decode(BookingChanged.self, from: $0.message.body) }
    }

    @Test("bookings are corrected, rescheduled with their flight, and moved or cancelled if it is cancelled")
    func flight() async throws {
        try await TestSystem.with(["booking-intake", "booking-intake", "pricing", "stats", "notifier"]) { system in
            try await schedule("F1", seats: 9, system)
            try await schedule("F2", seats: 2, system)
            try await schedule("F3", to: "Cali", seats: 9, system)
            let first = request(on: "F1")
            let last = request(on: "F1")
            #expect(try await system.book(first).status == .confirmed)
            let family = [request(on: "F1"), request(on: "F1")]
            let members = family.map { String(decoding: $0.body, as: UTF8.self) }.joined(separator: ", ")
            let group = #"{"group_id": "g1", "requests": [\#(members)]}"#
            _ = try await system.client.requestGroup(Array(group.utf8), timeout: .hang)
            let outcome = try await system.book(last)
            var stream = try await system.client.outcomes { _ in }.makeAsyncIterator()

            func change(_ fields: String) async throws -> CommandReply {
                try await system.ask("booking.change", #"{"request_id": "\#(first.id)", \#(fields)}"#)
            }
            let correction = #""passenger_name": "Ana Ruiz", "email": "ruiz@example.com""#
            for _ in 0..<2 { #expect(try await change(correction) == .done) }
            #expect(try await change(#""flight_id": "F3""#).code == .wrongDestination)
            #expect(try await change(#""flight_id": "F9""#).code == .unknownFlight)
            #expect(try await change(#""revision": 1"#).code == .invalidRequest)
            let corrected = try #require(changes(await read(1, from: &stream)).first)
            #expect(corrected.changed == ["passenger_name", "email"] && corrected.change == 1)
            #expect(corrected.before.email == first.email && corrected.booking.email == "ruiz@example.com")

            try await schedule("F1", at: "2100-01-01T06:00:00Z", seats: 9, system)
            let moved = changes(await read(4, from: &stream))
            #expect(moved.allSatisfy { $0.reason == .flightRescheduled && $0.changed == ["departs_at"] })
            #expect(Set(moved.map(\.booking.requestID)) == Set([first.id, last.id] + family.map(\.id)))
            #expect(moved.first?.before.departsAt == Timestamp("2100-01-01T00:00:00Z"))

            // F2 has two seats. After the first passenger has moved, the family of two no longer fits, but the last
            // passenger does.
            let cancelPrefix = #"{"flight_id": "F1", "move_to": "F2""#
            let reply = CommandReply.cancelled(moved: 2, cancelled: 2)
            #expect(try await system.ask("flight.cancel", cancelPrefix + #", "preview": true}"#) == reply)
            #expect(try await system.ask("query.flight", #"{"flight_id": "F1"}"#, as: Flight.self).seatsTaken == 4)
            #expect(try await system.ask("flight.cancel", cancelPrefix + "}") == reply)
            #expect(try await system.ask("flight.cancel", cancelPrefix + "}") == .cancelled(moved: 0, cancelled: 0))
            let events = await read(4, from: &stream)
            #expect(Set(changes(events).map(\.booking.requestID)) == [first.id, last.id])
            #expect(changes(events).allSatisfy { $0.reason == .flightCancelled && $0.booking.flightID == "F2" })
            let cancelled = events.compactMap { try? $0.outcome() }.filter { $0.status == .cancelled }
            #expect(Set(cancelled.map(\.requestID)) == Set(family.map(\.id)))
            #expect(cancelled.allSatisfy { $0.reason == .flightCancelled })
            #expect(try await system.book(request(on: "F1")).reason == .flightCancelled)

            let list = try await system.ask("query.passengers", #"{"flight_id": "F2"}"#, as: PassengerList.self)
            #expect(list.passengers.map(\.requestID) == [first.id, last.id] && list.next == nil)
            #expect(list.passengers.first?.passengerName == "Ana Ruiz")
            let log = try await system.ask("query.changes", #"{"flight_id": "F1"}"#, as: ChangeList.self).changes
            #expect(log.map { $0.after.cancelled ?? false } == [true, false, false])
            #expect(log.last?.before == nil && log.allSatisfy { $0.by == system.login })
            // A duplicate is answered with the current booking, but a retry publishes the original confirmation.
            #expect(try await system.book(last).flightID == "F2")
            var channel = try RawChannel(system.amqpURL)
            var retry = AMQPMessage(body: last.body)
            retry.appID = outcome.publisher
            retry.headers["caramelo-attempts"] = .int(1)
            retry.headers["caramelo-user-id"] = outcome.publisher.map(AMQPValue.text)
            try channel.publish(retry, to: "", key: QueueName.intakeRequests)
            var repeated = await stream.next()
            while let other = repeated, other.message.messageID != outcome.eventID { repeated = await stream.next() }
            #expect(repeated?.message.body == JSON.encode(outcome))
            try await eventually("all is counted") {
                let report = try await system.report()
                return report.bookingsConfirmed == 2 && report.bookingsCancelled == 2
            }
            try await eventually("the change is mailed") {
                system.replicas(of: "notifier").map(\.logged).joined().contains("change announced")
            }
        }
    }

    @Test("publishers act only on their own bookings, and a client cannot claim the name of a broker login")
    func publishers() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            let shop = BookingClient(addresses: try AMQPAddress.list(system.amqpURL), name: "shop-7")
            let request = SampleRequest()
            _ = try await shop.request(request.body, requestID: request.id, timeout: .hang)
            let body = #"{"request_id": "\#(request.id)"}"#
            #expect(try await system.ask("query.booking.shop-8", body).code == .notFound)
            #expect(try await system.ask("booking.cancel.shop-8", body).code == .notFound)
            let change = #"{"request_id": "\#(request.id)", "passenger_name": "Ana"}"#
            #expect(try await system.ask("booking.change.shop-7", change) == .done)
            let found = try await system.ask("query.booking.shop-7", body, as: BookingOutcome.self)
            #expect(found.passengerName == "Ana")
            #expect(try await system.ask("booking.cancel.shop-7", body) == .done)
            // From now on shop-7 has a login.
            _ = try await system.stored(
                "WITH new AS (INSERT INTO logins VALUES ('shop-7') RETURNING 1) SELECT count(*)::int FROM new")
            try await eventually("the name is taken") {
                let other = SampleRequest()
                let reply = try await shop.request(other.body, requestID: other.id, timeout: .hang)
                return try JSON.decode(BookingOutcome.self, from: reply).publisher == "unknown"
            }
            var raw = try RawChannel(system.amqpURL)
            let forged = SampleRequest()
            let plain = SampleRequest()
            for queue in ["shop-7.outcomes", "no-login.outcomes"] { try raw.listen(queue) }
            try raw.publish(forged.body, key: "booking.request", replyTo: "shop-7.outcomes")
            try raw.publish(Array(body.utf8), key: "query.booking", replyTo: "shop-7.outcomes")
            try raw.publish(plain.body, key: "booking.request", replyTo: "no-login.outcomes")
            let replies = try raw.take(1) + raw.take(2, within: 1)
            #expect(replies.map(\.routingKey) == ["no-login.outcomes"])
            await shop.close()
        }
    }

    @Test("comments are counted, and a customer's data is erased")
    func comments() async throws {
        try await TestSystem.with(["booking-intake", "pricing", "stats", "dead-letter"]) { system in
            var request = SampleRequest()
            request.email = "Ana@Example.com"
            #expect(try await system.book(request).status == .confirmed)
            func comment(_ text: String, _ rating: Int) async throws -> CommandReply {
                try await system.ask(
                    "booking.comment", #"{"request_id": "\#(request.id)", "text": "\#(text)", "rating": \#(rating)}"#)
            }
            #expect(try await comment("Todo mal", 6).code == .invalidRequest)
            #expect(try await comment("El vuelo salió muy tarde y perdieron mi maleta.", 1) == .done)
            var expected = CommentFigures()
            expected.negative = 1
            expected.rating = 1
            #expect(try await system.report().comments == expected)
            // A later comment on the same booking replaces the earlier comment.
            #expect(try await comment("La tripulación fue muy amable.", 5) == .done)
            expected.negative = 0
            expected.positive = 1
            expected.rating = 5
            let today = Day(of: .now, secondsFromGMT: -5 * 3600)
            let month = try await system.report(ReportQuery(from: today, to: today, by: .day))
            #expect(month.comments == expected && month.periods?.first?.comments == expected)
            let list = try await system.ask("query.comments", #"{"sentiment": "positive"}"#, as: CommentList.self)
            #expect(list.comments.map(\.topics) == [[.staff]])

            let file = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString + ".csv")
            defer { try? FileManager.default.removeItem(at: file) }
            let rows = """
                Reserva;Comentario;Calificación
                \(request.id);"Perdieron mi maleta;
                nadie respondió.";1
                nobody;Muy bien;5
                """
            try Data(rows.utf8).write(to: file)
            let sent = try await run(
                TestEnvironment.binaries + "/bookings",
                ["comment", "--columns", "Reserva=request_id", "--file", file.path], environment: system.environment)
            #expect(sent.status == 1 && sent.output.contains("Comments kept: 1, refused: 1"))
            #expect(sent.errors.contains("line 4: Nothing was found with that name or id"))
            expected.negative = 1
            expected.positive = 0
            expected.rating = 1
            #expect(try await system.report().comments == expected)

            try await system.client.publish(
                ClientMessage("booking.request", Array(#"{"mail": "ana@example.com"}"#.utf8)), timeout: .hang)
            try await eventually("a letter has the address") { try await system.deadLetters().count == 1 }
            // The gap in the booking numbers makes the erasure take several steps to reach the next booking.
            _ = try await system.stored("SELECT setval(pg_get_serial_sequence('bookings', 'number'), 250000)")
            var later = SampleRequest()
            later.email = request.email
            #expect(try await system.book(later).status == .confirmed)
            let reply = try await system.ask("customer.forget", #"{"email": "ANA@example.com"}"#)
            #expect(reply.bookings == 2 && reply.purged == 1 && reply.letters == [])
            let booking = try await system.ask(
                "query.booking", #"{"request_id": "\#(request.id)"}"#, as: BookingOutcome.self)
            #expect(booking.passengerName == nil && booking.email == nil && booking.totalPrice == request.price)
            let texts = "SELECT (SELECT count(*) FROM comments)::int + (SELECT count(*) FROM customers)::int"
            #expect(try await system.stored(texts) == 0)
            try await eventually("both still count") { try await system.report().bookingsConfirmed == 2 }
        }
    }
}
