import CarameloContract
import CarameloMailServer
import CarameloRuntime
import Testing

@testable import CarameloNotifier

@Suite("A passenger's last mail", .enabled(if: MailServer.isInstalled, serverIsMissing))
struct OutdatedMailTests {
    private let server: MailServer
    private let intake = IntakeInMemory()
    /// Confirmed an hour ago, so that its events are old enough to be checked.
    private let booked = confirmed(at: Timestamp.now.advanced(bySeconds: -3_600)).on("AV1")

    init() throws { server = try MailServer() }

    private func replica() throws -> Notifications { try notifications(server, intake: intake) }
    private func mails() throws -> [ReceivedMail] { try server.report().mails }
    private func states() throws -> [String] { try mails().map { String($0.subject.split(separator: ": ")[1]) } }

    private func calendar(_ property: String) throws -> [String] {
        try mails().flatMap { ($0.calendar ?? "").split(separator: "\r\n") }.filter { $0.hasPrefix(property + ":") }
            .map { String($0.dropFirst(property.count + 1)) }
    }

    @Test("is not preceded by a query if the booking is fresh")
    func fresh() async throws {
        let outcome = confirmed(at: .now).on("AV1")
        intake.stopClock(at: outcome.occurredAt)
        _ = try await replica().handle(delivery(outcome), on: server) { #expect(intake.snapshot.queryCount == 0) }
        #expect(try calendar("SEQUENCE") == ["0"] && calendar("DTSTART") == ["20310315T020500Z"])
    }

    @Test("is not sent if the database has lost the booking")
    func lost() async throws {
        intake.lose(booked.requestID)
        _ = try await replica().disposition(on: delivery(booked))
        #expect(try mails().isEmpty && intake.snapshot.queryCount == 1)
    }

    @Test("is the cancellation, once, in whatever order the events come", arguments: 0..<3)
    func cancelled(_ first: Int) async throws {
        let later = booked.on("AV1", hours: 2)
        intake.store(later.seatLost)
        let events = [
            delivery(booked), delivery(booked.change(to: later, .flightRescheduled)), delivery(later.seatLost),
        ]
        _ = try await replica().handle(Array(events[first...] + events[..<first]))
        #expect(try states() == ["vuelo cancelado"] && calendar("METHOD") == ["CANCEL"])
        #expect(try mails().map(\.messageID) == ["<request-1.cancelled@example.com>"])
    }

    @Test("is an updated confirmation with the price, sent to the current address")
    func updated() async throws {
        var current = booked.on("AV2", hours: -28)
        current.email = "juan2@example.com"
        intake.store(current)
        _ = try await replica().disposition(on: delivery(booked))
        let mail = try #require(try mails().first)
        #expect(mail.to == "juan2@example.com" && mail.subject.hasPrefix("¡SALE ANTES!"))
        #expect(mail.parts[0].text.contains("Tarifa: $ 320.000") && mail.parts[0].text.contains("Vuelo: AV2\n"))
    }

    @Test("warns of an earlier departure that a later change would hide", arguments: [true, false])
    func hiddenEarlier(_ isInOrder: Bool) async throws {
        let (early, current) = (booked.on("AV1", hours: -7), booked.on("AV1", hours: -6))
        intake.store(current)
        let events = [
            delivery(booked.change(to: early, .flightRescheduled)),
            delivery(early.change(to: current, .flightRescheduled, number: 2)),
        ]
        _ = try await replica().handle(isInOrder ? events : events.reversed())
        #expect(try mails().count == (isInOrder ? 1 : 2))
        #expect(try mails().last?.parts[0].text.contains("sale 6 horas ANTES") == true)
    }

    @Test("gets the departure that an event of 0.3 lacks")
    func olderEvent() async throws {
        intake.store(booked)
        var event = booked
        event.departsAt = nil
        _ = try await replica().disposition(on: delivery(event))
        #expect(try mails().map(\.messageID) == ["<request-1.confirmed@example.com>"])
        #expect(try calendar("DTSTART") == ["20310315T020500Z"])
    }

    @Test(
        "is not sent to an erased address, and a welcome mail is dropped after a correction",
        arguments: [nil, "ana@example.com"])
    func erased(_ current: String?) async throws {
        intake.store(confirmed(email: current))
        let welcome = CustomerRegistered(
            requestID: "request-1", bookingNumber: 1042, occurredAt: booked.occurredAt, email: "juan@example.com",
            passengerName: "Juan Pérez")
        _ = try await replica().handle([delivery(booked), delivery(welcome)])
        #expect(try mails().map(\.to) == (current.map { [$0] } ?? []))
    }

    @Test("is not a welcome mail if the booking has been cancelled")
    func lateWelcome() async throws {
        intake.store(booked.seatLost)
        let welcome = CustomerRegistered(
            requestID: "request-1", bookingNumber: 1042, occurredAt: booked.occurredAt, email: "juan@example.com",
            passengerName: "Juan Pérez")
        _ = try await replica().handle([delivery(booked.seatLost), delivery(welcome)])
        #expect(try mails().count == 1 && calendar("STATUS") == ["CANCELLED"])
    }

    @Test("is a follow-up if an outdated mail arrives after another replica's newer mail", arguments: [true, false])
    func race(_ isCancelled: Bool) async throws {
        let (slow, fast) = (try replica(), try replica())
        let current = isCancelled ? booked.seatLost : booked.on("AV1", hours: 2)
        intake.store(current)
        _ = try await fast.disposition(
            on: isCancelled ? delivery(current) : delivery(booked.change(to: current, .flightRescheduled)))
        // The slow replica has queried the booking before the change.
        intake.store(booked)
        let followUps = try await slow.handle(delivery(booked), on: server) { intake.store(current) }
        try #require(followUps.count == 1)
        _ = try await fast.disposition(on: followUps[0].delivered)
        let state = isCancelled ? "vuelo cancelado" : "nueva hora de vuelo"
        #expect(try states() == [state, "confirmada", state])
        #expect(try Set(mails().map(\.messageID)).count == 3)
    }

    @Test("is sent again if an outdated mail may have been sent before a crash")
    func redelivered() async throws {
        intake.store(booked.seatLost)
        _ = try await replica().handle([delivery(booked.seatLost), delivery(JSON.encode(booked), isRedelivered: true)])
        #expect(try states() == ["vuelo cancelado", "vuelo cancelado"])
    }

    @Test("waits for booking-intake without using an attempt, and is then checked", arguments: [2, 30, 3_600])
    func outage(age: Int) async throws {
        intake.store(confirmed(email: nil))
        intake.setOutage(true)
        intake.stopClock(at: booked.occurredAt.advanced(bySeconds: age))
        let copy = try #require(published(try await replica().disposition(on: delivery(booked))).first)
        #expect(copy.exchange == "retry.5s" && copy.delivered.attempts == 0 && !copy.delivered.wasThrottled)
        // A replica with a slow clock does not take the waiting mail for a fresh one.
        intake.stopClock(at: booked.occurredAt)
        #expect(published(try await replica().disposition(on: copy.delivered)).map(\.exchange) == ["retry.5s"])
        intake.setOutage(false)
        #expect(published(try await replica().disposition(on: copy.delivered)).isEmpty)
        #expect(try mails().isEmpty)
    }

    @Test("is sent during an outage if it is fresh, and any replica checks it afterwards")
    func freshInOutage() async throws {
        intake.store(booked.seatLost)
        intake.setOutage(true)
        intake.stopClock(at: booked.occurredAt)
        let check = try #require(published(try await replica().disposition(on: delivery(booked))).first).delivered
        #expect(summary(try await replica().disposition(on: check)) == "for days")
        intake.setOutage(false)
        let followUp = try #require(published(try await replica().disposition(on: check)).first)
        _ = try await replica().disposition(on: followUp.delivered)
        #expect(try states() == ["confirmada", "vuelo cancelado"])
    }

    @Test("is sent again if an outdated mail may have been sent before a crash, also after a retry")
    func retriedInDoubt() async throws {
        let replica = try replica()
        intake.store(booked.seatLost)
        _ = try await replica.disposition(on: delivery(booked.seatLost))
        intake.setOutage(true)
        let retry = try await self.replica().disposition(on: delivery(JSON.encode(booked), isRedelivered: true))
        intake.setOutage(false)
        _ = try await replica.disposition(on: try #require(published(retry).first).delivered)
        #expect(try states() == ["vuelo cancelado", "vuelo cancelado"])
    }

    @Test("updates one calendar entry, also when it is sent again")
    func sequence() async throws {
        let replica = try replica()
        let moved = booked.on("AV2", hours: 5)
        let resend = delivery(JSON.encode(MailRequest(id: "again", booking: moved)), RoutingKey.mailRequested)
        let steps = [
            (booked, delivery(booked)), (moved, delivery(booked.change(to: moved, .flightCancelled))), (moved, resend),
            (moved, resend), (moved.seatLost, delivery(moved.seatLost)),
        ]
        for (current, event) in steps {
            intake.store(current)
            _ = try await replica.disposition(on: event)
        }
        #expect(try states() == ["confirmada", "cambio de vuelo", "confirmada", "vuelo cancelado"])
        #expect(try calendar("UID") == Array(repeating: "booking-1042-request-1@example.com", count: 4))
        let sequences = try calendar("SEQUENCE").compactMap { Int($0) }
        #expect(sequences == Set(sequences).sorted() && sequences.count == 4)
    }

    @Test("repeats no unregistered destination when a rejection is sent again")
    func resentRejection() async throws {
        intake.store(rejected(.expired))
        let request = MailRequest(id: "again", booking: rejected(.expired))
        _ = try await replica().disposition(on: delivery(JSON.encode(request), RoutingKey.mailRequested))
        #expect(try mails().map(\.subject) == ["Reserva 1043: rechazada"])
    }
}
