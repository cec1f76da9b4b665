import CarameloAMQP
import CarameloContract
import CarameloMailServer
import CarameloRuntime
import CarameloSMTP
import Logging
import Testing

@testable import CarameloNotifier

@Suite("Mailing", .enabled(if: MailServer.isInstalled, serverIsMissing))
struct NotificationTests {
    @Test("An outcome and a welcome arrive")
    func arrive() async throws {
        let server = try MailServer()
        defer { server.stop() }
        let customer = CustomerRegistered(
            requestID: "request-1", bookingNumber: 1042, occurredAt: dawn, email: "juan@example.com",
            passengerName: "Juan Pérez")
        let notifications = try notifications(server)
        try await notifications.prepare()
        let dispositions = try await notifications.handle([delivery(confirmed()), delivery(customer)])
        #expect(dispositions.map(summary) == ["done", "done"])
        let mails = try server.report().mails
        #expect(mails.map(\.messageID) == ["<request-1.confirmed@example.com>", "<request-1.customer@example.com>"])
        #expect(mails.map(\.subject) == ["Reserva 1042 a San Andrés: confirmada", "Le damos la bienvenida a Caramelo"])
        #expect(mails.allSatisfy { $0.toName == "Juan Pérez" && $0.date == "2026-11-21T10:00:00+00:00" })
        #expect(mails[0].parts[0].text.contains("\nTotal: $ 395.600\n"))
        #expect(mails[0].parts[1].text.contains("<td style=\"padding:.2em 0\">$ 395.600</td>"))
    }

    @Test("A reason from a later version causes a dead letter instead of a mail")
    func laterReason() async throws {
        var outcome = rejected(.expired)
        outcome.reason = "no_visa"
        let change = BookingChanged(
            confirmed(), at: dawn, departsAt: nil, change: 1, reason: .requested, before: .init())
        let body = String(decoding: JSON.encode(change), as: UTF8.self).replacing("requested", with: "upgraded")
        for message in [delivery(outcome), delivery(Array(body.utf8), change.event)] {
            await #expect(throws: Unreadable.self) { try await notifications(nil).handle(message) }
        }
    }

