import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@Suite(
    "Changes of flights and destinations", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)")
)
struct CatalogTests {
    @Test("a flight with passengers needs force to move by more than a day between past and future")
    func force() async throws {
        let now = Timestamp.now
        try await Intake.with { intake in
            func move(to hours: Int64, force: Bool? = nil) async throws -> CommandReply {
                let time = Timestamp(milliseconds: now.milliseconds + hours * 3_600_000)
                var command = FlightSchedule(flightID: "F", destination: "San Andrés", departsAt: time, seats: 1)
                command.force = force
                return try await intake.handle(SampleMessage("flight.schedule", JSON.encode(command))).answer()
            }
            for hours: Int64 in [-100, 100] { #expect(try await move(to: hours) == .done) }
            try await intake.book(SampleRequest(flight: "F"))
            let moves: [(Int64, Bool)] = [
                (-12, false), (12, true), (-12, true), (13, false), (12, true), (-2, true), (-100, true), (2, false),
            ]
            for (hours, isAllowed) in moves {
                #expect(try await move(to: hours).code == (isAllowed ? nil : .flightDeparted), "\(hours)")
            }
            for hours: Int64 in [100, -100] { #expect(try await move(to: hours, force: true) == .done) }
        }
    }

    @Test(
        "the stored revision with other values is refused, and is a dead letter without reply_to",
        arguments: [
            ("destination.set", #""base_fare": 1, "pet_tax": 1, "tax""#),
            ("flight.schedule", #""flight_id": "F", "departs_at": "2100-01-01T00:00:00.123Z", "seats""#),
        ])
    func revisions(key: String, fields: String) async throws {
        try await Intake.with { intake in
            func send(_ value: Int, revision: Int, replyTo: String? = nil) async throws -> Disposition {
                let body = #"{"destination": "Cali", \#(fields): \#(value), "revision": \#(revision)}"#
                var command = SampleMessage(key, body)
                command.message.replyTo = replyTo
                return try await intake.handle(command)
            }
            for (value, revision) in [(1, 5), (1, 5), (2, 4)] {
                #expect(try await send(value, revision: revision).deadLetterReason == nil)
            }
            #expect(try await send(2, revision: 5).deadLetterReason == "invalid_request")
            let answered = try await send(2, revision: 5, replyTo: "answers")
            #expect(try answered.answer().problems?.map(\.field) == ["revision"] && answered.deadLetterReason == nil)
        }
    }
}
