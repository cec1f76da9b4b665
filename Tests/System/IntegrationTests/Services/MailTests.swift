import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloMailServer
import CarameloSupport
import Foundation
import Testing

@Suite(
    "Mails", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"),
    .enabled(if: MailServer.isInstalled, "\(MailServer.hint)"))
struct MailTests {
    func environment(_ server: MailServer) -> [String: String] {
        ["SMTP_URL": "smtp://127.0.0.1:\(server.port)", "MAIL_FROM": "Caramelo <bookings@example.com>"]
    }

    /// Sends requests that are rejected, each of which causes one mail, and waits for their outcomes.
    @discardableResult
    func causeMails(to addresses: [String], _ system: TestSystem) throws -> [[UInt8]] {
        var raw = try RawChannel(system.amqpURL)
        try raw.listen("outcomes", to: "booking_notifications")
        for address in addresses {
            var request = SampleRequest()
            (request.destination, request.email) = ("Atlantis", address)
            try raw.publish(request.body, key: "booking.request")
        }
        // The requests are queued before booking-intake starts, so their outcomes are bundled.
        try system.start("booking-intake")
        return try raw.take(addresses.count).map(\.message.body)
    }

    @Test("that a server accepts slowly delay neither other mails nor shutdown")
    func slowServer() async throws {
        let server = try MailServer(#"{"slow": 10}"#)
        defer { server.stop() }
        try await TestSystem.with(["notifier"], environment: environment(server)) { system in
            try causeMails(to: ["slow", "a", "b", "c", "d", "e", "f"].map { "\($0)@example.com" }, system)
            try await eventually("all mails but the slow one arrive") { try server.report().mails.count == 6 }
            let first = system.replicas(of: "notifier")[0]
            first.signal(SIGTERM)
            #expect(await first.end() == 0)
            #expect(!first.logged.contains("stopped with unfinished messages"))
            try system.start("notifier")
            try await eventually("the slow mail arrives") { try server.report().mails.count > 6 }
            #expect(
                try server.report().mails.map(\.to).sorted()
                    == ["a", "b", "c", "d", "e", "f", "slow"].map { "\($0)@example.com" })
        }
    }

    @Test("are sent once if their event arrives twice")
    func duplicateEvent() async throws {
        let server = try MailServer()
        defer { server.stop() }
        try await TestSystem.with(["notifier"], environment: environment(server)) { system in
            let body = try causeMails(to: ["a@example.com"], system)[0]
            let part = Bundle.Part(messageID: nil, correlationID: nil, traceparent: nil, tracestate: nil, body: body)
            let event = try #require(Bundle.encode([part]).first)
            var raw = try RawChannel(system.amqpURL)
            try await eventually("the mail arrives") { try server.report().mails.count == 1 }
            try raw.publish(event, to: "event_bundles", key: "bundled.booking.rejected")
            let notifier = system.replicas(of: "notifier")[0]
            try await eventually("the copy is handled") {
                try notifier.logged.contains("it is a duplicate") || server.report().mails.count > 1
            }
            #expect(try server.report().mails.count == 1)
        }
    }

    @Test("that are queued are not sent to a person who has since been erased")
    func erasedRecipient() async throws {
        let server = try MailServer()
        defer { server.stop() }
        let services = ["booking-intake", "pricing", "dead-letter"]
        try await TestSystem.with(services, hasBrokerUsers: true, environment: environment(server)) { system in
            for name in ["ana", "luis"] {
                var request = SampleRequest()
                request.email = name + "@example.com"
                #expect(try await system.book(request).status == .confirmed)
            }
            #expect(try await system.ask("customer.forget", #"{"email": "ana@example.com"}"#).bookings == 1)
            try await Task.sleep(for: .seconds(5))
            let notifier = try system.start("notifier")
            try await eventually("both confirmations and welcomes are handled") {
                try notifier.logged.ranges(of: "has been erased").count + server.report().mails.count >= 4
            }
            #expect(try server.report().mails.map(\.to) == ["luis@example.com", "luis@example.com"])
        }
    }

