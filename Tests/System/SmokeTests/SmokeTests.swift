import CarameloClient
import CarameloContract
import CarameloMailServer
import CarameloSupport
import Foundation
import Testing

/// The only test of running services in the default tier, so it must stay short.
@Suite(
    "All services together", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"),
    .enabled(if: MailServer.isInstalled, "\(MailServer.hint)"))
struct SmokeTests {
    private let children = (1...20).map { number in
        var child = SampleRequest()
        (child.age, child.email, child.more) = (9, "child-\(number)@example.com", #", "flight_id": "CM1""#)
        return child
    }

    @Test("sell, count and mail each booking once, although booking-intake is killed after a commit")
    func sale() async throws {
        let mailServer = try MailServer()
        defer { mailServer.stop() }
        let environment = [
            "SMTP_URL": "smtp://127.0.0.1:\(mailServer.port)", "MAIL_FROM": "bookings@example.com",
            "CARAMELO_CRASH_POINTS": TestEnvironment.folder,
        ]
        let services = TestSystem.services + ["assistant"]
        try await TestSystem.with(services, hasBrokerUsers: true, environment: environment) { system in
            let flight = #"""
                {"flight_id": "CM1", "destination": "San Andrés", "departs_at": "2100-01-01T00:00:00Z", "seats": 50}
                """#
            #expect(try await system.ask("flight.schedule", flight) == .done)
            try await bookDuringCrash(system)
            try await eventually("every customer has a confirmation") {
                try Set(confirmations(mailServer).map(\.to)) == Set(children.map(\.email))
            }
            // A mail may be delivered twice, but then with the same id.
            #expect(try Set(confirmations(mailServer).map(\.messageID)).count == children.count)
            try await cancelAndCount(system)

            let answer = try await system.ask("query.ask", #"{"question": "How many bookings?"}"#, as: AskAnswer.self)
            #expect(answer.answer.contains("\(children.count - 1)"))

            try await system.client.publish(ClientMessage("booking.request", Array("hello".utf8)), timeout: .hang)
            try await eventually("the dead letter") { try await !system.deadLetters().isEmpty }
            #expect(try await system.deadLetters().map { $0["reason"] as? String } == ["not_json_object"])
        }
    }

    private func confirmations(_ server: MailServer) throws -> [ReceivedMail] {
        try server.report().mails.filter { $0.subject.contains("confirmada") }
    }

    /// Publishes the requests, and kills booking-intake after it has stored the first requests but before it has
    /// acknowledged them. Then starts a new replica.
    private func bookDuringCrash(_ system: TestSystem) async throws {
        try Data().write(to: URL(filePath: "\(TestEnvironment.folder)/stored:booking-intake.requests:booking.request"))
        try await system.client.publish(children.map { ClientMessage("booking.request", $0.body) }, timeout: .hang)
        let victim = system.replicas(of: "booking-intake")[0]
        try await eventually("the crash") { !victim.isRunning }
        #expect(await victim.ended() == -SIGKILL)
        try system.start("booking-intake")
    }

    private func cancelAndCount(_ system: TestSystem) async throws {
        let cancellation = try await run(
            TestEnvironment.binaries + "/bookings", ["cancel", children[0].id, "--timeout", "\(Int(hangSeconds))"],
            environment: system.environment)
        try #require(cancellation.status == 0, "\(cancellation.errors)")
        let sold = children.count - 1
        try await eventually("the report") {
            let report = try await system.report()
            return (report.bookingsConfirmed, report.bookingsCancelled, report.candies.count) == (sold, 1, 3 * sold)
        }
        #expect(try await system.report().totalCollected == sold * children[0].price)
        #expect(try await system.client.ask(FlightQuery(flightID: "CM1"), timeout: .hang).get().seatsTaken == sold)
    }
}
