import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite(
    "Seats that an earlier command frees", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)")
)
struct FreedSeatTests {
    /// Books one passenger on each of the flights, which have one seat each. The flight `spare` stays empty.
    private func fill(_ flights: [String], in intake: Intake) async throws -> [SampleRequest] {
        for flight in flights + ["spare"] { try await intake.schedule(flight, seats: 1) }
        let requests = flights.map(SampleRequest.init(flight:))
        for request in requests { try await intake.book(request) }
        return requests
    }

    private func move(_ request: SampleRequest, to flight: String) -> SampleMessage {
        request.command("booking.change.tests", #""flight_id": "\#(flight)""#)
    }

    /// Delivers a command that then waits, as after a lock timeout, until the inbox is aged.
    private func delay(_ command: SampleMessage, in intake: Intake) async throws {
        try await intake.deliver([command])
        try await intake.execute("UPDATE inbox SET state = 'retry', not_before = now() + interval '50 minutes'")
    }

    @Test("flight.cancel waits for a delayed command that makes room or moves its passenger", arguments: [true, false])
    func flightCancel(makesRoom: Bool) async throws {
        try await Intake.with { intake in
            let people = try await fill(["A", "B"], in: intake)
            try await delay(
                makesRoom ? people[1].command("booking.cancel.tests") : move(people[0], to: "spare"), in: intake)
            try await intake.handle(SampleMessage("flight.cancel", #"{"flight_id": "A", "move_to": "B"}"#))
            try await intake.ageInbox()
            #expect(try await intake.inboxReplies() == [.done, .cancelled(moved: makesRoom ? 1 : 0, cancelled: 0)])
        }
    }

    @Test("a chain of moves waits for a delayed cancellation, and a move to a free seat does not")
    func chain() async throws {
        try await Intake.with { intake in
            let people = try await fill(["A", "B", "C", "D"], in: intake)
            try await intake.schedule("A", seats: 2)
            try await delay(people[0].command("booking.cancel.tests"), in: intake)
            let moves = [move(people[3], to: "A"), move(people[1], to: "A"), move(people[2], to: "B")]
            #expect(try await intake.handle(moves).map(\.isStored) == [false, true, true])
            try await intake.ageInbox()
            #expect(try await intake.inboxReplies() == [.done, .done, .done])
        }
    }

    @Test("a command that waits for a pending passenger delays no refusal")
    func pendingPassenger() async throws {
        try await Intake.with { intake in
            let people = try await fill(["A"], in: intake)
            let pending = SampleRequest(flight: "spare")
            try await intake.handle(pending.message)
            #expect(try await intake.handle(pending.renaming("Ana")).isStored)
            #expect(try await intake.handle(move(people[0], to: "spare")).code == "flight_full")
        }
    }

    @Test("an erasure waits for a delayed change that gives the address to a booking, and for no other")
    func erasure() async throws {
        try await Intake.with { intake in
            let ana = try await fill(["A"], in: intake)[0]
            try await delay(ana.command("booking.change", #""email": "new@example.com""#), in: intake)
            let erasures = ["other", "new"].map {
                SampleMessage("customer.forget", #"{"email": "\#($0)@example.com", "force": true}"#)
            }
            #expect(try await intake.handle(erasures).map(\.isStored) == [false, true])
            try await intake.ageInbox()
            try await intake.executeInbox()
            #expect(try await intake.booking(ana).email == nil)
        }
    }
}
