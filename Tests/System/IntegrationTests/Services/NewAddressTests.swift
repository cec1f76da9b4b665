import CarameloMailServer
import CarameloSupport
import Testing

@Suite("New email addresses", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct NewAddressTests {
    private let request = "request --id r1 --name Ana --age 30 --destination Cali"

    @Test("that are undeliverable are rejected in a request after a warning, and are refused in a change")
    func undeliverable() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            let typo = "--email ana@example,com"
            let shown = try await system.onTerminal("\(request) \(typo)", typing: "n\n", status: 1)
            #expect(shown.contains("undeliverable") && shown.contains("Nothing was sent"), "\(shown)")
            let rejected = try await system.command("\(request) \(typo) --yes --id r0", status: 1)
            #expect(rejected.contains("Warning") && rejected.contains("is rejected"), "\(rejected)")
            // An earlier release may have stored such an address.
            try await system.command("\(request) --email ana@example.org")
            _ = try await system.stored(
                "UPDATE bookings SET email = 'ana@example,com' WHERE request_id = 'r1' RETURNING number")
            try await system.command("change r1 --name Anna \(typo) --yes")
            #expect(try await system.command("change r1 --email ana@example --yes").contains("incomplete"))
            #expect(try await !system.command("change r1 --email ana@example.com").contains("Warning"))
            for address in ["ana@example,com", "ana gil@example.com", "Ana <ana@example.com>", "ana@example..com"] {
                let reply = try await system.command("change r1 --json --yes --name Eva --email", address, status: 1)
                #expect(reply.contains("invalid_request"), "\(reply)")
            }
            #expect(try await !system.command("status r1").contains("Eva"))
        }
    }

    @Test(
        "get no loyalty points in their mails, because the points stay with the first address",
        .enabled(if: MailServer.isInstalled))
    func loyaltyPoints() async throws {
        let server = try MailServer()
        defer { server.stop() }
        let settings = [
            "SMTP_URL": "smtp://127.0.0.1:\(server.port)", "MAIL_FROM": "b@example.com", "NOTIFY_LOCALE": "en",
        ]
        try await TestSystem.with(["booking-intake", "pricing", "notifier"], environment: settings) { system in
            func mails() throws -> [ReceivedMail] { try server.report().mails.filter { $0.calendar != nil } }
            try await system.command("flight schedule AV1 --destination Cali --departs 2100-01-01T14:00:00Z --seats 9")
            let steps = [
                "\(request) --flight AV1 --email anna@example.com", "resend r1", "change r1 --email ana@example.com",
                "resend r1", "cancel r1",
            ]
            for (index, step) in steps.enumerated() {
                try await system.command(step)
                try await eventually("the mail of \(step)") { try mails().count > index }
            }
            let withPoints = try mails().filter { $0.parts[0].text.contains("Loyalty points") }
            #expect(withPoints.map(\.to) == ["anna@example.com", "anna@example.com"])
            #expect(try mails().last?.calendar?.contains("SUMMARY:CANCELLED: Flight AV1") == true)
        }
    }
}