    @Test("Each message of a batch has its own disposition")
    func batch() async throws {
        let server = try MailServer()
        defer { server.stop() }
        let emails: [String?] = [
            "a@example.com", "refused@example.com", "later@example.com", "no good@example.com", "josé@example.com", nil,
            "unwanted@example.com", "b@example.com",
        ]
        let batch =
            emails.enumerated().map { delivery(confirmed("request-\($0.offset)", email: $0.element)) }
            + [delivery(Array("no JSON".utf8)), delivery(confirmed(String(repeating: "x", count: 300)))]
        let dispositions = try await notifications(server).handle(batch)
        #expect(
            dispositions.map(summary) == [
                "done", "for days", "for days", "recipient_refused", "for days", "done", "for days",
                "done", "not_json_object", "unexpected_fields",
            ])
        #expect(try server.report().mails.map(\.to) == ["a@example.com", "b@example.com"])
    }

    @Test(
        "A refused mail becomes a dead letter after its retries, if other mails are accepted",
        arguments: [("refused", "recipient_refused"), ("josé", "recipient_refused"), ("unwanted", "mail_refused")])
    func finalRefusal(name: String, reason: String) async throws {
        let server = try MailServer()
        defer { server.stop() }
        let intake = IntakeInMemory()
        let notifications = try notifications(server, intake: intake)
        var message = AMQPMessage(body: JSON.encode(confirmed(email: name + "@example.com")))
        message.headers[FailureHeader.attempts] = .int(3)
        let neverRefused = OutgoingMessage(to: "", routingKey: QueueName.notifierSettled, message: message).delivered
        message.headers[FailureHeader.lastError] = .text(Deferral.server.error("550 No"))
        let retry = OutgoingMessage(to: "", routingKey: QueueName.notifierSettled, message: message).delivered
        #expect(summary(try await notifications.disposition(on: retry)) == "for days")
        _ = try await notifications.handle(["a", "b"].map { delivery(confirmed($0, email: $0 + "@example.com")) })
        #expect(summary(try await notifications.disposition(on: neverRefused)) == "for days")
        #expect(summary(try await notifications.disposition(on: retry)) == reason)
        await notifications.finish()
        #expect(intake.snapshot.reports.flatMap(\.mails).last?.reason == reason)
    }

    @Test("Mails that were sent before the server failed are not sent again")
    func failsMidway() async throws {
        let server = try MailServer()
        defer { server.stop() }
        let notifications = try notifications(server)
        let good = [1, 2].map { delivery(confirmed("request-\($0)")) }
        let closing = delivery(confirmed("request-3", email: "closing@example.com"))
        for _ in 1...2 {
            await #expect(throws: DependencyUnavailable.self) { try await notifications.handle(good + [closing]) }
        }
        _ = try await notifications.handle(good)
        #expect(try server.report().mails.count == 2)
    }

    @Test("A mail that the server does not confirm is retried with the short schedule")
    func unanswered() async throws {
        let server = try MailServer()
        defer { server.stop() }
        let lost = delivery(confirmed(email: "lost@example.com"))
        let copy = try #require(published(try await notifications(server).disposition(on: lost)).first).delivered
        #expect(copy.mayHaveBeenSent)
        #expect(try await notifications(server).handle([copy]).map(summary) == ["later"])
    }

    @Test("Test bookings are mailed only on request", arguments: [false, true])
    func testBookings(isRequested: Bool) async throws {
        let server = try MailServer()
        defer { server.stop() }
        let ordinary = ["p1.c7@example.com", "p1.caramelo-test-7@airline.example"]
        let emails = ordinary + ["p1.caramelo-test-7@example.com", "P2.CARAMELO-TEST-7@example.com"]
        _ = try await notifications(server, isRequested ? ["MAIL_TEST_BOOKINGS": "1"] : [:])
            .handle(emails.enumerated().map { delivery(confirmed("request-\($0.offset)", email: $0.element)) })
        #expect(try server.report().mails.map(\.to) == (isRequested ? emails : ordinary))
    }

    @Test("Mails beyond an address's hourly limit become dead letters, and unsent mails do not count")
    func limit() async throws {
        let server = try MailServer()
        defer { server.stop() }
        let notifications = try notifications(server, ["MAIL_HOURLY_LIMIT": "2"])
        let emails = [
            "later@example.com", "later@example.com", "later@example.com", "a@example.com", "A@example.com",
            "a@Example.com", "b@example.com",
        ]
        let batch = emails.enumerated().map { delivery(confirmed("request-\($0.offset)", email: $0.element)) }
        let dispositions = try await notifications.handle(batch)
        #expect(
            dispositions.map(summary) == ["for days", "for days", "for days", "done", "done", "hourly_limit", "done"])
        #expect(try server.report().mails.map(\.to) == ["a@example.com", "A@example.com", "b@example.com"])
    }

    @Test("EHLO uses the sender's domain if the host name has no domain")
    func clientName() async throws {
        let server = try MailServer(#"{"needs_domain": true}"#)
        defer { server.stop() }
        #expect(try await notifications(server).handle([delivery(confirmed())]).map(summary) == ["done"])
        #expect(
            try await notifications(server, ["MAIL_HELO": "notifier"]).handle([delivery(confirmed())]).map(summary) == [
                "for days"
            ])
    }

    @Test("An unavailable server is reported as an unavailable dependency")
    func unavailable() async throws {
        // Avoid a port that was in use before, because the server of another test could get it.
        let notifications = try notifications(
            nil, ["SMTP_URL": "smtp://127.0.0.1:1", "MAIL_FROM": "bookings@example.com"])
        let error = await #expect(throws: DependencyUnavailable.self) { try await notifications.prepare() }
        #expect(error?.name == "SMTP")
        await #expect(throws: DependencyUnavailable.self) { try await notifications.handle([delivery(confirmed())]) }
        // An event without an address needs no server.
        let dispositions = try await notifications.handle([delivery(confirmed(email: nil))])
        #expect(dispositions.map(summary) == ["done"])
    }
}

