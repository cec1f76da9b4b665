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
            intake.handlers.inbox.precedence.isOutpaced = true
            _ = try await intake.deliver([request.renaming("Eva")])
            let (broker, monitor) = (InboxBroker(), InboxMonitor(inbox: intake.handlers.inbox))
            try await intake.handlers.executor.executeDueCommands(broker)
            #expect(broker.conclusions.isEmpty)
            try await eventually("the command is executed") {
                try await monitor.runOnce(broker)
                try await intake.handlers.executor.executeDueCommands(broker)
                return try await intake.booking(request).passengerName == "Eva"
            }
        }
    }

    @Test("leaves a backlog to the faster replica for as long as that replica advances")
    func backlog() {
        let (precedence, start) = (Precedence(), ContinuousClock.now)
        precedence.isOutpaced = true
        let mayExecute = [1, 2, 3, 4, 4, 4, 5, 6].enumerated().map { second, first in
            precedence.record(claimable: [ClaimCursor(publisher: "shop", first: first)], at: start + .seconds(second))
            return precedence.mayExecute(at: start + .seconds(second))
        }
        #expect(mayExecute == [false, false, false, false, false, true, true, false])
    }

    @Test("is outpaced neither by a replica without measurements nor by a report from the future")
    func doubtfulReports() async throws {
        try await Intake.with { intake in
            let grades = GradeComparison(inbox: intake.handlers.inbox)
            try await ConsumerRegistry(inbox: intake.handlers.inbox).runOnce(InboxBroker(slownessGrade: nil))
            #expect(try await !grades.exchange(4))
            try await ConsumerRegistry(inbox: intake.handlers.inbox).runOnce(InboxBroker(slownessGrade: 0))
            try await eventually("a current report counts") {
                try await intake.execute("UPDATE consumers SET checked_at = now()")
                return try await grades.exchange(1)
            }
            try await intake.execute("UPDATE consumers SET checked_at = now() + interval '1 hour'")
            #expect(try await !grades.exchange(1))
        }
    }
}
