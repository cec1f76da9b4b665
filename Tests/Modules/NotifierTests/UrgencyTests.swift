import CarameloAMQP
import CarameloContract
import CarameloMailServer
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloNotifier

@Suite("Urgent mails", .enabled(if: MailServer.isInstalled, serverIsMissing))
struct UrgencyTests {
    private let server: MailServer
    private let intake = IntakeInMemory()
    private let booked = confirmed(at: Timestamp.now.advanced(bySeconds: -3_600)).on("AV1")

    init() throws { server = try MailServer() }

    /// The queues to which notifier moves an event that has come in a bundle.
    private func targets(of event: some Event) async throws -> [String] {
        let bundled = AMQPDelivery(
            channel: 1, tag: 1, isRedelivered: false, exchange: Exchange.eventBundles, routingKey: event.event,
            message: AMQPMessage(body: JSON.encode(event)))
        let disposition = try await notifications(server).handle(Delivery(bundled, from: "own", epoch: 1))
        guard case .done(let messages, _) = disposition else { return [] }
        return messages.map(\.routingKey)
    }

    @Test("are moved to their queue if booking-intake 0.4 has bundled them, and so are welcome mails")
    func sorting() async throws {
        let moved = booked.on("AV2")
        let urgent: [any Event] = [
            booked.seatLost, booked.change(to: moved, .flightCancelled),
            booked.change(to: booked.on("AV1", hours: 1), .flightRescheduled),
        ]
        for event in urgent { #expect(try await targets(of: event) == ["notifier.resends"]) }
        let ordinary: [any Event] = [
            booked, booked.cancelled(at: .now), booked.change(to: moved, .requested), rejected(.flightCancelled),
        ]
        for event in ordinary { #expect(try await targets(of: event) == ["own"]) }
        let welcome = CustomerRegistered(
            requestID: "request-1", bookingNumber: 1042, occurredAt: .now, email: "juan@example.com",
            passengerName: "Juan Pérez")
        #expect(try await targets(of: welcome) == ["notifier.welcomes"])
    }

    @Test("and other mails in the broker hold a welcome mail back, although connections are free")
    func expensiveWelcomeWaits() async throws {
        let replica = try notifications(server)
        let event = CustomerRegistered(
            requestID: "request-1", bookingNumber: 1042, occurredAt: .now, email: "juan@example.com",
            passengerName: "Juan Pérez")
        let welcome = AMQPDelivery(
            channel: 1, tag: 1, isRedelivered: false, exchange: Exchange.customerEvents, routingKey: event.event,
            message: AMQPMessage(body: JSON.encode(event)))
        replica.backlog.recordMail()
        for ready in [1, 0] {
            await replica.backlog.measure(RecordingBroker(backlogs: [QueueName.notifierSettled: ready]))
            let disposition = try await replica.handle(Delivery(welcome, from: QueueName.notifierWelcomes, epoch: 1))
            #expect(summary(disposition) == (ready > 0 ? "put back" : "done"))
            #expect(try server.report().mails.count == 1 - ready)
        }
    }

    @Test(
        "are followed by an updated confirmation if they overtake it, in the same replica or another",
        arguments: [BookingChanged.Reason.flightCancelled, .flightRescheduled], [true, false])
    func overtakenConfirmation(reason: BookingChanged.Reason, isSameReplica: Bool) async throws {
        let flight = reason == .flightCancelled ? "AV2" : "AV1"
        let current = booked.on(flight, hours: 2)
        intake.store(current)
        let first = try notifications(server, intake: intake)
        _ = try await first.disposition(on: delivery(booked.change(to: current, reason)))
        _ = try await (isSameReplica ? first : notifications(server, intake: intake)).disposition(on: delivery(booked))
        let mails = try server.report().mails
        try #require(mails.count == 2)
        #expect(mails[1].subject.hasSuffix("confirmada") && mails[1].parts[0].text.contains("Tarifa"))
        for mail in mails {
            #expect(mail.parts[0].text.contains("Vuelo: \(flight)\n"))
            #expect(mail.calendar?.contains("DTSTART:20310315T040500Z") == true)
        }
    }

    @Test("do not share their queue with resends")
    func resends() async throws {
        let resend = AMQPDelivery(
            channel: 1, tag: 1, isRedelivered: false, exchange: Exchange.main, routingKey: RoutingKey.mailRequested,
            message: AMQPMessage(body: JSON.encode(MailRequest(id: "again", booking: booked))))
        let disposition = try await notifications(server).handle(
            Delivery(resend, from: QueueName.notifierResends, epoch: 1))
        #expect(published(disposition).map(\.routingKey) == ["notifier.changed"])
    }
}