@Suite("Settings of notifier")
struct SettingsTests {
    @Test("MAIL_WITHOUT_SERVER is wait or log, and wait by default")
    func withoutServer() throws {
        func setting(_ value: String?) throws -> MailWithoutServer {
            try MailWithoutServer(try Settings { $0 == "MAIL_WITHOUT_SERVER" ? value : nil })
        }
        #expect(try [nil, "", "wait", "log"].map(setting) == [.wait, .wait, .wait, .log])
        let error = #expect(throws: ConfigurationError.self) { try setting("drop") }
        #expect(error?.variable == "MAIL_WITHOUT_SERVER")
    }

    @Test("The handler without a mail server only logs")
    func logOnly() async throws {
        let notifications = try notifications(nil)
        #expect(notifications.mailer == nil && notifications.batchLimit == 256)
        try await notifications.prepare()
        let dispositions = try await notifications.handle([delivery(confirmed()), delivery(Array("[]".utf8))])
        #expect(dispositions.map(summary) == ["done", "not_json_object"])
    }

    @Test(
        "The error for an invalid value names its variable",
        arguments: [
            ("SMTP_URL", "http://mail"), ("SMTP_URL", "smtp://mail?starttls=maybe"), ("MAIL_FROM", ""),
            ("MAIL_FROM", "Caramelo"), ("MAIL_FROM", "josé@example.com"), ("NOTIFY_LOCALE", "fr"),
            ("MAIL_COMMENT_URL", "example.com/comment"), ("MAIL_CONTACT", String(repeating: "x", count: 301)),
            ("REPORT_TIME_ZONE", "Mars/Olympus"),
            ("MAIL_HELO", "my host"), ("MAIL_HELO", "a/b"), ("MAIL_HOURLY_LIMIT", "0"), ("MAIL_CONNECTIONS", "0"),
            ("NOTIFY_TIME_ZONE", "Mars/Olympus"), ("NOTIFY_TIME_ZONE", "../zone"), ("TLS_CA_FILE", "/no/such/file"),
        ])
    func wrong(_ variable: String, _ value: String) {
        let right = ["SMTP_URL": "smtp://mail", "MAIL_FROM": "bookings@example.com"]
        let error = #expect(throws: ConfigurationError.self) {
            try mailSettings(right.merging([variable: value]) { $1 })
        }
        #expect(error?.variable == variable)
    }

    @Test("Logs mask customers' addresses, also in a server's reply")
    func masked() {
        #expect(Notification.outcome(confirmed()).metadata["email"] == "j***@example.com")
        #expect(Notification.outcome(confirmed(email: "no good@example.com")).metadata["email"] == "n***@example.com")
        #expect(Notification.outcome(confirmed(email: nil)).metadata["email"] == "-")
        let reply = "550 5.1.1 <juan.p+x@example.com>: unknown (juan@other.example) at 10 @ night"
        #expect(reply.withMaskedAddresses == "550 5.1.1 <j***@example.com>: unknown (j***@other.example) at 10 @ night")
    }

    @Test("Valid values are accepted")
    func right() throws {
        let mail = try #require(
            try mailSettings([
                "SMTP_URL": "smtp://user:word@mail:587", "MAIL_FROM": "Caramelo <bookings@example.com>",
                "NOTIFY_LOCALE": "en",
            ]))
        #expect(mail.sender.name == "Caramelo" && mail.style.wording.language == "en")
    }

    @Test("The mail limit counts each hour separately, in any order")
    func hours() {
        let limit = MailLimit(1, around: dawn)
        func admit(_ minutes: Int) -> Bool { limit.admit("a@b", at: dawn.advanced(bySeconds: minutes * 60)) }
        #expect([0, 29, 31, -29, -1_440, 89, 91].map(admit) == [true, false, true, false, true, false, true])
        limit.release("a@b", at: dawn)
        #expect([31, 1, 2].map(admit) == [false, true, false])
    }

    @Test("Only the most recent ids are remembered")
    func recent() {
        var recent = Recent<Int, Bool>(capacity: 2)
        for id in [1, 2, 3, 4, 5] { recent[id] = true }
        #expect((1...5).filter { recent[$0] != nil } == [3, 4, 5])
    }
}
