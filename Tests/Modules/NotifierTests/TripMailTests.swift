import CarameloAMQP
import CarameloContract
import CarameloMailServer
import CarameloSupport
import Testing

@testable import CarameloNotifier
@testable import CarameloRuntime

@Suite("The mail about a trip", .enabled(if: MailServer.isInstalled, serverIsMissing))
struct TripMailTests {
    private let server: MailServer
    private let intake = IntakeInMemory()
    private let family = ["Ana", "Luis", "<b>Eva"].enumerated().map { index, name in
        var booking = confirmed("trip.\(index)", number: 1042 + index, name: name)
            .on(index == 0 ? "BACK" : "OUT", hours: index == 0 ? 99 : 0)
        booking.groupID = "trip"
        return booking
    }

    init() throws {
        server = try MailServer()
        intake.setTrip(family.map(\.requestID))
        for booking in family { intake.store(booking) }
    }

    private func mails() throws -> [ReceivedMail] { try server.report().mails }

    /// The passengers that each mail names.
    private func names() throws -> [[String]] {
        try mails().map { mail in ["Ana", "Luis", "Eva"].filter { mail.parts[0].text.contains($0) } }
    }

    /// Handles each member's event on a new replica, as if it came from the outbox.
    private func deliver(_ members: Int...) async throws {
        for member in members { try await deliver(delivery(family[member])) }
    }

    /// Handles a message on a new replica.
    /// - Returns: the messages that the replica publishes.
    @discardableResult
    private func deliver(_ message: Delivery) async throws -> [OutgoingMessage] {
        let replica = try notifications(server, intake: intake)
        let disposition = try await replica.disposition(on: message)
        await replica.reports.publish()
        #expect(summary(disposition) == "done")
        return published(disposition)
    }

    /// booking-intake's message for the mail about these confirmations.
    private func tripMail(_ outcomes: [BookingOutcome], isRedelivered: Bool = false) -> Delivery {
        var mail = TripMail()
        mail.outcomes = outcomes
        mail.isWholeTrip = true
        return delivery(mail.appended(to: JSON.encode(outcomes[0])), isRedelivered: isRedelivered)
    }

    @Test("is one mail with any replicas, order and duplicates")
    func once() async throws {
        #expect(try await deliver(tripMail(family)).isEmpty)
        try await deliver(tripMail(family, isRedelivered: true))
        try await deliver(2, 0, 1)
        try #require(try names() == [["Ana", "Luis", "Eva"]])
        let mail = try mails()[0]
        #expect(mail.parts[0].text.contains(/(?s)Vuelo OUT.*Luis.*Vuelo BACK.*Ana.*Total: \$ 1\.186\.800/))
        #expect(mail.parts[1].text.contains("&lt;b&gt;Eva"))
        let events = mail.calendarFiles.mapValues { $0.ranges(of: "SEQUENCE:0\r\n").count }
        #expect(events == ["BACK-1042.ics": 1, "OUT-1043.ics": 1, "OUT-1044.ics": 1] && mail.defects.isEmpty)
        #expect(intake.snapshot.reports.map { $0.mails.map(\.requestID) } == [family.map(\.requestID)])
    }

    @Test("keeps its Message-ID when it is sent again")
    func stableID() {
        let parts = family.map(Notification.outcome)
        let id = parts[0].trip(parts, others: OtherBookings(), checkedAt: dawn).id
        #expect(id == parts[1].trip(parts, others: OtherBookings(), checkedAt: evening).id)
        #expect(id != parts[0].trip(parts.dropLast(), others: OtherBookings(), checkedAt: dawn).id)
    }

    @Test("is sent without a query if it is new, and has the same Message-ID after a query")
    func newMail() async throws {
        intake.stopClock(at: .now)
        let outcomes = family.map { member in
            var outcome = confirmed(member.requestID, number: member.bookingNumber, at: intake.now)
            outcome.groupID = "trip"
            intake.store(outcome)
            return outcome
        }
        intake.setOutage(true)
        try await deliver(tripMail(outcomes))
        intake.setOutage(false)
        try await deliver(tripMail(outcomes, isRedelivered: true))
        #expect(try mails().count == 2 && Set(mails().map(\.messageID)).count == 1)
    }

    @Test("reaches the other members if the first member is cancelled")
    func firstCancelled() async throws {
        intake.cancelLater(family[0])
        try await deliver(tripMail(family))
        #expect(try names() == [["Luis", "Eva"]])
    }

    @Test("reaches the last member if the other members are cancelled")
    func lastMember() async throws {
        for member in family.dropLast() { intake.cancelLater(member) }
        try await deliver(tripMail(family))
        #expect(try names() == [["Eva"]])
    }

    @Test("stays one mail while it waits for booking-intake")
    func outage() async throws {
        intake.setOutage(true)
        let copies = try await deliver(tripMail(family))
        try #require(try copies.count == 1 && mails().isEmpty)
        intake.setOutage(false)
        try await deliver(copies[0].delivered)
        #expect(try names() == [["Ana", "Luis", "Eva"]])
    }

