import CarameloMailServer
import CarameloSupport
import Testing

@testable import CarameloSMTP

@Suite("Mails that wait for a connection", .enabled(if: canUseServer, serverIsMissing))
struct PriorityTests {
    private typealias Sending = Task<SMTPResult, any Error>

    private let server: MailServer

    init() throws { server = try MailServer(#"{"allowed": 0}"#) }

    /// Occupies the only connection, and then queues a mail for each priority, to `0@example.com` and so on.
    private func queue(_ priorities: [MailPriority], in client: SMTPClient) async throws -> [Sending] {
        Task { try await client.send(try mail(to: "first@example.com")) }
        try await eventually("the connection is busy") { try server.report().inProgress == 1 }
        var sendings: [Sending] = []
        for (index, priority) in priorities.enumerated() {
            sendings.append(Task { try await client.send(try mail(to: "\(index)@example.com"), priority: priority) })
            try await eventually("the mail waits") { await client.pool.waiting.contains { $0.priority == priority } }
        }
        return sendings
    }

    @Test("are served in order of priority")
    func order() async throws {
        // The timeouts are so long that no waiting mail is dismissed.
        let timeouts = SMTPTimeouts(second: .seconds(100), silenceTimeout: .seconds(100), queueWait: .hang)
        let sendings = try await queue([.low, .normal, .high], in: client(server, connections: 1, timeouts: timeouts))
        try server.allow(4)
        for sending in sendings { #expect(try await sending.value == .sent) }
        #expect(try server.report().mails.map(\.to) == ["first", "2", "1", "0"].map { $0 + "@example.com" })
    }

    @Test("are dismissed if they stay queued behind more urgent mails")
    func overtaken() async throws {
        let timeouts = SMTPTimeouts(silenceTimeout: .seconds(100), queueWait: .hang)
        let sendings = try await queue([.normal, .high], in: client(server, connections: 1, timeouts: timeouts))
        #expect(try await sendings[0].value == .notSent)
        try server.allow(2)
        #expect(try await sendings[1].value == .sent)
    }
}
