import CarameloMailServer
import Testing

@testable import CarameloSMTP

/// The timeouts of RFC 5321, scaled so that a second lasts 30 ms: 9 s for most replies, and 18 s for the final reply.
@Suite("SMTP timeouts", .enabled(if: canUseServer, serverIsMissing))
struct TimeoutTests {
    private let short = SMTPTimeouts(second: .milliseconds(30))

    @Test("The final reply may take longer than earlier replies, and the mail is sent only once")
    func slow() async throws {
        let server = try MailServer(#"{"slow": 12}"#)
        defer { server.stop() }
        let connection = try connect(server, timeouts: short)
        #expect(try await connection.send(try mail(to: "slow@example.com")) == .sent)
        #expect(try await connection.send(try mail(id: "2")) == .sent)
        let report = try server.report()
        #expect(report.mails.count == 2 && report.connections == 1)
    }

    @Test("A server that is slow to greet is not unavailable", arguments: ["smtp", "smtps"])
    func greeting(scheme: String) async throws {
        let server = try MailServer(
            #"{"delays": {"greeting": 3, "MAIL": 1, "RCPT": 1}\#(scheme == "smtps" ? #", "implicit": true"# : "")}"#)
        defer { server.stop() }
        // The greeting takes longer than the connect timeout, which is 1.8 s here.
        let connection = try connect(server, scheme: scheme, timeouts: SMTPTimeouts(second: .milliseconds(60)))
        try await connection.check()
        #expect(try await connection.send(try mail()) == .sent)
        #expect(try server.report().connections == 1)
    }

    @Test(
        "A mail without a final reply is reported as unanswered",
        arguments: ["silent@example.com", "lost@example.com"])
    func unanswered(address: String) async throws {
        let server = try MailServer()
        defer { server.stop() }
        let connection = try connect(server, timeouts: SMTPTimeouts(dataTermination: .seconds(5)))
        #expect(try await connection.send(try mail()) == .sent)
        guard case .unanswered = try await connection.send(try mail(to: address)) else {
            Issue.record("something else came of it")
            return
        }
        #expect(try await connection.send(try mail()) == .sent)
        #expect(try server.report().connections == 2)
    }

    @Test("A command without a reply times out")
    func silent() async throws {
        let server = try MailServer(#"{"delays": {"RCPT": 3600}}"#)
        defer { server.stop() }
        let connection = try connect(server, timeouts: short)
        let error = await #expect(throws: SMTPUnavailable.self) { try await connection.send(try mail()) }
        #expect(error?.description == "no answer in time (at the recipient's address)")
    }
}

@Suite("Several mails at a time", .enabled(if: canUseServer, serverIsMissing))
struct ClientTests {
    /// Sends a mail to each address concurrently.
    private func send(to addresses: [String], _ client: SMTPClient) async throws -> [SMTPResult] {
        try await withThrowingTaskGroup { group in
            for (index, address) in addresses.enumerated() {
                let mail = try mail(to: address, id: "\(index)")
                group.addTask { try await client.send(mail) }
            }
            return try await group.reduce(into: []) { $0.append($1) }
        }
    }

    private let quick = (1...20).map { "quick\($0)@example.com" }

    @Test("share a connection while the server is quick")
    func share() async throws {
        let server = try MailServer()
        defer { server.stop() }
        // With this scale, the pool grows only after a mail has waited for 50 s.
        let client = try client(server, timeouts: SMTPTimeouts(second: .seconds(5_000), silenceTimeout: .seconds(100)))
        #expect(try await send(to: quick, client) == Array(repeating: .sent, count: 20))
        #expect(try server.report().connections == 1)
    }

    @Test("do not wait for slow mails")
    func overtake() async throws {
        let server = try MailServer(#"{"slow": 600}"#)
        defer { server.stop() }
        let client = try client(server)
        let slow = Task { try await send(to: ["slow1@example.com", "slow2@example.com"], client) }
        #expect(try await send(to: quick, client) == Array(repeating: .sent, count: 20))
        client.endWithin(.zero)
        #expect(try await slow.value == [.interrupted, .interrupted])
        #expect(try server.report().mails.count == 20)
    }

    @Test("use no more connections than the server allows")
    func fewConnections() async throws {
        let server = try MailServer(#"{"slow": 1, "most_connections": 2}"#)
        defer { server.stop() }
        let addresses = (1...6).map { "slow\($0)@example.com" }
        #expect(try await send(to: addresses, client(server)) == Array(repeating: .sent, count: 6))
        #expect(try server.report().mails.count == 6)
    }

    @Test("all fail if the server is unavailable")
    func unavailable() async throws {
        let client = SMTPClient(server: try SMTPServer(url: "smtp://127.0.0.1:1"), connections: 8)
        for _ in 1...2 {
            await #expect(throws: SMTPUnavailable.self) {
                try await send(to: (1...20).map { "a\($0)@example.com" }, client)
            }
        }
        await #expect(throws: SMTPUnavailable.self) { try await client.check() }
    }

    @Test("are interrupted at the shutdown deadline")
    func ending() async throws {
        let server = try MailServer()
        defer { server.stop() }
        let client = try client(server)
        let sending = Task { try await send(to: Array(repeating: "silent@example.com", count: 12), client) }
        try await Task.sleep(for: .seconds(2))
        client.endWithin(.seconds(1))
        #expect(try await sending.value == Array(repeating: .interrupted, count: 12))
        #expect(try await client.send(try mail()) == .interrupted)
    }
}
