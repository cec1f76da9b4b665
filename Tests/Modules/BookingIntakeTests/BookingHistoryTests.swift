import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("The history of a booking", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct BookingHistoryTests {
    private typealias Details = HistoryStep.Details

    @Test("has each step with its author, and shows a publisher its own bookings and its own name only")
    func steps() async throws {
        try await Intake.with { intake in
            try await intake.schedule("F1", seats: 3)
            let request = SampleRequest(flight: "F1")
            try await intake.price(intake.handle(request.message.sent(by: "shop-7")))
            try await intake.handle(request.renaming("Eva").sent(by: "shop-7"))
            try await intake.schedule("F1", at: "2100-01-02T00:00:00Z", seats: 3)
            try await intake.handle(request.command("booking.comment", #""text": "Fine.""#))
            try await intake.handle(SampleMessage("flight.cancel", #"{"flight_id": "F1"}"#).sent(by: "night-shift"))
            let steps = try await intake.history(request).steps
            #expect(steps.map(\.step) == [.requested, .confirmed, .changed, .changed, .commented, .cancelled])
            #expect(steps.map(\.by) == ["shop-7", nil, "shop-7", "tests (unverified)", nil, "night-shift"])
            #expect(steps.map(\.reason) == [nil, nil, "requested", "flight_rescheduled", nil, "flight_cancelled"])
            #expect(steps[0].after == Details(request.name, request.email, "F1"))
            #expect(steps[2].before == Details(request.name, nil, nil) && steps[2].after == Details("Eva", nil, nil))
            let departures = [steps[1].after, steps[3].before, steps[3].after].map { $0?.departsAt }
            #expect(departures == [1, 1, 2].map { Timestamp("2100-01-0\($0)T00:00:00Z") })
            let own = try await intake.history(request, key: "query.history.shop-7").steps
            #expect(own.map(\.by) == ["shop-7", nil, "shop-7", nil, nil, nil])
            #expect(try await intake.handle(request.command("query.history.shop-8")).answer().code == .notFound)
        }
    }

    @Test("says what a pending booking waits for, and keeps its moves without numbering them as events")
    func pending() async throws {
        try await Intake.with { intake in
            for flight in ["F1", "F2", "F3"] { try await intake.schedule(flight, seats: 3) }
            let request = SampleRequest(flight: "F1")
            let accepted = try await intake.handle(request.message)
            for (flight, other) in [("F1", "F2"), ("F2", "F3")] {
                let body = #"{"flight_id": "\#(flight)", "move_to": "\#(other)"}"#
                try await intake.handle(SampleMessage("flight.cancel", body))
            }
            try await intake.handle(request.command("booking.change.tests", #""passenger_name": "Eva""#))
            let waiting = try await intake.history(request)
            #expect(waiting.waitsFor == "price" && waiting.waitingCommands == ["booking.change"])
            let health = try await intake.health()
            #expect(health.pending == .init(count: 1, since: waiting.steps[0].at, oldest: request.id))
            #expect(health.commands?.count == 1 && health.dependencies == [.init("PostgreSQL", problem: nil)])

            try await intake.price(accepted)
            let events = try await intake.executeInbox().flatMap(\.disposition.messages)
            #expect(try events.bodies("booking.changed", as: BookingChanged.self).map(\.change) == [1])
            let history = try await intake.history(request)
            #expect(history.steps.map(\.step) == [.requested, .changed, .changed, .confirmed, .changed])
            #expect(history.steps.map(\.after?.flightID) == ["F1", "F2", "F3", "F3", nil])
            #expect(history.waitsFor == nil && history.waitingCommands == nil)
            #expect(try await intake.health().pending == .init(count: 0, since: nil))
        }
    }

    @Test("names who cancelled a booking while it was pending")
    func remembered() async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            let accepted = try await intake.handle(request.message)
            try await intake.handle(request.cancellation.sent(by: "clerk"))
            #expect(try await intake.history(request).waitingCommands == ["booking.cancel"])
            try await intake.price(accepted)
            #expect(try await intake.history(request).steps.map(\.by) == ["tests", nil, "clerk"])
        }
    }

    @Test("has what is known of a change that 0.3 has stored, and no personal data after an erasure by 0.3")
    func earlier() async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            try await intake.book(request)
            try await intake.handle(request.renaming("Eva"))
            try await intake.execute("UPDATE booking_changes SET by = NULL, reason = NULL, details = NULL")
            let change = try await intake.history(request).steps.last
            #expect(change?.before == Details(request.name, nil, nil) && change?.after == Details("Eva", nil, nil))
            try await intake.handle(request.renaming("Luz"))
            try await intake.execute("UPDATE bookings SET passenger_name = NULL, email = NULL, confirmed_as = NULL")
            try await intake.repeatMigration(28)
            let steps = try await intake.history(request).steps
            #expect(steps.count == 4 && steps.allSatisfy { $0.before == nil && $0.after == nil })
            try await intake.execute("UPDATE bookings SET erased_at = now(), erased_by = 'clerk'")
            let erasure = try await intake.history(request).steps.last
            #expect(erasure?.step == .erased && erasure?.by == "clerk")
        }
    }

    @Test("does not show the current address in place of an erased original address")
    func formerAddress() async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            try await intake.book(request)
            try await intake.handle(request.command("booking.change", #""email": "new@example.com""#))
            try await intake.handle(SampleMessage("customer.forget", #"{"email": "\#(request.email)"}"#))
            let steps = try await intake.history(request).steps
            #expect(steps.map(\.after?.email) == [nil, nil, "new@example.com"] && steps[2].before == nil)
        }
    }

    @Test("comes in pages")
    func pages() async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            try await intake.book(request)
            try await intake.execute(
                """
                INSERT INTO booking_changes (booking_number, change, by, reason, details)
                SELECT 1, n, n, 'requested', jsonb_build_object('after', jsonb_build_object('email', repeat('x', 250)))
                FROM generate_series(1, 700) n
                """)
            var authors: [String?] = []
            var query = HistoryQuery(requestID: request.id)
            repeat {
                let disposition = try await intake.handle(SampleMessage("query.history", JSON.encode(query)))
                let page = try disposition.answer(as: BookingHistory.self)
                authors += page.steps.map(\.by)
                query.after = page.next
            } while query.after != nil
            #expect(Array(authors.dropFirst(2)) == (1...700).map { "\($0)" })
        }
    }
}

extension Intake {
    func history(_ request: SampleRequest, key: String = "query.history") async throws -> BookingHistory {
        try await handle(request.command(key)).answer(as: BookingHistory.self)
    }
}

extension SampleMessage {
    fileprivate func sent(by login: String) -> SampleMessage {
        var sample = self
        sample.message.userID = login
        return sample
    }
}
