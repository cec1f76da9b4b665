import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("Erasure in the database", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct ErasureTests {
    private func request(_ email: String, flight: String? = nil) -> SampleRequest {
        var request = flight.map(SampleRequest.init(flight:)) ?? SampleRequest()
        request.email = email
        return request
    }

    @Test("a preview has the same reply over several steps, and leaves no trace")
    func preview() async throws {
        try await Intake.with { intake in
            for flight in ["F1", "F2"] { try await intake.schedule(flight, seats: 9) }
            let requests = ["F1", "F2", "F1", "F1", "F1"].map { request("ana@example.com", flight: $0) }
            for request in requests.prefix(3) { try await intake.book(request) }
            try await intake.handle(requests[2].cancellation)
            try await intake.execute("UPDATE flights SET departs_at = now() WHERE flight_id = 'F2'")
            try await intake.execute("SELECT setval(pg_get_serial_sequence('bookings', 'number'), 250000)")
            try await intake.book(requests[3])
            try await intake.handle(requests[4].message)

            let preview = try await intake.forget("ana@example.com", preview: true)
            #expect(preview.bookings == 2 && preview.pending == [requests[4].id])
            #expect(preview.upcoming == [requests[0].id, requests[3].id])
            let changed = ["bookings WHERE email IS NULL", "customers WHERE bookings <> 3"]
            for rows in ["forgotten", "erasures", "open_erasures"] + changed {
                #expect(try await intake.selectInt("SELECT count(*) FROM \(rows)") == 0, "\(rows)")
            }
            var erasure = try await intake.forget("ana@example.com")
            (erasure.isPreview, erasure.erasure, erasure.decidedAt) = (true, preview.erasure, preview.decidedAt)
            #expect(erasure == preview)
            #expect(try await intake.selectInt("SELECT bookings FROM forgotten") == 2)
            #expect(
                try await intake.selectInt("SELECT count(erased_by) FROM bookings WHERE erased_at IS NOT NULL") == 2)
        }
    }

    @Test("passengers who have yet to fly keep their data and their points, unless the command has force")
    func upcoming() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            try await intake.depart("out")
            let first = try await intake.forget("ana@example.com")
            #expect(
                Set(first.emptied ?? []) == Set(Family.outward) && Set(first.upcoming ?? []) == Set(Family.homeward))
            #expect(try await intake.trip().filter { $0.email != nil }.map(\.requestID).sorted() == Family.homeward)
            #expect(try await intake.selectInt("SELECT count(*) FROM customers") == 1)

            let forced = try await intake.forget("ana@example.com") { $0.force = true }
            #expect(forced.bookings == 2 && forced.upcoming == first.upcoming && forced.erasedBefore == Family.outward)
            #expect(try await intake.tables(containing: "ana@") == 0)
        }
    }

    @Test("request_ids erases only these bookings, and refuses a booking with another address")
    func selection() async throws {
        try await Intake.with { intake in
            let requests = ["agency@example.com", "Agency@example.com", "luis@example.com"].map { request($0) }
            for request in requests { try await intake.book(request) }
            func forget(_ ids: String...) async throws -> CustomerForgotten {
                try await intake.forget("agency@example.com") { $0.requestIDs = ids }
            }
            for id in [requests[2].id, "unknown"] {
                let body = #"{"email": "agency@example.com", "request_ids": ["\#(requests[0].id)", "\#(id)"]}"#
                #expect(try await intake.ask("customer.forget", body).code == .notFound)
            }
            #expect(try await intake.selectInt("SELECT count(email) FROM bookings") == 3)

            let first = try await forget(requests[0].id)
            #expect(first.emptied == [requests[0].id] && first.isAddressShared == true)
            #expect(try await intake.booking(requests[1]).passengerName == requests[1].name)
            #expect(try await intake.selectInt("SELECT count(*) FROM customers") == 2)

            let last = try await forget(requests[0].id, requests[1].id)
            #expect(last.bookings == 1 && last.erasedBefore == [requests[0].id] && last.isAddressShared == true)
            #expect(try await intake.tables(containing: "agency@") == 0)
        }
    }

    @Test("copies of a command share its steps and its reply", arguments: [false, true])
    func copies(isPreview: Bool) async throws {
        try await Intake.with { intake in
            try await intake.book(request("ana@example.com"))
            try await intake.execute("SELECT setval(pg_get_serial_sequence('bookings', 'number'), 450000)")
            try await intake.book(request("ana@example.com"))
            let command = SampleMessage("customer.forget", #"{"email": "ana@example.com", "preview": \#(isPreview)}"#)
            try await intake.deliver([command, command, command])
            let sent = try await intake.executeInbox().flatMap(\.disposition.messages)
            let replies = try sent.bodies(RoutingKey.customerForgotten, as: CustomerForgotten.self)
            #expect(replies.map(\.bookings) == [2, 2, 2])
            #expect(try await intake.selectInt("SELECT count(*) FROM forgotten") == (isPreview ? 0 : 1))
            #expect(try await intake.selectInt("SELECT count(*) FROM erasures") == (isPreview ? 0 : 1))
            try await intake.execute("UPDATE erasures SET at = at - interval '31 days'")
            try await intake.handlers.deleteExpiredRows()
            #expect(try await intake.selectInt("SELECT count(*) FROM erasures") == 0)
        }
    }

    @Test("a copy of a finished erasure changes nothing")
    func finished() async throws {
        try await Intake.with { intake in
            let pending = request("ana@example.com")
            let accepted = try await intake.handle(pending.message)
            let command = SampleMessage("customer.forget", #"{"email": "ana@example.com"}"#)
            try await intake.handle(command)
            try await intake.price(accepted)
            try await intake.book(request("ana@example.com"))
            let sent = try await intake.handle(command).messages
            #expect(
                try sent.bodies(RoutingKey.customerForgotten, as: CustomerForgotten.self).first?.pending == [pending.id]
            )
            #expect(try await intake.selectInt("SELECT count(email) FROM bookings") == 2)
            #expect(try await intake.selectInt("SELECT count(*) FROM customers WHERE bookings = 2") == 1)
            #expect(try await intake.forget("ana@example.com").bookings == 2)
        }
    }

    @Test("erasing a former address removes nothing else, and keeps unpublished changes")
    func formerAddress() async throws {
        try await Intake.with { intake in
            let (first, between) = (request("Stranger@example.com"), request("luis@example.com"))
            for request in [first, between, request("eva@example.com")] { try await intake.book(request) }
            let changes = [
                first.moving(to: "eva@example.com"), between.moving(to: "STRANGER@example.com"),
                between.moving(to: "luis@example.net"), first.command("booking.comment", #""text": "Fine.""#),
            ]
            _ = try await intake.handle(changes, isPublished: false)
            #expect(try await intake.forget("stranger@example.com").bookings == 0)
            #expect(try await intake.tables(containing: "stranger") == 0)

            let booking = try await intake.booking(first)
            #expect(booking.email == "eva@example.com" && booking.passengerName == first.name)
            #expect(try await intake.selectInt("SELECT count(*) FROM comments") == 1)
            let events = try await intake.outbox.changes(olderThan: .seconds(-1))
            #expect(
                events.compactMap(\.booking.email).sorted() == [
                    "eva@example.com", "luis@example.net", "luis@example.net",
                ])
            #expect(try await intake.handle(first.message).answer(as: BookingOutcome.self).email == "eva@example.com")
            #expect(try await intake.handle(first.cancellation).answer() == .done)
            #expect(try await intake.selectInt("SELECT points FROM customers WHERE email = 'eva@example.com'") == 534)
        }
    }

    @Test("erasing the current address also erases former addresses, but no customer with other bookings")
    func presentAddress() async throws {
        try await Intake.with { intake in
            let requests = ["typo@example.com", "typo@example.com", "agent@example.com"].map { request($0) }
            for request in requests + [request("agent@example.com")] { try await intake.book(request) }
            for (request, name) in zip(requests, ["ana", "eva", "ana"]) {
                try await intake.handle(request.moving(to: name + "@example.com"), isPublished: false)
            }
            #expect(try await intake.forget("ana@example.com").bookings == 2)
            #expect(try await intake.selectInt("SELECT count(*) FROM customers") == 2)
            #expect(try await intake.forget("eva@example.com").bookings == 1)
            for text in ["typo@", "ana@", "eva@"] { #expect(try await intake.tables(containing: text) == 0, "\(text)") }
            #expect(try await intake.selectInt("SELECT points FROM customers WHERE NOT 3 = ANY(latest)") == 568)
            #expect(try await intake.selectInt("SELECT count(*) FROM commands") == 0)
            #expect(try await intake.outbox.changes(olderThan: .seconds(-1)).count == 3)
        }
    }

    @Test(
        "addresses are compared in lower case, whatever the database's locale",
        arguments: [
            ("ÑANDÚ@example.com", "ñandú@example.com", "nandu@example.com"),
            ("İREM@example.com", "İrem@example.com", "irem@example.com"),
            ("\u{212A}im@example.com", "kim@example.com", "ki\u{301}m@example.com"),
            ("A_%b@example.com", "a_%B@example.com", "ax%b@example.com"),
        ])
    func letterCase(stored: String, requested: String, other: String) async throws {
        try await Intake.with { intake in
            let changed = request("first@example.com")
            for request in [request(stored), request(other), changed] { try await intake.book(request) }
            try await intake.handle(changed.moving(to: stored))
            #expect(try await intake.forget(requested).bookings == 2)
            #expect(try await intake.selectInt("SELECT sum(number)::bigint FROM bookings WHERE email IS NOT NULL") == 2)
        }
    }

    @Test("no hash is left, and duplicates still book nothing")
    func hashes() async throws {
        try await Intake.with { intake in
            var (single, invalid, record) = (SampleRequest(), SampleRequest(), SampleRequest())
            invalid.age = 200
            record.more = """
                , "confirmed_at": "2020-01-01T00:00:00Z", "base_fare": 100, "discount": 0, "tax": 5, "pet_tax": 0
                """
            let members = [SampleRequest(), request("eva@example.com")].map { String(decoding: $0.body, as: UTF8.self) }
            let group = #"{"group_id": "g", "requests": [\#(members.joined(separator: ", "))]}"#
            let messages = [
                single.message, invalid.message, SampleMessage("booking.record", record.body),
                SampleMessage("booking.group", group),
            ]
            for message in messages { try await intake.price(intake.handle(message)) }
            // Release 2.0 stores a hash for each group.
            try await intake.execute("UPDATE groups SET content_hash = 1")

            #expect(try await intake.forget(single.email).bookings == 4)
            #expect(try await intake.selectInt("SELECT count(*) FROM bookings WHERE content_hash <> 0") == 1)
            #expect(try await intake.selectInt("SELECT content_hash FROM groups") == 0)
            for message in messages {
                let disposition = try await intake.handle(message)
                let reply = try JSON.object(try #require(disposition.replies.first).body)
                #expect(disposition.messages.isEmpty && reply["code"] == nil, "\(message.key)")
            }
            single.age += 1
            #expect(try await intake.handle(single.message).answer().code == .requestIDReused)
            let other = SampleMessage("booking.group", group.replacing("eva@", with: "luis@"))
            #expect(try await intake.handle(other).answer().code == .requestIDReused)
            #expect(try await intake.selectInt("SELECT count(*) FROM bookings") == 5)
            #expect(try await intake.tables(containing: "juan@") == 0)
            #expect(try await intake.selectInt("SELECT count(passenger_name) FROM bookings") == 1)
        }
    }

    @Test("the migration removes what an erasure by release 0.3 has left, and nothing else")
    func oldErasure() async throws {
        try await Intake.with { intake in
            var invalid = request("invalid@example.com")
            invalid.age = 200
            try await intake.handle(invalid.message)
            for name in ["gone", "kept"] {
                let booking = request("\(name)@example.com")
                try await intake.book(booking)
                try await intake.handle(booking.command("booking.change", #""email": "\#(name).new@example.com""#))
                try await intake.handle(booking.command("booking.comment", #""text": "\#(name) comment""#))
            }
            try await intake.execute("UPDATE bookings SET passenger_name = NULL, email = NULL WHERE email LIKE 'gone%'")
            try await intake.execute("DELETE FROM customers WHERE email LIKE 'gone%'")
            let kept = try await intake.tables(containing: "kept")
            try await intake.repeatMigration(28)
            #expect(try await intake.tables(containing: "gone") == 0)
            #expect(try await intake.tables(containing: "kept") == kept)
            #expect(try await intake.selectInt("SELECT count(*) FROM bookings WHERE content_hash <> 0") == 2)
        }
    }

    @Test("no hash of a comment or a refused name is left, or stored later")
    func repeatableCommands() async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            try await intake.book(request)
            let commands = [
                request.command("booking.comment", #""text": "Fine.""#),
                request.command("booking.change", #""passenger_name": "Eva", "flight_id": "none""#),
            ]
            _ = try await intake.handle(commands)
            #expect(try await intake.selectInt("SELECT count(DISTINCT command) FROM repeatable_commands") == 2)
            #expect(try await intake.forget(request.email).emptied == [request.id])
            #expect(try await intake.handle(commands).map { try $0.answer() } == [.erased, .erased])
            #expect(try await intake.selectInt("SELECT count(*) FROM repeatable_commands") == 0)
        }
    }

    @Test("the longest lists fit into the message to dead-letter, with the latest bookings")
    func longestLists() {
        let ids = (1000..<2000).map { String(repeating: "x", count: 60) + "\($0)" }
        var progress = ErasureProgress()
        progress.add(emptied: ids)
        progress.pending.add(ids)
        let escaped = String(repeating: "\u{1}", count: 254)
        progress.upcoming.add(ids)
        let person = progress.message(for: CustomerForget(email: escaped), by: ids[0] + " (unverified)")
        #expect(person.isAddressShared == true)
        #expect(progress.bookings == 1_000 && progress.emptied?.last == ids.last)
        #expect(JSON.encode(person).count <= Contract.maximumBodySize)
    }

    @Test("a waiting change that contains the address is reported as pending, and is kept")
    func waitingChange() async throws {
        try await Intake.with { intake in
            let pending = request("typo@example.com")
            let accepted = try await intake.handle(pending.message)
            #expect(try await intake.handle(pending.moving(to: "Ana@example.com")).isStored)
            #expect(try await intake.forget("ana@example.com").pending == [pending.id])
            try await intake.price(accepted)
            #expect(try await intake.inboxReplies() == [.done])
            let again = try await intake.forget("ana@example.com")
            #expect(again.bookings == 1 && again.pending == [])
        }
    }
}