    @Test("wait for booking-intake, and are then sent unless their address was erased")
    func outage() async throws {
        let server = try MailServer()
        defer { server.stop() }
        try await TestSystem.with(["dead-letter"], environment: environment(server)) { system in
            var retries = try RawChannel(system.amqpURL)
            try retries.listen("watch", to: "retry.3s")
            let outcome = try JSON.decode(
                BookingOutcome.self, from: causeMails(to: ["ana@example.com", "luis@example.com"], system)[1])
            #expect(try await system.ask("customer.forget", #"{"email": "ana@example.com"}"#).bookings == 1)
            let intake = system.replicas(of: "booking-intake")[0]
            intake.signal(SIGTERM)
            await intake.end()
            try await eventually("the events are not fresh") {
                Timestamp.now > outcome.occurredAt.advanced(bySeconds: 2)
            }
            let notifier = try system.start("notifier")
            _ = try retries.take(2)
            #expect(try server.report().mails.isEmpty)
            try system.start("booking-intake")
            try await eventually("both mails are handled") {
                try notifier.logged.contains("has been erased") && !server.report().mails.isEmpty
            }
            #expect(try server.report().mails.map(\.to) == ["luis@example.com"])
        }
    }

    @Test("go to a corrected address, are resent on request, and appear in the booking's history")
    func correctedAddress() async throws {
        let server = try MailServer()
        defer { server.stop() }
        let services = ["booking-intake", "pricing", "notifier"]
        try await TestSystem.with(services, hasBrokerUsers: true, environment: environment(server)) { system in
            var request = SampleRequest()
            request.email = "refused@example.com"
            let id = try await system.book(request).requestID
            func expectLast(_ steps: String...) async throws {
                try await eventually(steps.joined(separator: " or ")) {
                    guard case .answered(let history) = try await system.client.ask(HistoryQuery(requestID: id)) else {
                        return false
                    }
                    return history.steps.suffix(1).contains { steps.contains("\($0.step) \($0.mail ?? "")") }
                }
            }
            try await expectLast("mail_failed confirmed")
            _ = try await system.client.ask(BookingChange(requestID: id, email: "ana@example.com"))
            // A retry of the refused confirmation can come first, and then replaces the mail about the change.
            try await expectLast("mailed changed", "mailed confirmed")
            _ = try await system.client.ask(BookingResend(requestID: id))
            try await expectLast("mailed resent")
            let mails = try server.report().mails
            #expect(mails.map(\.to) == ["ana@example.com", "ana@example.com"])
            #expect(mails.allSatisfy { $0.subject.hasSuffix("confirmada") && $0.parts[0].text.contains("Tarifa") })
        }
    }

    @Test("never contain an unregistered destination")
    func unknownDestinations() async throws {
        let server = try MailServer()
        defer { server.stop() }
        try await TestSystem.with(["booking-intake", "notifier"], environment: environment(server)) { system in
            var raw = try RawChannel(system.amqpURL)
            let faults = [#", "expires_at": "2020-01-01T00:00:00Z""#, #", "flight_id": """#]
            for (destination, faults) in [("Visit www.example.net", faults + [""]), ("Cali", faults)] {
                for fault in faults {
                    var request = SampleRequest()
                    request.destination = destination
                    request.more = fault
                    try raw.publish(request.body, key: "booking.request")
                }
            }
            try await eventually("the mails") { try server.report().mails.count == 5 }
            let texts = try server.report().mails.map { $0.subject + $0.parts.map(\.text).joined() }
            #expect(!texts.contains { $0.contains("example") || $0.contains("Visit") })
            #expect(texts.count { $0.contains("Cali") } == 2)
        }
    }

    @Test("that a server defers are retried for days, and counted separately")
    func deferredMail() async throws {
        let server = try MailServer()
        defer { server.stop() }
        try await TestSystem.with(["pricing"], environment: environment(server)) { system in
            let body = try causeMails(to: ["later@example.com"], system)[0]
            // Only the copies with earlier attempts reach notifier.
            var drain = try RawChannel(system.amqpURL)
            try drain.consume("notifier.settled")
            _ = try drain.take(1)
            drain.close()
            let notifier = try system.start("notifier")
            var raw = try RawChannel(system.amqpURL)
            try raw.listen("watch", to: "retry.1min")
            for attempts in [5, 600] {
                try raw.publish(
                    body, to: "", key: "notifier.settled",
                    headers: ["caramelo-attempts": .int(Int64(attempts))])
            }
            let messages = try raw.take(2).map(\.message)
            #expect(messages.compactMap { $0.headers["caramelo-attempts"]?.int }.sorted() == [6, 601])
            let metrics = try await notifier.get("metrics").body
            #expect(metrics.contains(#"caramelo_put_off_messages_total{queue="notifier.settled"} 2"#))
            #expect(!metrics.contains("caramelo_retried_messages_total{"))
        }
    }
}
