import CarameloContract
import CarameloMailServer
import CarameloRuntime
import CarameloSMTP
import CarameloSupport
import Testing

@testable import CarameloNotifier

@Suite("The mail server's health", .enabled(if: MailServer.isInstalled, serverIsMissing))
struct MailProgressTests {
    /// The problem that is reported 25 s after mails to these recipients.
    private func problem(after names: [String], _ replica: Notifications) async throws -> String? {
        for name in names {
            _ = try await replica.disposition(on: delivery(confirmed(name, email: name + "@example.com")))
        }
        let monitor = try #require(replica.mailer?.monitor)
        return await monitor.state(now: .now + .seconds(25)).problem
    }

    @Test(
        "is bad if every recipient is refused",
        arguments: ["550 5.7.1 Relaying denied", "550 5.1.1 Unknown", "452 4.2.2 Full", "450 Nein", "553 No", "554 No"])
    func refusals(reply: String) async throws {
        let server = try MailServer(#"{"refuses": "\#(reply)"}"#)
        defer { server.stop() }
        let names = (1...10).map { "passenger\($0)" }
        #expect(try await problem(after: names, notifications(server))?.contains(reply) == true)
    }

    @Test(
        "is good after a few bad addresses, bad after many, and good after the next accepted mail",
        arguments: [("refused", 9), ("later", 9), ("unwanted", 2)])
    func addresses(kind: String, tolerated: Int) async throws {
        let server = try MailServer()
        defer { server.stop() }
        let replica = try notifications(server)
        let names = (1...tolerated).map { "\(kind)\($0)" }
        #expect(try await problem(after: names + names, replica) == nil)
        #expect(try await problem(after: [kind], replica) != nil)
        #expect(try await problem(after: ["ana"], replica) == nil)
        #expect(try server.report().mails.map(\.to) == ["ana@example.com"])
    }

    @Test("is bad while mails hang, although the server replies to checks")
    func hanging() async throws {
        let server = try MailServer()
        let replica = try notifications(server)
        let sending = Task { _ = try? await replica.handle(delivery(confirmed(email: "silent@example.com"))) }
        try await eventually("the problem") { try await problem(after: [], replica)?.hasPrefix("mails wait") == true }
        server.stop()
        await sending.value
    }

    @Test("ignores a failed retry if a later mail has succeeded, and brief or expired failures")
    func timing() {
        let replica = SimulatedReplica()
        replica.attempt("a", .sent, at: 10)
        replica.attempt("b", .deferred("451 later"), at: 10, waited: 5)
        #expect(!replica.isFailing(at: 35))
        replica.attempt("c", .deferred("451 later"), at: 40)
        #expect([45, 65, 740].map { replica.isFailing(at: $0) } == [false, true, false])
    }

    /// A replica whose mails to three recipients have been refused 25 s before the returned time.
    private func refusedReplica(_ server: MailServer) async throws -> (MailServerMonitor, ContinuousClock.Instant) {
        let replica = try notifications(server)
        for name in ["ana", "eva", "teo"] {
            _ = try await replica.disposition(on: delivery(confirmed(name, email: name + "@example.org")))
        }
        let (monitor, now) = (try #require(replica.mailer?.monitor), ContinuousClock.now + .seconds(25))
        try #require(monitor.usage(now: now).failingMilliseconds != nil)
        return (monitor, now)
    }

    private func otherReplica(isSending: Bool) -> [ServiceHealth.Dependency] {
        var server = ServiceHealth.Dependency("mail", problem: nil)
        server.usage = ServiceHealth.Usage(isConfigured: true)
        server.usage?.lastSuccessMilliseconds = isSending ? 0 : nil
        return [server]
    }

    @Test("gets a trial only if another replica sends", arguments: [false, true])
    func trial(isOtherSending: Bool) async throws {
        let server = try MailServer(#"{"refuses_content": "554 5.7.1 Sending is suspended"}"#)
        defer { server.stop() }
        let (monitor, start) = try await refusedReplica(server)
        monitor.compare(with: otherReplica(isSending: isOtherSending), now: start + .seconds(60))
        #expect((monitor.stall(now: start + .seconds(60)) == nil) == isOtherSending)
    }

    @Test(
        "is attributed to wrong addresses if another replica sends only mails that had not failed",
        arguments: [("550 5.1.1 Unknown", true), ("550 Unrouteable address", true), ("554 5.7.1 Denied", false)],
        [false, true])
    func wrongAddresses(refusal: (String, Bool), isRetryAccepted: Bool) async throws {
        let (reply, mayBeMistyped) = refusal
        let (refusing, accepting) = (try MailServer(#"{"refuses": "\#(reply)"}"#), try MailServer())
        defer { for server in [refusing, accepting] { server.stop() } }
        let (first, second) = (try notifications(refusing), try notifications(accepting))
        let events = (1...10).map { delivery(confirmed("r\($0)", email: "passenger\($0)@example.org")) }
        let dispositions = try await first.handle(events)
        let refused = try #require(retry(of: events[0], after: dispositions[0]))
        _ = try await second.disposition(on: isRetryAccepted ? refused : delivery(confirmed()))

        let (monitor, now) = (try #require(first.mailer?.monitor), ContinuousClock.now + .seconds(25))
        var other = ServiceHealth.Dependency("mail", problem: nil)
        other.usage = second.mailer?.monitor.usage(now: now)
        monitor.compare(with: [other], now: now)
        #expect(monitor.isStallExcused(now: now) == (mayBeMistyped && !isRetryAccepted))
    }

    @Test("is bad again at the first failure of a trial, and the next trial comes later")
    func failedTrial() {
        let replica = SimulatedReplica()
        func isOnTrial(at second: Int) -> Bool {
            _ = replica.isFailing(at: second)
            replica.attempts.recordSendingReplica(now: replica.time(second))
            return !replica.isFailing(at: second)
        }
        replica.attempt("a", .deferred("451 later"), at: 0)
        #expect([44, 45].map(isOnTrial) == [false, true])
        replica.attempt("b", .deferred("451 later"), at: 50)
        #expect([50, 139, 140].map(isOnTrial) == [false, false, true])
    }
}
