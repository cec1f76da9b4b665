import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@Suite(
    "A refused change or a comment that is published again",
    .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct RepeatedCommandTests {
    private let request = SampleRequest()

    private func move(to flight: String, _ more: String = "") -> SampleMessage {
        request.command("booking.change", #""flight_id": "\#(flight)"\#(more)"#)
    }

    /// Sends changes that are refused for unknown flights, and then schedules these flights, B and C.
    private func refuse(_ changes: [SampleMessage], in intake: Intake) async throws {
        try await intake.book(request)
        for disposition in try await intake.handle(changes) { #expect(try disposition.answer().code == .unknownFlight) }
        for flight in ["B", "C"] { try await intake.schedule(flight, seats: 1) }
    }

    @Test("keeps the position of its first copy", arguments: [false, true])
    func order(isReversed: Bool) async throws {
        try await Intake.with { intake in
            let changes = [move(to: "B"), move(to: "C")]
            try await refuse(changes, in: intake)
            let replies = try await intake.handle(isReversed ? changes.reversed() : changes).map { try $0.answer() }
            #expect(replies == [.done, isReversed ? .superseded : .done])
            #expect(try await intake.booking(request).flightID == "C")
            #expect(try await intake.handle(move(to: "B")).answer() == .done)
        }
    }

    @Test("still sets the fields that no later change has set")
    func fields() async throws {
        try await Intake.with { intake in
            let first = move(to: "B", #", "passenger_name": "Eva""#)
            try await refuse([first], in: intake)
            try await intake.handle(request.renaming(request.name))
            #expect(try await intake.handle(first).answer() == .skipping("passenger_name"))
            let booking = try await intake.booking(request)
            #expect(booking.flightID == "B" && booking.passengerName == request.name)
        }
    }

    @Test("is ordered by revisions if both changes have one", arguments: [1, 3])
    func revisions(other: Int) async throws {
        try await Intake.with { intake in
            let first = move(to: "B", #", "revision": 2"#)
            try await refuse([first], in: intake)
            _ = try await intake.handle([move(to: "C", #", "revision": \#(other)"#), first])
            #expect(try await intake.booking(request).flightID == (other < 2 ? "B" : "C"))
        }
    }

    @Test("is recognised if its booking was not found at first")
    func notFound() async throws {
        try await Intake.with { intake in
            let first = request.renaming("Eva")
            try await intake.deliver([first])
            try await intake.ageInbox()
            #expect(try await intake.inboxReplies().map(\.code) == [.notFound])
            try await intake.book(request)
            let replies = try await intake.handle([request.renaming("Luz"), first]).map { try $0.answer() }
            #expect(replies == [.done, .superseded])
        }
    }

    @Test("replaces a later comment only if it has no message id", arguments: ["7", "", nil])
    func comments(id: String?) async throws {
        try await Intake.with { intake in
            try await intake.book(request)
            var first = request.command("booking.comment", #""text": "Bad.", "rating": 1"#)
            first.message.messageID = id
            for _ in 1...2 { #expect(try await intake.handle(first).answer() == .done) }
            try await intake.handle(request.command("booking.comment", #""text": "Fine.", "rating": 5"#))
            #expect(try await intake.handle(first).answer() == (id == "7" ? .superseded : .done))
            #expect(try await intake.selectInt("SELECT rating FROM comments") == (id == "7" ? 5 : 1))
        }
    }
}
