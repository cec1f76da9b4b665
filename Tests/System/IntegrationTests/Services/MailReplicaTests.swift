import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloMailServer
import CarameloSupport
import Testing

@Suite(
    "Replicas of notifier", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"),
    .enabled(if: MailServer.isInstalled, "\(MailServer.hint)"))
struct MailReplicaTests {
    private func environment(port: Int) -> [String: String] {
        ["SMTP_URL": "smtp://127.0.0.1:\(port)", "MAIL_FROM": "bookings@example.com"]
    }

    /// Creates a backlog of `count` mails. The requests are queued before booking-intake starts, so their outcomes are
    /// bundled. Each request is rejected, which causes exactly one mail.
    private func publish(_ count: Int, to name: String, _ system: TestSystem) throws {
        var raw = try RawChannel(system.amqpURL)
        try raw.listen("outcomes", to: "booking_notifications")
        for number in 0..<count {
            var request = SampleRequest()
            request.destination = "Atlantis"
            request.email = "\(name)\(number)@example.com"
            try raw.publish(request.body, key: "booking.request")
        }
        try system.start("booking-intake")
        _ = try raw.take(count)
    }

    @Test("a busy replica holds only a few mails, even if they arrived in bundles")
    func busyReplica() async throws {
        let slow = try MailServer(#"{"slow": 3600}"#)
        let quick = try MailServer(#"{"slow": 0}"#)
        defer { for server in [slow, quick] { server.stop() } }
        try await TestSystem.with([], hasBrokerUsers: true) { system in
            try publish(40, to: "slow", system)
            try system.start("notifier", environment: environment(port: slow.port))
            try await eventually("it sends on all connections") { try slow.report().connections >= 8 }
            try system.start("notifier", environment: environment(port: quick.port))
            try await eventually("the other gets all but 12") { try quick.report().mails.count >= 28 }
        }
    }

    @Test(
        "a replica that loses its mail server leaves its mails to another replica, without a failed attempt",
        arguments: [false, true])
    func unreachableServer(isSilent: Bool) async throws {
        let lost = try MailServer()
        let server = try MailServer()
        defer { for each in [lost, server] { each.stop() } }
        try await TestSystem.with([], hasBrokerUsers: true) { system in
            let address = try await MovingAddress(to: lost.port)
            if isSilent { address.setSilent(true) } else { address.close() }
            try publish(20, to: "ana", system)
            let disconnected = try system.start("notifier", environment: environment(port: address.port))
            try await eventually("it holds mails that it can't send") {
                disconnected.logged.contains("waiting for SMTP")
            }
            let healthy = try system.start("notifier", environment: environment(port: server.port))
            try await eventually("all are sent") { try server.report().mails.count >= 20 }
            if isSilent {
                address.setSilent(false)
                try await eventually("it is ready again") { try await disconnected.get("readyz").status == 200 }
            }
            #expect(try Set(server.report().mails.map(\.to)).count == 20)
            #expect(try server.report().mails.count + lost.report().mails.count == 20)
            #expect(![disconnected, healthy].contains { $0.logged.contains("message failed") })
        }
    }

    @Test("a replica whose mail server is down at startup is not ready, and reports the reason")
    func serverDownAtStart() async throws {
        try await TestSystem.with([], hasBrokerUsers: true) { system in
            let notifier = try system.start("notifier", environment: environment(port: 1))
            try await eventually("it answers") {
                let reply = try? await system.client.ask(
                    HealthReporter.notifier.routingKey, HealthQuery(), as: ServiceHealth.self, timeout: .seconds(5))
                guard case .answered(let health) = reply else { return false }
                return health.dependencies.contains { $0.problem != nil }
            }
            #expect(try await notifier.get("readyz").body.contains("SMTP"))
        }
    }
}