    @Test(
        "wishes a good trip only while one of its flights is ahead",
        arguments: [(-1, true), (1, true), (100_000, false)])
    func departed(hours: Int, isAhead: Bool) async throws {
        intake.stopClock(at: evening.advanced(bySeconds: hours * 3_600))
        try await deliver(tripMail(family))
        let ending = isAhead ? "¡Buen viaje!" : "La hora de salida ya pasó."
        #expect(
            try mails().map { $0.parts[0].text.contains("Sus 3 reservas están confirmadas. \(ending)\n") } == [true])
    }

    @Test("is split into its events if the first member has another address")
    func split() async throws {
        var moved = family[0]
        moved.email = "other@example.com"
        intake.store(moved)
        let events = try await deliver(tripMail(family))
        #expect(events.map(\.message.body) == family.map { JSON.encode($0) })
        #expect(try mails().isEmpty && events.allSatisfy { $0.routingKey == QueueName.notifierSettled })
    }

    @Test(
        "is followed up before the acknowledgement if a replica may have sent it after a member's cancellation",
        arguments: [true, false])
    func inDoubt(isReportedAsSent: Bool) async throws {
        if isReportedAsSent { try await deliver(tripMail(family)) }
        intake.cancelLater(family[1])
        let messages = try await deliver(tripMail(family, isRedelivered: true))
        #expect(try followUps(in: messages).map(\.booking.requestID) == ["trip.1"])
    }

    @Test("announces an earlier departure once, and says what remains booked")
    func rescheduled() async throws {
        let changes = family.dropFirst().map { $0.change(to: $0.on("OUT", hours: -2), .flightRescheduled) }
        for member in family.dropFirst() { intake.store(member.on("OUT", hours: -2)) }
        intake.setChanges(changes)
        for change in changes + changes { try await deliver(delivery(change)) }
        try #require(try names() == [["Ana", "Luis", "Eva"]])
        let mail = try mails()[0]
        #expect(mail.subject == "¡SALE ANTES! Reserva 1043 a San Andrés y 1 más: nueva hora de vuelo")
        #expect(mail.parts[0].text.contains(/(?s)Salida anterior.*Luis.*Sigue reservado: Vuelo BACK.*Ana/))
        #expect(Set(mail.calendarFiles.keys) == ["OUT-1043.ics", "OUT-1044.ics"])
    }

    @Test("reports the largest exchange in messages that booking-intake accepts")
    func largeReport() async {
        let parts = (1...100).map { Notification.outcome(confirmed("r\($0)", number: $0)) }
        let reporter = MailReporter(intake)
        reporter.add(parts[0].trip(parts, others: OtherBookings(), checkedAt: dawn), reason: nil)
        await reporter.publish()
        #expect(intake.snapshot.reports.map { $0.mails.map(\.bookingNumber) } == [Array(1...64), Array(65...100)])
    }

    @Test("reaches the other members after the first member has had a mail of its own")
    func afterSingleMail() async throws {
        intake.setTrip([])
        try await deliver(0)
        intake.setTrip(family.map(\.requestID))
        try await deliver(1, 2)
        try #require(try names() == [["Ana"], ["Ana", "Luis", "Eva"]])
        #expect(try mails()[1].parts[0].text.contains(/(?s)Sus 2 reservas.*Sigue reservado: Vuelo BACK.*Ana/))
    }

    @Test("is followed up once if its members changed while it was sent")
    func followUp() async throws {
        let replica = try notifications(server, intake: intake)
        let messages = try await replica.handle(delivery(family[0]), on: server) {
            for member in family.dropFirst() { intake.store(member.seatLost) }
        }
        #expect(try followUps(in: messages).map(\.booking.requestID) == ["trip.1"])
    }

    @Test("is followed up for each transaction that has changed a member while it was sent")
    func severalTransactions() async throws {
        let moved = family[0].on("BACK", hours: 98)
        var messages = try await notifications(server, intake: intake).handle(delivery(family[0]), on: server) {
            intake.store(moved)
            intake.store(family[1].seatLost)
        }
        intake.setChanges([family[0].change(to: moved, .flightRescheduled)])
        var corrected: [String] = []
        while let message = messages.popLast() {
            let followUp = try followUps(in: [message])[0]
            if followUp.unchecked == nil { corrected.append(followUp.booking.requestID) }
            messages += try await deliver(message.delivered)
        }
        #expect(corrected == ["trip.0", "trip.1"])
    }

    @Test("warns the others if the first member's cancellation has overlapped the change")
    func overlap() async throws {
        var mail = TripMail()
        mail.changes = family.dropFirst().map { $0.change(to: $0.on("OUT", hours: -2), .flightRescheduled) }
        intake.cancelLater(family[1])
        intake.store(family[2].on("OUT", hours: -2))
        // The reply about the first member describes the cancellation's transaction.
        intake.setChanges([])
        let events = try await deliver(delivery(mail.appended(to: JSON.encode(mail.changes[0])), "booking.changed"))
        intake.setChanges(mail.changes)
        for event in events { try await deliver(event.delivered) }
        #expect(try mails().map { $0.subject.hasPrefix("¡SALE ANTES!") } == [true])
    }

    @Test("warns if one of its flights was replaced by an earlier flight")
    func moved() async throws {
        intake.store(family[0].moved(from: "LATE", hours: 102))
        try await deliver(0)
        let mail = try #require(try mails().first)
        #expect(mail.subject.hasPrefix("¡SALE ANTES!") && mail.subject.hasSuffix("con cambio de vuelo"))
        #expect(mail.parts[0].text.contains("Vuelo BACK a San Andrés. ATENCIÓN: ahora sale 3 horas ANTES"))
    }

    @Test("names the departure that a member's seat was held for", arguments: [2, -2])
    func heldDeparture(hours: Int) async throws {
        var member = family[2]
        member.heldDepartsAt = evening.advanced(bySeconds: hours * 3_600)
        member.language = "en"
        intake.store(member)
        try await deliver(0)
        let mail = try #require(try mails().first)
        #expect(mail.subject.hasPrefix("EARLIER DEPARTURE!") == (hours > 0) && mail.subject.hasSuffix("confirmed"))
        #expect(mail.parts[0].text.contains("Your flight OUT to San Andrés departs at another time."))
        #expect(mail.parts[0].text.contains("Departure before: Friday, March 14, 2031, \(9 + hours):05 PM"))
    }
}
