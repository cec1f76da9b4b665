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
                if try await replicas[0].isStalled(QueueName.notifications) { return true }
                guard try await replicas[1].isStalled(QueueName.notifications) else { return false }
                swap(&busy, &idle)
                return true
            }
            try idle.set(Self.repair)
            try await sell(system, until: "the other replica sends the refused mail") {
                try idle.report().mails.contains { $0.to == refused }
            }
            try await sell(system, until: "health names the replica") { try await problems(system) == ["not_ready"] }

            try busy.set(Self.repair)
            try await eventually("the replica recovers without a mail") { try await problems(system).isEmpty }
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

    @Test("takes no mail without a mail server, until the last replica with a server has ended for good")
    func withoutServer() async throws {
        let server = try MailServer()
        defer { server.stop() }
        try await TestSystem.with(services, hasBrokerUsers: true, isLong: true) { system in
            let early = try system.start("notifier")
            try await system.ready()
            let sender = try system.start("notifier", environment: settings(server))
            try await system.ready()
            // A replica that already logs mails polls for other replicas, so it notices the sender with a delay.
            try await eventually("the first replica notices the sender") { early.logged.contains("mails are left to") }
            let late = try system.start("notifier")
            try await system.ready()
            for _ in 0..<20 { try await causeMail(system) }
            try await eventually("all mails arrive") { try server.report().mails.count == 20 }
            try await eventually("health names the setting") { try await problems(system) == ["smtp_url_differs"] }

            sender.signal(SIGTERM)
            await sender.end()
            for _ in 0..<20 { try await causeMail(system) }
            try await eventually("health explains the wait") { try await problems(system) == ["smtp_url_differs"] }
            let restarted = try system.start("notifier", environment: settings(server))
            try await eventually("the waiting mails arrive") { try server.report().mails.count == 40 }

            restarted.signal(SIGTERM)
            await restarted.end()
            try await causeMail(system)
            try await eventually("the mail is logged", within: 180) {
                [early, late].contains { $0.logged.contains("unknown_destination") }
            }
            try await eventually("all is well") { try await problems(system).isEmpty }
        }
    }
}
