import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite(
    "Commands of a later release in the inbox",
    .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct UnknownCommandTests {
    private func append(_ message: SampleMessage, to intake: Intake) async throws {
        let subscription = try #require(intake.handlers.subscriptions.first { $0.queue == QueueName.intakeAftersales })
        #expect(try await subscription.handle([message.delivery(from: subscription.queue)])[0].isStored)
    }

    @Test("hold up the later commands about their booking, and become dead letters after the time limit")
    func waits() async throws {
        try await Intake.with { intake in
            let (request, other) = (SampleRequest(), SampleRequest())
            for request in [request, other] { try await intake.book(request) }
            try await append(request.command("booking.upgrade.tests"), to: intake)
            #expect(try await intake.handle(request.renaming("Later")).isStored)
            #expect(try await intake.handle(other.renaming("Other")).answer() == CommandReply.done)
            try await intake.ageInbox()
            let reasons = try await intake.executeInbox().map(\.disposition.deadLetterReason)
            #expect(reasons == ["unknown_command", nil])
            #expect(try await intake.booking(request).passengerName == "Later")
        }
    }

    @Test("are answered with the result that a newer replica has stored")
    func executedElsewhere() async throws {
        try await Intake.with { intake in
            try await append(SampleMessage("crew.assign", "{}"), to: intake)
            try await intake.execute("UPDATE inbox SET state = 'done', result = '\(StoredResult(.init(.done)).json)'")
            #expect(try await intake.inboxReplies() == [.done])
        }
    }
}
