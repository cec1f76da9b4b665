import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("An erasure decides once", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct OpenErasureTests {
    private func request(_ id: String, name: String = "Ana Prado", email: String = "old@example.com") -> SampleRequest {
        var request = SampleRequest()
        (request.id, request.name, request.email) = (id, name, email)
        return request
    }

    private func move(_ id: String, in intake: Intake) async throws {
        #expect(try await intake.handle(request(id).moving(to: "new@example.com")).answer() == .done)
    }

    /// Reports as dead-letter does that nothing remains.
    private func complete(_ erasure: CustomerForgotten, in intake: Intake) async throws {
        let report = ErasureCompleted(
            erasure: try #require(erasure.erasure), purged: 3, firstBooking: erasure.firstBooking)
        try await intake.handle(SampleMessage(RoutingKey.erasureCompleted, JSON.encode(report)))
    }

    private func openRows(in intake: Intake) async throws -> Int {
        try await intake.selectInt("SELECT count(*) FROM open_erasures")
    }

    @Test("a new command takes over the open erasures of its address, whose hashes are deleted on completion")
    func takeOver() async throws {
        try await Intake.with { intake in
            try await intake.book(request("first"))
            try await move("first", in: intake)
            try await intake.book(request("other", name: "Luis", email: "luis@example.com"))
            let other = try await intake.forget("luis@example.com")
            #expect(try await intake.forget("new@example.com").emptied == ["first"])
            #expect(try await intake.tables(containing: "@example.com") == 0)

            try await intake.book(request("second", email: "new@example.com"))
            #expect(try await intake.forget("NEW@example.com", preview: true).erasedBefore == ["first"])
            let again = try await intake.forget("NEW@example.com")
            #expect(again.emptied == ["second"] && again.erasedBefore == ["first"])
            #expect(
                Set(again.addresses ?? []) == Set(["old@example.com", "new@example.com"].map(AddressHash.init(of:))))
            try await complete(again, in: intake)
            #expect(try await openRows(in: intake) == 1)
            try await complete(other, in: intake)
            #expect(try await openRows(in: intake) == 0)
            #expect(try await intake.forget("new@example.com").erasedBefore == nil)
        }
    }

    @Test("a copy repeats the decision, and after the completion only the reply")
    func copies() async throws {
        try await Intake.with { intake in
            try await intake.book(request("first"))
            let command = SampleMessage("customer.forget", #"{"email": "old@example.com"}"#)
            func send() async throws -> CustomerForgotten {
                let sent = try await intake.handle(command).messages
                return try #require(try sent.bodies(RoutingKey.customerForgotten, as: CustomerForgotten.self).first)
            }
            let first = try await send()
            try await intake.book(request("later"))
            #expect(try await send() == first && first.decidedAt != nil && first.purged == nil)

            // Release 2.0 stores no time of the decision.
            try await intake.execute("UPDATE erasures SET progress = (progress::jsonb - 'decidedAt')::text")
            try await intake.execute("UPDATE erasures SET at = '2026-01-01T00:00:00Z'")
            #expect(try await send().decidedAt == Timestamp("2026-01-01T00:00:00Z"))
            try await complete(first, in: intake)
            #expect(try await send().purged == 3)
            #expect(try await intake.selectInt("SELECT count(email) FROM bookings") == 1)
        }
    }

    @Test("an open erasure outlasts the deduplication of its command")
    func expiry() async throws {
        try await Intake.with { intake in
            try await intake.book(request("first"))
            for _ in 1...2 {
                _ = try await intake.forget("old@example.com")
                try await intake.handlers.deleteExpiredRows()
                try await intake.execute("UPDATE erasures SET at = at - interval '31 days'")
                try await intake.handlers.deleteExpiredRows()
                #expect(try await openRows(in: intake) == 1)
            }
            #expect(try await intake.forget("old@example.com").erasedBefore == ["first"])
        }
    }

    @Test("ids that do not fit into one message are searched by the next command")
    func parts() async throws {
        try await Intake.with { intake in
            try await intake.execute(
                """
                WITH erased AS (
                    INSERT INTO bookings (request_id, content_hash, accepted_at, status, erased_at)
                    SELECT lpad(n::text, 64, 'x'), 0, now(), 'rejected', now() FROM generate_series(1, 15000) n
                    RETURNING number)
                INSERT INTO open_erasures (command, booking_number, is_preview, address)
                SELECT md5('')::uuid, number, false, '\(AddressHash(of: "old@example.com").text)' FROM erased
                """)
            let first = try await intake.forget("old@example.com")
            #expect(first.firstBooking != nil && JSON.encode(first).count <= CustomerForgotten.maxSize)
            try await complete(first, in: intake)
            let second = try await intake.forget("old@example.com")
            #expect(second.firstBooking == nil)
            #expect(Set((first.erasedBefore ?? []) + (second.erasedBefore ?? [])).count == 15_000)
            try await complete(second, in: intake)
            #expect(try await openRows(in: intake) == 0)
        }
    }

    @Test("erases a cancelled leg under a former address and name, but no other passenger", arguments: [false, true])
    func cancelledLeg(isSelected: Bool) async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            for id in Family.homeward { try await intake.handle(request(id).cancellation) }
            try await intake.handle(request("ana-out").command("booking.change", #""passenger_name": "Ana Paz""#))
            try await move("ana-out", in: intake)
            try await intake.depart("out")
            let erasure = try await intake.forget("new@example.com") { $0.requestIDs = isSelected ? ["ana-out"] : nil }
            #expect(erasure.emptied?.sorted() == ["ana-back", "ana-out"] && erasure.related == nil)
            #expect(try await intake.trip().compactMap(\.passengerName) == ["teo", "teo"])
        }
    }

    @Test("a leg under a former address that has yet to fly is erased by a later command", arguments: [false, true])
    func upcomingLeg(isSelected: Bool) async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            try await move("ana-out", in: intake)
            try await intake.depart("out")
            func forget() async throws -> CustomerForgotten {
                try await intake.forget("new@example.com") { $0.requestIDs = isSelected ? ["ana-out"] : nil }
            }
            for _ in 1...2 { #expect(try await forget().upcoming == ["ana-back"]) }
            try await intake.depart("back")
            let last = try await forget()
            #expect(last.emptied == ["ana-back"] && last.upcoming == [])
            try await complete(last, in: intake)
            #expect(try await openRows(in: intake) == 0)
        }
    }

    @Test("another trip with the name and a former address is reported until it is erased")
    func otherTrip() async throws {
        try await Intake.with { intake in
            var parent = request("parent")
            parent.age = 60
            for request in [request("moved"), request("earlier"), request("luis", name: "Luis"), parent] {
                try await intake.book(request)
            }
            try await move("moved", in: intake)
            for _ in 1...2 { #expect(try await intake.forget("new@example.com").related == ["earlier"]) }
            #expect(try await intake.selectInt("SELECT count(email) FROM bookings") == 3)
            #expect(try await intake.forget("") { $0.requestIDs = ["earlier"] }.emptied == ["earlier"])
            #expect(try await intake.forget("new@example.com").related == nil)
            #expect(try await intake.selectInt("SELECT count(email) FROM bookings") == 2)
        }
    }

    @Test("request_ids alone erases a request without a usable address, and every text that it has misplaced")
    func rejected() async throws {
        try await Intake.with { intake in
            var misplaced = request("misplaced", name: "Berta Luz", email: "berta.example.com")
            misplaced.destination = "Berta Luz"
            misplaced.more = #", "flight_id": "Luz", "Berta Luz": 1, "phone": "+34 600 000 001""#
            let usual = request("usual", name: "Berta Luz", email: "berta@example,com")
            for request in [misplaced, usual] { #expect(try await intake.book(request).status == .rejected) }
            #expect(try await intake.ask("customer.forget", "{}").problems?.map(\.field) == ["email"])
            #expect(try await intake.ask("customer.forget", #"{"request_ids": ["none"]}"#).code == .notFound)

            #expect(try await intake.forget("") { $0.requestIDs = ["misplaced", "usual"] }.bookings == 2)
            for text in ["berta", "luz", "600 000"] {
                #expect(try await intake.tables(containing: text) == 0, "\(text)")
            }
            let duplicate = try await intake.book(misplaced)
            #expect(duplicate.destination == nil && duplicate.problems?.map(\.field).sorted() == ["body", "email"])
            #expect(try await intake.book(usual).destination == usual.destination)
            #expect(try await intake.forget("") { $0.requestIDs = ["usual"] }.erasedBefore == ["usual"])
        }
    }

    @Test("the migration removes the misplaced texts that an erasure by release 2.0 has left")
    func migration() async throws {
        try await Intake.with { intake in
            for name in ["Gone", "Kept"] {
                var misplaced = request("r\(name.prefix(1))")
                (misplaced.destination, misplaced.more) = (name, #", "flight_id": "\#(name)", "\#(name)": 1"#)
                try await intake.book(misplaced)
            }
            try await intake.execute("UPDATE bookings SET erased_at = now() WHERE request_id = 'rG'")
            try await intake.execute("DROP TABLE open_erasures")
            try await intake.execute("ALTER TABLE erasures DROP purged")
            try await intake.repeatMigration(33)
            #expect(try await intake.tables(containing: "gone") == 0)
            let isKept = "destination = 'Kept' AND flight_id = 'Kept' AND problems::text LIKE '%Kept%'"
            #expect(try await intake.selectInt("SELECT count(*) FROM bookings WHERE \(isKept)") == 1)
        }
    }
}
