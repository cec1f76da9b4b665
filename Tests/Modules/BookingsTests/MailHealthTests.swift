import CarameloContract
import CarameloHealth
import CarameloLanguages
import Testing

/// A replica of notifier.
private enum Replica {
    case idle, sending, refused, unreachable, withoutServer, logging
    /// The server has refused its recipients as unknown.
    case refusedAddresses
    /// The server has accepted a mail that had been refused before.
    case sendingRetries

    func reply(id: Int, consumers: Int, messages: Int = 0) -> ServiceHealth {
        var health = ServiceHealth(of: .notifier)
        health.replica = .init(id: "\(id)", uptime: 60_000, handled: [:])
        health.queues = Topology(retrySchedule: RetrySchedule(fast: false)).queues.map {
            $0.name == QueueName.notifierSettled
                ? .init($0.name, messages: messages, consumers: consumers) : .init($0.name, messages: 0, consumers: 1)
        }
        let problem = [
            Self.refused: "every mail fails: 554 The account has reached its limit", .unreachable: "closed",
            .refusedAddresses: "every mail fails: 550 5.1.1 No such user",
        ]
        var server = ServiceHealth.Dependency("mail", problem: problem[self])
        if self != .unreachable {
            let isConfigured = self != .withoutServer && self != .logging
            server.usage = .init(isConfigured: isConfigured, leavesMails: isConfigured ? nil : self == .withoutServer)
        }
        server.usage?.lastSuccessMilliseconds = self == .sending || self == .sendingRetries ? 1_000 : 50_000
        server.usage?.lastRecoveryMilliseconds = self == .sendingRetries ? 1_000 : 50_000
        if self == .refused || self == .refusedAddresses {
            server.usage?.suspectsAddresses = self == .refusedAddresses
            server.usage?.failingMilliseconds = 30_000
            health.stalls = [.init(QueueName.notifierSettled, seconds: 10, error: problem[self])]
        }
        health.dependencies = [server]
        return health
    }
}

private let situations: [([Replica], HealthReport.State, [String])] = [
    ([.refused], .failing, ["server_fails"]),
    ([.refused, .idle], .unknown, ["mails_fail"]),
    ([.refused, .refused], .failing, ["server_fails"]),
    ([.refused, .idle, .refused, .idle], .failing, ["server_fails"]),
    ([.refused, .unreachable], .failing, ["server_fails"]),
    ([.refused, .sending], .ok, ["not_ready"]),
    ([.refused, .refused, .sending], .ok, ["not_ready"]),
    ([.refusedAddresses, .sending], .ok, []),
    ([.refusedAddresses, .refusedAddresses, .sending], .ok, []),
    ([.refusedAddresses, .sendingRetries], .ok, ["not_ready"]),
    ([.refusedAddresses, .refused], .failing, ["server_fails"]),
    ([.withoutServer, .idle], .ok, ["smtp_url_differs"]),
    ([.logging, .idle], .ok, ["smtp_url_differs"]),
    ([.withoutServer, .refused], .failing, ["server_fails", "smtp_url_differs"]),
    ([.withoutServer, .unreachable], .failing, ["server_fails", "smtp_url_differs"]),
    ([.withoutServer, .logging], .ok, ["smtp_url_differs"]),
    ([.logging, .logging], .ok, []),
]

@Suite("The health of notifier's replicas")
private struct MailHealthTests {
    @Test("names the mail server or the replica, with advice about mails", arguments: situations)
    func report(replicas: [Replica], server: HealthReport.State, codes: [String]) {
        var replies = HealthReplies()
        let consumers = replicas.count { $0 != .withoutServer }
        replies.byService[.notifier] = replicas.enumerated().map { $1.reply(id: $0, consumers: consumers) }
        let report = HealthReport(replies, in: .english)
        let findings = report.findings.filter { $0.service == "notifier" }
        #expect(findings.map(\.code) == codes)
        #expect(findings.allSatisfy { $0.level == .problem && $0.fix.contains("SMTP_URL") })
        #expect(report.servers.first { $0.service == "notifier" }?.state == server)
    }

    @Test(
        "blames no setting while only recipients are refused",
        arguments: [[Replica.refusedAddresses], [.refusedAddresses, .idle], [.refusedAddresses, .refusedAddresses]])
    func addresses(replicas: [Replica]) {
        var replies = HealthReplies()
        replies.byService[.notifier] = replicas.enumerated().map { $1.reply(id: $0, consumers: replicas.count) }
        let fixes = HealthReport(replies, in: .english).findings.filter { $0.service == "notifier" }.map(\.fix)
        #expect(fixes.map { $0.contains("Check the addresses") && !$0.contains("SMTP_URL") } == [true])
    }

    @Test(
        "counts the mails that wait for a server, and calls a large backlog a problem",
        arguments: [(0, "no mail is sent", false), (12, "; 12 messages wait", false), (100_000, "messages wait", true)])
    func waiting(messages: Int, ending: String, isProblem: Bool) throws {
        var replies = HealthReplies()
        replies.byService[.notifier] = [1, 2].map {
            Replica.withoutServer.reply(id: $0, consumers: 0, messages: messages)
        }
        let report = HealthReport(replies, in: .english)
        let findings = report.findings.filter { $0.service == "notifier" }
        try #require(findings.map(\.code) == ["mails_wait"])
        #expect(findings[0].text.hasSuffix(ending) && (findings[0].level == .problem) == isProblem)
        #expect(findings[0].fix.contains("`SMTP_URL`") && findings[0].fix.contains("`MAIL_WITHOUT_SERVER=log`"))
        #expect(report.steps.first { $0.step == .mails }?.state == .off)
        #expect(report.servers.first { $0.service == "notifier" }?.state == .off)
    }
}
