import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("A replica that is slower than another replica", .enabled(if: TestEnvironment.hasServers))
struct OutpacedReplicaTests {
    @Test("executes a command that no faster replica has taken")
    func overdueCommand() async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            _ = try await intake.book(request)
            intake.handlers.inbox.isOutpaced = true
            _ = try await intake.deliver([request.renaming("Eva")])
            try await intake.ageInbox()
            let broker = InboxBroker()
            try await intake.handlers.executor.executeDueCommands(broker)
            #expect(try await intake.booking(request).passengerName == "Eva")
        }
    }

    @Test("is outpaced neither by a replica without measurements nor by a report from the future")
    func doubtfulReports() async throws {
        try await Intake.with { intake in
            let registry = ConsumerRegistry(inbox: intake.handlers.inbox)
            try await ConsumerRegistry(inbox: intake.handlers.inbox).runOnce(InboxBroker(slownessGrade: nil))
            #expect(try await !registry.hasReplica(fasterThan: 4, besides: []))
            try await ConsumerRegistry(inbox: intake.handlers.inbox).runOnce(InboxBroker(slownessGrade: 0))
            try await eventually("a current report counts") {
                try await intake.execute("UPDATE consumers SET checked_at = now()")
                return try await registry.hasReplica(fasterThan: 1, besides: [])
            }
            try await intake.execute("UPDATE consumers SET checked_at = now() + interval '1 hour'")
            #expect(try await !registry.hasReplica(fasterThan: 1, besides: []))
        }
    }
}
