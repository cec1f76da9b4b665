import CarameloContract
import CarameloHealth
import CarameloLanguages
import Testing

/// A replica of notifier.
private enum Replica {
    case idle, sending, refused, unreachable, withoutServer, workingOf13, withoutServerOf13

    func reply(id: Int, consumers: Int) -> ServiceHealth {
        var health = ServiceHealth(of: .notifier)
        health.replica = .init(id: "\(id)", uptime: 60_000, handled: [:])
        health.queues = Topology(retrySchedule: RetrySchedule(fast: false)).queues.map {
            .init($0.name, messages: 0, consumers: $0.name == QueueName.notifications ? consumers : 1)
        }
        let problem = [Self.refused: "every mail fails: 554 The account has reached its limit", .unreachable: "closed"]
        let note = self == .withoutServerOf13 ? "SMTP_URL is not set: mails are only logged" : nil
        var server = ServiceHealth.Dependency("mail", problem: problem[self], note: note)
        if [.idle, .sending, .refused, .withoutServer].contains(self) {
            server.usage = .init(isConfigured: self != .withoutServer)
        }
        server.usage?.isOnStandby = self == .withoutServer
        server.usage?.lastSuccessMilliseconds = self == .sending ? 1_000 : 50_000
        if self == .refused {
            server.usage?.failingMilliseconds = 30_000
            health.stalls = [.init(QueueName.notifications, seconds: 10, error: problem[self])]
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
    ([.refused, .workingOf13], .ok, ["not_ready"]),
    ([.withoutServer, .idle], .ok, ["smtp_url_differs"]),
    ([.withoutServer, .workingOf13], .ok, ["smtp_url_differs"]),
    ([.withoutServerOf13, .idle], .ok, ["smtp_url_differs"]),
    ([.withoutServer, .refused], .failing, ["server_fails", "smtp_url_differs"]),
    ([.withoutServer, .unreachable], .failing, ["server_fails", "smtp_url_differs"]),
    ([.withoutServer], .ok, ["smtp_url_differs"]),
    ([.withoutServerOf13, .withoutServerOf13], .ok, []),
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
}
