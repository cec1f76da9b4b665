import CarameloContract
import CarameloMailServer
import CarameloRuntime
import Testing

@testable import CarameloNotifier

@Suite("Mails about sales", .enabled(if: MailServer.isInstalled, serverIsMissing))
struct SaleMailTests {
    private func mails(for deliveries: Delivery...) async throws -> [ReceivedMail] {
        let server = try MailServer()
        let replica = try notifications(server, ["MAIL_FROM": "Aerolínea Sur <sur@example.com>"])
        #expect(try await replica.handle(deliveries).allSatisfy { summary($0) == "done" })
        return try server.report().mails
    }

    @Test("show the route and the airline in the booking's language")
    func route() async throws {
        var booking = confirmed().on("AV1")
        booking.origin = "Leticia"
        booking.arrivesAt = evening.advanced(bySeconds: 3_600)
        booking.language = "en"
        var welcome = CustomerRegistered(
            requestID: "request-1", bookingNumber: 1042, occurredAt: dawn, email: "a@example.com", passengerName: "Ana")
        welcome.language = "en"
        let mails = try await mails(for: delivery(booking), delivery(welcome))
        try #require(
            mails.map(\.subject) == ["Booking 1042 from Leticia to San Andrés: confirmed", "Welcome to Aerolínea Sur"])
        #expect(mails[0].parts[0].text.contains("Arrival: Friday, March 14, 2031, 10:05 PM"))
        #expect(mails[0].calendar?.contains("DTEND:20310315T030500Z\r\nLOCATION:Leticia\r\n") == true)
    }

    @Test("explain a closed sale, and are not sent for a changed price")
    func rejections() async throws {
        var (closed, repriced) = (rejected(.flightFull), rejected(.flightFull))
        closed.reason = "sale_closed"
        repriced.reason = "price_changed"
        let mails = try await mails(for: delivery(repriced), delivery(closed))
        #expect(mails.map { $0.parts[0].text.contains("no está a la venta") } == [true])
    }

    @Test("are not sent for a change of only the phone number and the language")
    func contactDetails() async throws {
        var before = BookingChanged.Before()
        before.phone = "300"
        before.language = "en"
        let silent = BookingChanged(
            confirmed(), at: dawn, departsAt: nil, change: 1, reason: .requested, before: before)
        before.passengerName = "Jaun"
        let renamed = BookingChanged(
            confirmed(), at: dawn, departsAt: nil, change: 2, reason: .requested, before: before)
        let mails = try await mails(for: delivery(silent), delivery(renamed))
        #expect(mails.map { $0.parts[0].text.contains("Jaun") } == [true])
    }

    @Test("say that a pending booking was moved")
    func moved() throws {
        let booking = confirmed().on("AV2").moved(from: "AV1", hours: 33)
        let mail = try text(.outcome(booking), "en")
        #expect(mail.subject == "EARLIER DEPARTURE! Booking 1042 to San Andrés: confirmed on another flight")
        for words in ["33 hours EARLIER", "had to cancel", "moved you to flight AV2", "Flight before: AV1", "Fare:"] {
            #expect(mail.text.contains(words))
        }
        #expect(try text(.outcome(booking.cancelled(at: dawn))).warning == nil)
    }
}

extension BookingOutcome {
    /// The same booking, requested for a cancelled flight that was to depart some hours after ``evening``.
    func moved(from flight: String, hours: Int) -> BookingOutcome {
        var booking = self
        booking.movedFrom = BookingChanged.Before()
        booking.movedFrom?.flightID = flight
        booking.movedFrom?.departsAt = evening.advanced(bySeconds: hours * 3600)
        return booking
    }
}
