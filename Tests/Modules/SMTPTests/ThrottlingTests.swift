import CarameloMailServer
import CarameloSupport
import Testing

@testable import CarameloSMTP

@Suite("A server that throttles", .enabled(if: canUseServer, serverIsMissing))
struct ThrottlingTests {
    private let longTimeouts = SMTPTimeouts(silenceTimeout: .seconds(100), queueWait: .seconds(300))

    @Test(
        "gets every mail once from two clients",
        arguments: [#"{"slow": 0.2, "most_mails": 3}"#, #"{"slow": 0, "mails_per_second": 14}"#])
    func limits(_ options: String) async throws {
        let server = try MailServer(options.replacing("{", with: #"{"throttles_first": 3, "#))
        defer { server.stop() }
        let clients = [try client(server, timeouts: longTimeouts), try client(server, timeouts: longTimeouts)]
        let results = try await withThrowingTaskGroup { group in
            for number in 0..<24 {
                let mail = try mail(to: "slow\(number)@example.com", id: "\(number)")
                group.addTask {
                    let client = clients[number % 2]
                    var result = try await client.send(mail)
                    for _ in 0..<10_000 where result != .sent {
                        try await Task.sleep(for: .milliseconds(20))
                        result = try await client.send(mail, wasThrottled: true)
                    }
                    return result
                }
            }
            return try await group.reduce(into: [SMTPResult]()) { $0.append($1) }
        }
        #expect(results == Array(repeating: .sent, count: 24))
        let report = try server.report()
        #expect(report.mails.count == 24 && Set(report.mails.map(\.to)).count == 24)
        // Without a pace, the waiting mails would be refused thousands of times.
        #expect(3..<200 ~= report.throttled)
    }

    @Test("slows all mails only if the refusals span many domains", arguments: [1, 5])
    func spread(domains: Int) async throws {
        let server = try MailServer()
        defer { server.stop() }
        let client = try client(server, timeouts: longTimeouts)
        for number in 0..<10 {
            let result = try await client.send(try mail(to: "throttled\(number)@\(number % domains).example.com"))
            #expect(result == .throttled("454 Throttling failure: Maximum sending rate exceeded", affectsAll: false))
        }
        #expect(await client.pool.pace.isActive() == (domains > 1))
        #expect(try await client.send(try mail()) == .sent)
    }

    @Test("is not assumed after a mail that is deferred")
    func deferred() async throws {
        let server = try MailServer()
        defer { server.stop() }
        let client = try client(server)
        #expect(try await client.send(try mail(to: "later@example.com")) == .deferred("451 4.2.0 try again later"))
        #expect(await client.throttling == nil)
    }
}

@Suite("The pace of mails")
struct PaceTests {
    private let start = ContinuousClock.now

    private func interval(_ pace: SMTPPace, at time: ContinuousClock.Instant) -> Duration {
        var pace = pace
        pace.recordStart(now: time)
        return pace.pauseEnd(now: time).map { $0 - time } ?? .zero
    }

    @Test("falls to a mail every 2 s, rises with each accepted mail, and ends a minute after the last refusal")
    func adapts() {
        var pace = SMTPPace()
        #expect(interval(pace, at: start) == .zero)
        for _ in 0..<100 { pace.recordRefusal(now: start) }
        #expect(pace.pauseEnd(now: start) == start + .seconds(2))
        for _ in 0..<15 { pace.recordAccepted() }
        #expect(interval(pace, at: start + .seconds(5)) == .milliseconds(125))
        #expect(interval(pace, at: start + .seconds(60)) == .zero)
        pace.recordRefusal(now: start + .seconds(60))
        #expect(interval(pace, at: start + .seconds(60)) < .milliseconds(20))
    }

    @Test("reaches its minimum after a few refusals if the server accepts nothing")
    func blocked() {
        var pace = SMTPPace()
        pace.recordRefusal(now: start)
        for _ in 0..<8 { pace.recordRefusal(now: start + .seconds(2)) }
        #expect(interval(pace, at: start + .seconds(2)) == .seconds(2))
    }

    @Test("pauses an address that is refused again and again, until a mail to it is accepted")
    func address() throws {
        let (ana, eva) = (try #require(MailAddress("ana@example.com")), try #require(MailAddress("eva@example.com")))
        var recipients = ThrottledRecipients()
        for second in 0...40 { recipients.recordRefusal(of: ana, wasPaced: true, now: start + .seconds(second)) }
        let now = start + .seconds(40)
        #expect([ana, eva].map { recipients.pause(for: $0, .normal, now: now) } == [.seconds(10), .zero])
        recipients.recordAccepted(ana)
        #expect(recipients.pause(for: ana, .normal, now: now) == .zero)
    }

    @Test("lets urgent throttled mails go first")
    func priority() throws {
        let address = try #require(MailAddress("ana@example.com"))
        var recipients = ThrottledRecipients()
        recipients.recordRefusal(of: address, wasPaced: true, now: start)
        let pauses = [MailPriority.high, .normal, .low].map { recipients.pause(for: address, $0, now: start) }
        #expect(pauses[0] < pauses[1] && pauses[1] < pauses[2])
    }
}
