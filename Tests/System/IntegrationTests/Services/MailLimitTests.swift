import CarameloContract
import CarameloMailServer
import CarameloSupport
import Testing

@Suite(
    "The hourly limit of mails", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"),
    .enabled(if: MailServer.isInstalled, "\(MailServer.hint)"))
struct MailLimitTests {
    @Test("makes dead letters of further mails, and a replay sends them within the same hour")
    func replay() async throws {
        let server = try MailServer()
        defer { server.stop() }
        try await TestSystem.with(TestSystem.services.filter { $0 != "notifier" }, hasBrokerUsers: true) { system in
            let settings = [
                "SMTP_URL": "smtp://127.0.0.1:\(server.port)", "MAIL_FROM": "bookings@example.com",
                "MAIL_HOURLY_LIMIT": "1",
            ]
            try system.start("notifier", environment: settings)
            for _ in 0..<3 {
                var request = SampleRequest()
                (request.destination, request.email) = ("Atlantis", "agency@example.org")
                _ = try await system.book(request)
                try await eventually("the first mail arrives") { try server.report().mails.count == 1 }
            }
            try await eventually("two dead letters") {
                try await system.deadLetters().map { $0["reason"] as? String } == ["hourly_limit", "hourly_limit"]
            }
            let replayed = try await run(
                TestEnvironment.binaries + "/dead-letter", ["replay", "--reason", "hourly_limit"],
                environment: system.environment)
            #expect(replayed.status == 0, "\(replayed)")
            try await eventually("all mails arrive") { try server.report().mails.count == 3 }
        }
    }
}
