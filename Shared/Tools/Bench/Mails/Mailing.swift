import CarameloHarness

/// Measures how fast notifier sends a backlog of confirmation mails to a ``SlowMailServer``.
struct Mailing: Codable, Sendable {
    /// The time that the mail server takes for each mail.
    static let delayMilliseconds = 100

    /// `MAIL_CONNECTIONS` of each replica; nil for the default.
    let connections: Int?
    let bookings: Int
    /// The number of bookings whose confirmation has arrived, and the number of duplicate confirmations.
    let confirmations, duplicates: Int
    /// The rate between the first and the last mail, including welcome mails.
    let mailsPerSecond: Double

    var isComplete: Bool { confirmations == bookings }

    /// Measures with the default number of SMTP connections, and then with 32.
    static func measure(_ bookings: Int, _ testbed: Testbed, _ session: Session) async throws -> [Mailing] {
        var results: [Mailing] = []
        for connections in [nil, 32] {
            session.log.line("Mails with \(connections.map { "\($0)" } ?? "the default number of") connections")
            await testbed.end("notifier")
            results.append(try await measure(bookings, connections: connections, testbed, session))
        }
        try await testbed.restart("notifier")
        return results
    }

    private static func measure(
        _ bookings: Int, connections: Int?, _ testbed: Testbed, _ session: Session
    ) async throws -> Mailing {
        let batch = try await session.newBatch(rate: nil, count: bookings)
        try await session.publish(batch)
        try await session.waitForOutcomes(of: batch)
        let ids = Set(batch.script.steps.map { session.requests.id($0.booking) })

        let server = try SlowMailServer(delayMilliseconds: delayMilliseconds)
        defer { server.stop() }
        var settings = server.notifierSettings
        settings["MAIL_CONNECTIONS"] = connections.map { "\($0)" }
        try testbed.start("notifier", environment: settings)
        let start = monotonicNow
        while true {
            try await Task.sleep(for: .milliseconds(500))
            let mails = server.mails
            let result = Mailing(mails, about: ids, connections: connections)
            let last = mails.last?.time ?? start
            if result.isComplete || .nanoseconds(monotonicNow - last) > Session.stallTimeout { return result }
        }
    }

    /// - Parameter ids: the request ids of the bookings.
    init(_ mails: [SlowMailServer.Mail], about ids: Set<String>, connections: Int?) {
        // A confirmation has the id of its event, such as `<bench1-5.confirmed@example.com>`.
        let confirmed = mails.compactMap { mail -> String? in
            let parts = mail.id.dropFirst().split { $0 == "." || $0 == "@" }
            return parts.count > 1 && parts[1] == "confirmed" && ids.contains(String(parts[0])) ? String(parts[0]) : nil
        }
        let seconds = Double((mails.last?.time ?? 0) - (mails.first?.time ?? 0)) / 1e9
        self.connections = connections
        bookings = ids.count
        confirmations = Set(confirmed).count
        duplicates = confirmed.count - confirmations
        mailsPerSecond = seconds > 0 ? Double(mails.count - 1) / seconds : 0
    }
}
