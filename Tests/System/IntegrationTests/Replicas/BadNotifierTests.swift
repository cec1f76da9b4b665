import CarameloContract
import CarameloMailServer
import CarameloSupport
import Foundation
import Testing

@Suite(
    "A notifier that cannot send", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"),
    .enabled(if: MailServer.isInstalled, "\(MailServer.hint)"))
struct BadNotifierTests {
    private static let denial = #"{"refuses": "554 5.7.1 Relay access denied", "own_domains": ["example.com"]}"#
    private static let repair = #"{"refuses": null}"#
    private let services = TestSystem.services.filter { $0 != "notifier" }

    private func settings(_ server: MailServer) -> [String: String] {
        ["SMTP_URL": "smtp://127.0.0.1:\(server.port)", "MAIL_FROM": "bookings@example.com"]
    }

    /// Causes one mail to a new address, and returns that address.
    @discardableResult
    private func causeMail(_ system: TestSystem) async throws -> String {
        var request = SampleRequest()
        let address = "\(UUID().uuidString.lowercased())@example.org"
        (request.destination, request.email) = ("Atlantis", address)
        _ = try await system.book(request)
        return address
    }

    /// Causes a mail every second until the condition holds.
    private func sell(_ system: TestSystem, until what: String, _ condition: () async throws -> Bool) async throws {
        try await eventually(what, within: 180) {
            try await causeMail(system)
            try await Task.sleep(for: .seconds(1))
            return try await condition()
        }
    }

    private func problems(_ system: TestSystem) async throws -> [String] {
        struct Report: Decodable { let findings: [[String: String]] }
        let report = try JSONDecoder().decode(Report.self, from: Data(try await system.health().text.utf8))
        return report.findings.filter { $0["level"] == "problem" }.compactMap { $0["code"] }
    }

    @Test("leaves the mails to the other replica, and takes mails again after the repair")
    func refused() async throws {
        let servers = [try MailServer(Self.denial), try MailServer(Self.denial)]
        defer { for server in servers { server.stop() } }
        try await TestSystem.with(services, hasBrokerUsers: true, isLong: true) { system in
            let replicas = try servers.map { try system.start("notifier", environment: settings($0)) }
            try await system.ready()
            // The priorities are random, so the first failure shows which replica gets the mails.
            let refused = try await causeMail(system)
            var (busy, idle) = (servers[0], servers[1])
            try await sell(system, until: "a replica fails") {
                if try await replicas[0].isStalled(QueueName.notifierSettled) { return true }
                guard try await replicas[1].isStalled(QueueName.notifierSettled) else { return false }
                swap(&busy, &idle)
                return true
            }
            try idle.set(Self.repair)
            try await sell(system, until: "the other replica sends the refused mail") {
                try idle.report().mails.contains { $0.to == refused }
            }
            try await sell(system, until: "health names the replica") { try await problems(system) == ["not_ready"] }

            try busy.set(Self.repair)
            try await sell(system, until: "the replica is on trial") { try await problems(system).isEmpty }
            try idle.set(Self.denial)
            try await sell(system, until: "the repaired replica sends") { try !busy.report().mails.isEmpty }
        }
    }

    @Test("is no bad replica if the server refuses all replicas")
    func allRefused() async throws {
        let server = try MailServer(Self.denial)
        defer { server.stop() }
        try await TestSystem.with(services, hasBrokerUsers: true, isLong: true) { system in
            for _ in 0..<3 { try system.start("notifier", environment: settings(server)) }
            try await system.ready()
            var codes: Set<String> = []
            try await sell(system, until: "health blames the server") {
                codes.formUnion(try await problems(system))
                return codes.contains("server_fails")
            }
            #expect(codes.isDisjoint(with: ["not_ready", "no_progress"]))
            try server.set(Self.repair)
            try await sell(system, until: "all is well") { try await problems(system).isEmpty }
            #expect(try await system.deadLetters().isEmpty)
        }
    }

    @Test("takes no mail without a mail server, whether it runs alone, beside a sender, or after the sender")
    func withoutServer() async throws {
        let server = try MailServer()
        defer { server.stop() }
        try await TestSystem.with(services, hasBrokerUsers: true) { system in
            let waiting = try system.start("notifier", environment: ["MAIL_WITHOUT_SERVER": ""])
            try await system.ready()
            for round in 1...2 {
                try await causeMail(system)
                try await eventually("health counts the mail") {
                    let health = try await system.health()
                    return health.isWell && health.text.contains("no mail is sent; 1 message waits")
                }
                try await eventually("the metric counts the mail") {
                    try await waiting.get("metrics").body.contains("caramelo_waiting_mails 1")
                }
                let sender = try system.start("notifier", environment: settings(server))
                try await eventually("the waiting mail arrives") { try server.report().mails.count == round }
                try await eventually("health names the setting") { try await problems(system) == ["smtp_url_differs"] }
                sender.signal(SIGTERM)
                await sender.end()
            }
            #expect(!waiting.logged.contains("unknown_destination"))
        }
    }

    @Test("logs the mails if it is told to, and is named beside a sender")
    func logging() async throws {
        let server = try MailServer()
        defer { server.stop() }
        try await TestSystem.with(services) { system in
            let logging = try system.start("notifier", environment: ["MAIL_WITHOUT_SERVER": "log"])
            try await causeMail(system)
            try await eventually("the mail is logged") { logging.logged.contains("unknown_destination") }
            try await eventually("all is well") { try await problems(system).isEmpty }
            try system.start("notifier", environment: settings(server))
            try await eventually("health names the replica") {
                let health = try await system.health()
                return !health.isWell && health.text.contains("logs mails instead of sending them")
            }
        }
    }
}
