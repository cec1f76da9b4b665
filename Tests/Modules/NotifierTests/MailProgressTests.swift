import CarameloContract
import CarameloMailServer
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
        await monitor.probeRecipients(now: .now + .seconds(25))
        return await monitor.state(now: .now + .seconds(25)).problem
    }

    @Test(
        "is bad if every recipient is refused",
        arguments: ["550 5.7.1 Relaying denied", "550 5.1.1 Unknown", "452 4.2.2 Full", "450 Nein", "553 No", "554 No"])
    func refusals(reply: String) async throws {
        let server = try MailServer(#"{"refuses": "\#(reply)"}"#)
        defer { server.stop() }
        #expect(try await problem(after: ["ana"], notifications(server))?.contains(reply) == true)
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
        let start = ContinuousClock.now
        var progress = MailProgress()
        progress.recordSuccess(now: start)
        progress.recordFailure(of: "a", .server, "451", firstAttempt: start - .seconds(5), now: start)
        #expect(progress.problem(now: start + .seconds(25)) == nil)
        progress.recordFailure(of: "b", .server, "451", firstAttempt: start, now: start)
        #expect([5, 25, 700].map { progress.problem(now: start + .seconds($0)) != nil } == [false, true, false])
    }

    @Test("stays bad from a lost connection through a slow retry")
    func outage() {
        let start = ContinuousClock.now
        var progress = MailProgress()
        progress.recordFailure(
            of: "a", .server, "421", firstAttempt: start, lifetime: MailProgress.outageLifetime, now: start)
        progress.beginAttempt(at: start + .seconds(6))
        #expect((20...90).allSatisfy { progress.problem(now: start + .seconds($0)) != nil })
    }

    /// A replica whose mails to three recipients have been refused 25 s before the returned time.
    private func refusedReplica(_ server: MailServer) async throws -> (MailServerMonitor, ContinuousClock.Instant) {
        let replica = try notifications(server)
        for name in ["ana", "eva", "teo"] {
            _ = try await replica.disposition(on: delivery(confirmed(name, email: name + "@example.org")))
        }
        let (monitor, now) = (try #require(replica.mailer?.monitor), ContinuousClock.now + .seconds(25))
        await monitor.probeRecipients(now: now)
        try #require(monitor.usage(now: now).failingMilliseconds != nil)
        return (monitor, now)
    }

    private func otherReplica(isSending: Bool) -> [ServiceHealth.Dependency] {
        var server = ServiceHealth.Dependency("mail", problem: nil)
        server.usage = ServiceHealth.Usage(isConfigured: true)
        server.usage?.lastSuccessMilliseconds = isSending ? 0 : nil
        return [server]
    }

    @Test("stays bad without mails while the relay denies access, and recovers without a mail")
    func deniedRelay() async throws {
        let server = try MailServer(#"{"refuses": "554 5.7.1 Relay access denied", "own_domains": ["example.com"]}"#)
        defer { server.stop() }
        let (monitor, start) = try await refusedReplica(server)
        for second in stride(from: 10, through: 2_000, by: 10) {
            await monitor.compare(with: otherReplica(isSending: second < 300), now: start + .seconds(second))
            try #require(monitor.stall(now: start + .seconds(second)) != nil, "after \(second) s")
        }
        try server.set(#"{"refuses": null}"#)
        await monitor.probeRecipients(now: start + .seconds(2_001))
        #expect(monitor.stall(now: start + .seconds(2_001)) == nil)
        #expect(try server.report().mails.isEmpty)
    }

    @Test("gets a trial after refused contents only if another replica sends", arguments: [false, true])
    func refusedContent(isOtherSending: Bool) async throws {
        let server = try MailServer(#"{"refuses_content": "554 5.7.1 Sending is suspended"}"#)
        defer { server.stop() }
        let (monitor, start) = try await refusedReplica(server)
        await monitor.compare(with: otherReplica(isSending: isOtherSending), now: start + .seconds(60))
        #expect((monitor.stall(now: start + .seconds(60)) == nil) == isOtherSending)
    }

    @Test("is bad again at the first failure of a trial, and the next trial comes later")
    func failedTrial() {
        let start = ContinuousClock.now
        var progress = MailProgress()
        func isOnTrial(at second: Int) -> Bool {
            progress.beginTrialIfDue(now: start + .seconds(second))
            return progress.problem(now: start + .seconds(second)) == nil
        }
        progress.recordFailure(of: "a", .server, "451", firstAttempt: start, now: start)
        #expect([44, 45].map(isOnTrial) == [false, true])
        progress.recordFailure(of: "b", .server, "451", firstAttempt: start + .seconds(50), now: start + .seconds(50))
        #expect([50, 139, 140].map(isOnTrial) == [false, false, true])
    }

    @Test("recovers without a mail when recipients are accepted again")
    func recovery() {
        var progress = MailProgress()
        progress.recordFailure(of: "a", .mailbox, "550", firstAttempt: .now - .seconds(25))
        for isAccepted in [false, nil, true] {
            progress.recordProbe(isAccepted: isAccepted)
            #expect((progress.problem() == nil) == (isAccepted == true))
        }
    }
}
