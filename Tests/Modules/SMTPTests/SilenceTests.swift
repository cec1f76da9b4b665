import CarameloMailServer
import CarameloSupport
import Testing

@testable import CarameloSMTP

@Suite("Silence detection")
struct SilenceRuleTests {
    private let silence = SMTPSilenceDetector(minTimeout: .seconds(5))
    private let start = ContinuousClock.now

    private func time(_ seconds: Int) -> ContinuousClock.Instant { start + .seconds(seconds) }

    init() { silence.restart(now: start) }

    @Test("A fast server counts as silent after the minimum timeout, until it replies")
    func quick() {
        silence.recordReply(now: time(1))
        #expect(!silence.detectSilence(now: time(6)))
        #expect(silence.detectSilence(now: time(7)) && !silence.detectSilence(now: time(8)))
        silence.recordReply(now: time(9))
        #expect(!silence.isSilent && silence.wasSilent(since: time(6)) && !silence.wasSilent(since: time(9)))
    }

    @Test("A slow reply raises the timeout for a while, and an outage only doubles it")
    func slow() {
        silence.recordReply(now: time(4))
        #expect(silence.timeout(now: time(4)) == .seconds(8))
        silence.recordReply(now: time(300))
        #expect(silence.timeout(now: time(300)) == .seconds(16))
        #expect(silence.timeout(now: time(901)) == .seconds(5))
    }

    @Test("A connection is dead only if it stays quiet after the server has come back")
    func dead() {
        #expect(silence.detectSilence(now: time(6)) && !silence.isDead(since: start, now: time(100)))
        silence.recordReply(now: time(100))
        #expect(!silence.isDead(since: start, now: time(104)) && silence.isDead(since: start, now: time(106)))
        #expect(!silence.isDead(since: time(101), now: time(200)))
    }
}

@Suite("Server availability", .enabled(if: canUseServer, serverIsMissing))
struct ReachTests {
    private func passes(_ client: SMTPClient) async -> Bool { (try? await client.probe()) != nil }

    @Test("An abandoned mail never reaches a silent server, and the server is used again when it replies")
    func silent() async throws {
        let server = try MailServer()
        defer { server.stop() }
        let client = try client(server, timeouts: SMTPTimeouts(silenceTimeout: .seconds(2)))
        try await eventually("the probe passes") { await passes(client) }
        server.setSilent(true)
        let error = await #expect(throws: SMTPUnavailable.self) { try await client.send(try mail(id: "lost")) }
        #expect(error?.mayHaveArrived == false)
        #expect(await !passes(client))
        server.setSilent(false)
        try await eventually("the probe passes") { await passes(client) }
        try await eventually("a mail is sent") { (try? await client.send(try mail(id: "next"))) == .sent }
        #expect(try server.report().mails.map(\.messageID) == ["<next@example.com>"])
    }

    @Test("A mail that takes longer than the silence timeout is sent once", arguments: [1, 2])
    func slow(maxConnections: Int) async throws {
        // The delay of 8 s begins when the check connects, which may be late on a busy machine.
        let server = try MailServer(#"{"slow": 8, "slow_from_connection": 2, "most_connections": \#(maxConnections)}"#)
        defer { server.stop() }
        let client = try client(server, connections: 1, timeouts: SMTPTimeouts())
        #expect(try await client.send(try mail(to: "slow@example.com")) == .sent)
        let report = try server.report()
        #expect(report.mails.count == 1 && report.connections > 1, "the server is checked beside the mail")
        try await eventually("the probe passes") { await passes(client) }
    }

    @Test(
        "A server that greets but refuses all mails is unavailable",
        arguments: [#"{"refuses_sender": true}"#, #"{"refuses": "530 5.7.0 log in first"}"#])
    func refusing(options: String) async throws {
        let server = try MailServer(options)
        defer { server.stop() }
        let client = try client(server)
        try await client.check()
        await #expect(throws: SMTPUnavailable.self) { try await client.send(try mail()) }
        await #expect(throws: SMTPUnavailable.self) { try await client.check() }
        #expect(await !passes(client))
    }

    @Test("A server that has failed once is available again, and the check sends no mail", arguments: [false, true])
    func back(refusesOurAddress: Bool) async throws {
        let server = try MailServer()
        defer { server.stop() }
        let client = try client(server)
        let closing = Mail(
            from: try #require(Mailbox(refusesOurAddress ? "refused@example.com" : "a%b@example.com")),
            to: try #require(Mailbox("closing@example.com")), subject: "s", text: "t", html: "h", language: "es",
            id: "1", date: 0)
        await #expect(throws: SMTPUnavailable.self) { try await client.send(closing) }
        try await client.check()
        #expect(try await client.send(try mail()) == .sent)
        #expect(try server.report().mails.map(\.to) == ["juan@example.com"])
    }

    @Test("A server that disappears after receiving a mail counts as unavailable")
    func gone() async throws {
        let server = try MailServer(#"{"greets": 1}"#)
        defer { server.stop() }
        let client = try client(server)
        let error = await #expect(throws: SMTPUnavailable.self) {
            try await client.send(try mail(to: "lost@example.com"))
        }
        #expect(error?.mayHaveArrived == true)
    }

    @Test("Waiting mails use all connections, even if the server needs only 100 ms", arguments: [3, 12])
    func allConnections(count: Int) async throws {
        let server = try MailServer(#"{"slow": 0.1}"#)
        defer { server.stop() }
        let client = try client(server, connections: count)
        try await eventually("all connections are used") {
            try await withThrowingDiscardingTaskGroup { group in
                for _ in 0..<count {
                    group.addTask {
                        for _ in 0..<10 {
                            let result = try await client.send(try mail(to: "slow@example.com"))
                            #expect(result == .sent)
                        }
                    }
                }
            }
            return try server.report().connections >= count
        }
        #expect(try server.report().connections == count)
    }
}
