import CarameloContract
import CarameloMailServer
import CarameloRuntime
import Testing

@testable import CarameloNotifier

@Suite("The result of a mail", .enabled(if: MailServer.isInstalled, serverIsMissing))
struct MailReportTests {
    private let server: MailServer
    private let intake = IntakeInMemory()

    init() throws { server = try MailServer() }

    private var reports: [String] {
        intake.snapshot.reports.flatMap(\.mails).map { "\($0.requestID) \($0.mail) \($0.reason ?? "sent")" }
    }

    @Test("is reported once and without personal data, also after the broker has refused it")
    func reported() async throws {
        let notifications = try notifications(server, intake: intake)
        let events = ["juan", "later", "later", "refused"].map { name in
            delivery(confirmed(name == "juan" ? "r0" : name, email: name + "@example.com"))
        }
        let welcome = CustomerRegistered(
            requestID: "r0", bookingNumber: 1042, occurredAt: dawn, email: "juan@example.com", passengerName: "Juan")
        _ = try await notifications.handle(events + [delivery(welcome)])
        intake.setOutage(true)
        await notifications.reports.publish()
        intake.setOutage(false)
        await notifications.finish()
        #expect(
            reports == ["r0 confirmed sent", "later confirmed put_off", "refused confirmed put_off"])
        let body = String(decoding: JSON.encode(try #require(intake.snapshot.reports.first)), as: UTF8.self)
        #expect(!body.contains("@") && !body.lowercased().contains("juan"))
    }

    @Test("is not reported if mails are only logged, and the health reply says so")
    func logged() async throws {
        let notifications = try notifications(nil, intake: intake)
        _ = try await notifications.disposition(on: delivery(confirmed()))
        await notifications.finish()
        var health = ServiceHealth(of: .notifier)
        await notifications.describe(&health)
        #expect(reports.isEmpty && intake.snapshot.queryCount == 0)
        #expect(health.dependencies.map(\.note) == ["SMTP_URL is not set: mails are only logged"])
        #expect(health.dependencies.map(\.problem) == [nil] && health.hasMailServer == false)
    }

    @Test("shows in the service's health")
    func health() async throws {
        let notifications = try notifications(server)
        func state(after name: String) async -> ServiceHealth.Dependency? {
            _ = try? await notifications.disposition(on: delivery(confirmed(name, email: name + "@example.com")))
            var health = ServiceHealth(of: .notifier)
            await notifications.describe(&health)
            return health.dependencies.first
        }
        #expect(await state(after: "later")?.note?.contains("451 4.2.0") == true)
        let working = try #require(await state(after: "juan"))
        #expect(working.note == nil && working.hasSucceeded(withinMilliseconds: .max))
        server.stop()
        #expect(await state(after: "ana")?.problem != nil)
    }

    @Test("follows the hourly limit: first mails become dead letters, and the airline's changes are always sent")
    func limit() async throws {
        let notifications = try notifications(server, ["MAIL_HOURLY_LIMIT": "1"], intake: intake)
        let (a, b, c) = (confirmed("a").on("AV1"), confirmed("b").on("AV1"), confirmed("c").on("AV1"))
        let dispositions = try await notifications.handle([
            delivery(a), delivery(b), delivery(c),
            delivery(a.change(to: a.on("AV2"), .requested)), delivery(a.cancelled(at: dawn)),
            delivery(b.change(to: b.on("AV1", hours: 1), .flightRescheduled)), delivery(b.seatLost),
            delivery(c.change(to: c.on("AV2"), .flightCancelled)),
        ])
        #expect(
            dispositions.map(summary) == [
                "done", "hourly_limit", "hourly_limit", "for days", "for days", "done", "done", "done",
            ])
        await notifications.reports.publish()
        #expect(
            reports == [
                "a confirmed sent", "b confirmed hourly_limit", "c confirmed hourly_limit", "a changed put_off",
                "a cancelled put_off", "b changed sent", "b cancelled sent", "c changed sent",
            ])
    }

    @Test("is no flood if the mails were caused in different hours")
    func backlog() async throws {
        let events = [1, 2, 3, 3].enumerated().map { confirmed("r\($0)", at: dawn.advanced(bySeconds: -$1 * 3_600)) }
        let dispositions = try await notifications(server, ["MAIL_HOURLY_LIMIT": "1"]).handle(
            events.map { delivery($0) })
        #expect(dispositions.map(summary) == ["done", "done", "done", "hourly_limit"])
    }

    @Test("counts in a later hour once the limit has deferred it")
    func deferredByLimit() async throws {
        let notifications = try notifications(server, ["MAIL_HOURLY_LIMIT": "1"], intake: intake)
        let cancellations = ["a", "b", "c"].map { confirmed($0).cancelled(at: dawn) }
        for cancellation in cancellations { intake.store(cancellation) }
        let events = cancellations.map { delivery($0) }
        intake.stopClock(at: dawn)
        let first = try await notifications.handle(events)
        try #require(first.map(summary) == ["done", "for days", "for days"])
        let retries = zip(events, first).dropFirst().compactMap(retry)
        #expect(try await notifications.handle(retries).map(summary) == ["for days", "for days"])
        intake.stopClock(at: dawn.advanced(bySeconds: 3_600))
        #expect(try await notifications.handle(retries).map(summary) == ["done", "for days"])
    }

    @Test("has the contact as Reply-To, if the contact is an address")
    func replies() async throws {
        for contact in ["Ayuda <ayuda@example.com>", "601 555 0100"] {
            _ = try await notifications(server, ["MAIL_CONTACT": contact]).disposition(on: delivery(confirmed()))
        }
        #expect(try server.report().mails.map(\.replyTo) == ["Ayuda <ayuda@example.com>", nil])
    }
}
