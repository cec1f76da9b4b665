import CarameloMailServer
import CarameloSupport
import Testing

@testable import CarameloSMTP

@Suite("A server that throttles", .enabled(if: MailServer.isThere, serverIsMissing))
struct ThrottlingTests {
    private let patient = SMTPTimeouts(patience: .seconds(100), queueWait: .seconds(300))

    @Test(
        "gets every mail once from two clients",
        arguments: [#"{"slow": 0.2, "most_mails": 3}"#, #"{"slow": 0, "mails_per_second": 14}"#])
    func limits(_ options: String) async throws {
        let server = try MailServer(options.replacing("{", with: #"{"throttles_first": 3, "#))
        defer { server.stop() }
        let clients = [try client(server, timeouts: patient), try client(server, timeouts: patient)]
        let results = try await withThrowingTaskGroup { group in
            for number in 0..<24 {
                let mail = try mail(to: "slow\(number)@example.com", id: "\(number)")
                group.addTask { try await clients[number % 2].send(mail) }
            }
            return try await group.reduce(into: [SMTPResult]()) { $0.append($1) }
        }
        #expect(results == Array(repeating: .sent, count: 24))
        let report = try server.report()
        #expect(report.mails.count == 24 && Set(report.mails.map(\.to)).count == 24)
        // Without a pace, the waiting mails would be refused thousands of times.
        #expect(3..<200 ~= report.throttled)
    }

    @Test("only one mail gets the others, and that mail is given up")
    func oneMail() async throws {
        let server = try MailServer()
        defer { server.stop() }
        let client = try client(server, timeouts: SMTPTimeouts(patience: .seconds(100), queueWait: .seconds(12)))
        let others = Task { while !Task.isCancelled { _ = try await client.send(try mail()) } }
        defer { others.cancel() }
        // On a slow machine, the mail may have too few attempts before its time is over.
        try await eventually("the mail is given up") {
            try await client.send(try mail(to: "throttled@example.com"))
                == .throttled("454 Throttling failure: Maximum sending rate exceeded")
        }
        #expect(try server.report().mails.count > 1)
    }

    @Test("is not assumed after a mail that is deferred")
    func deferred() async throws {
        let server = try MailServer()
        defer { server.stop() }
        let client = try client(server)
        #expect(try await client.send(try mail(to: "later@example.com")) == .putOff("451 4.2.0 try again later"))
        #expect(await client.throttling == nil)
    }
}

@Suite("The pace of mails")
struct PaceTests {
    private let start = ContinuousClock.now

    private func interval(_ pace: SMTPPace, at time: ContinuousClock.Instant) -> Duration {
        var pace = pace
        pace.noteStart(now: time)
        return pace.pauseEnd(now: time).map { $0 - time } ?? .zero
    }

    @Test("falls to a mail every 2 s, rises with each accepted mail, and ends a minute after the last refusal")
    func adapts() {
        var pace = SMTPPace()
        pace.note(.putOff("452 4.2.2 Mailbox full"), now: start)
        #expect(interval(pace, at: start) == .zero)
        for _ in 0..<100 { pace.note(.throttled("454"), now: start) }
        #expect(pace.pauseEnd(now: start) == start + .seconds(2))
        for _ in 0..<15 { pace.note(.sent, now: start + .seconds(5)) }
        #expect(interval(pace, at: start + .seconds(5)) == .milliseconds(125))
        #expect(interval(pace, at: start + .seconds(60)) == .zero)
        pace.note(.throttled("454"), now: start + .seconds(60))
        #expect(interval(pace, at: start + .seconds(60)) < .milliseconds(20))
    }
}
