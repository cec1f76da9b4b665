import CarameloMailServer
import CarameloSupport
import Testing

extension MailTests {
    @Test(
        "to a rate-limited address or domain do not hold back other mails",
        arguments: [
            ("limited@example.com", "451 4.7.1 Ratelimit exceeded"), ("p#@limited.example.com", "450 Slow down"),
            ("limited@example.com", "421 4.7.0 Try again later"), ("throttled#@example.com", ""),
        ])
    func limitedRecipients(pattern: String, reply: String) async throws {
        let server = try MailServer(#"{"limited": "\#(reply)"}"#)
        defer { server.stop() }
        let settings = environment(server).merging(["MAIL_CONNECTIONS": "1"]) { $1 }
        try await TestSystem.with(["notifier"], environment: settings) { system in
            let addresses = (0..<40).map { pattern.replacing("#", with: "\($0)") } + ["eva@example.com"]
            try causeMails(to: addresses, system)
            try await eventually("the other mail") { try server.report().mails.map(\.to) == ["eva@example.com"] }
        }
    }

    @Test("that exceed a provider's rate limit all arrive once, from two replicas and without a failed attempt")
    func providerLimit() async throws {
        let server = try MailServer(#"{"mails_per_second": 14, "throttles_first": 10}"#)
        defer { server.stop() }
        try await TestSystem.with(["notifier"], environment: environment(server)) { system in
            try system.start("notifier")
            let addresses = (0..<60).map { "p\($0)@example.com" }
            try causeMails(to: addresses, system)
            try await eventually("all mails") { try server.report().mails.count >= addresses.count }
            #expect(try server.report().mails.map(\.to).sorted() == addresses.sorted())
            #expect(!system.replicas(of: "notifier").contains { $0.logged.contains("message failed") })
        }
    }
}
