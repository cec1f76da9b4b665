import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@Suite("A dry run without a preview", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct DryRunHandlerTests {
    @Test("is refused, stores nothing, and uses up no id")
    func refused() async throws {
        try await Intake.with { intake in
            let booked = SampleRequest()
            try await intake.book(booked)
            var trial = SampleRequest()
            trial.more = #", "dry_run": true"#
            let keys = ["booking.cancel", "booking.cancel.tests", "booking.resend"]
            for var command in [trial.message] + keys.map({ booked.command($0, #""preview": true"#) }) {
                let disposition = try await intake.handle(command)
                #expect(try disposition.answer().code == .invalidRequest && disposition.messages.isEmpty)
                command.message.replyTo = nil
                #expect(try await intake.handle(command).deadLetterReason == "invalid_request")
            }
            #expect(try await intake.booking(booked).status == .confirmed)
            trial.more = ""
            trial.age += 1
            #expect(try await intake.book(trial).bookingNumber == 2)
        }
    }
}
