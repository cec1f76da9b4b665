import CarameloContract
import CarameloMailServer
import CarameloSupport
import Logging
import Testing

@testable import CarameloNotifier

@Suite("Mails in euros and local times", .enabled(if: MailServer.isInstalled, serverIsMissing))
struct LocalMailTests {
    private let server: MailServer
    private let intake = IntakeInMemory()

    init() throws { server = try MailServer() }

    /// A booking as `query.booking` returns it. Summer time begins on 30 March 2031 at 01:00 UTC.
    private func booking(_ id: String = "request-1", departs: String = "2031-03-30T10:00:00Z") -> BookingOutcome {
        var booking = confirmed(id, at: .now)
        booking.setPrice(Price.of(baseFare: 8_000, tax: 990, petTax: 0, hasPet: false, hasPromotion: false))
        booking.currency = "EUR"
        booking.flightID = "IS1"
        (booking.origin, booking.originTimeZone) = ("Tenerife", "Atlantic/Canary")
        (booking.destination, booking.destinationTimeZone) = ("Sevilla", "Europe/Madrid")
        booking.departsAt = Timestamp(departs)
        booking.arrivesAt = booking.departsAt?.advanced(bySeconds: 2 * 3_600)
        return booking
    }

    /// The same booking as public events have it.
    private func withoutZones(_ booking: BookingOutcome) -> BookingOutcome {
        var event = booking
        (event.originTimeZone, event.destinationTimeZone) = (nil, nil)
        return event
    }

    private func replica(_ language: String = "en") throws -> Notifications {
        try notifications(server, ["NOTIFY_LOCALE": language, "NOTIFY_TIME_ZONE": "Europe/Madrid"], intake: intake)
    }

    /// The plain text of the last mail, with ordinary spaces.
    private func lastText() throws -> String {
        let text = try #require(try server.report().mails.last).parts[0].text
        return text.replacing("\u{A0}", with: " ").replacing("\u{202F}", with: " ")
    }

    @Test("show UTC if neither the place nor the installation has a zone")
    func noZone() async throws {
        let replica = try notifications(server, ["NOTIFY_LOCALE": "en", "CURRENCY": "EUR"], intake: intake)
        _ = try await replica.disposition(on: delivery(withoutZones(booking())))
        let text = try lastText()
        #expect(text.contains("10:00 AM (UTC)") && !text.contains("Bogotá") && !text.contains("UTC−5"))
    }

    @Test(
        "name the place whose time they show",
        arguments: [
            ("en", ["11:00 AM, Tenerife time (UTC+1)", "2:00 PM, Sevilla time (UTC+2)", "EUR 80.00", "EUR 89.90"]),
            ("es", ["11:00 a. m., hora de Tenerife (UTC+1)", "2:00 p. m., hora de Sevilla (UTC+2)", "EUR 89,90"]),
        ])
    func confirmation(language: String, expected: [String]) async throws {
        _ = try await replica(language).disposition(on: delivery(booking()))
        let text = try lastText()
        for part in expected { #expect(text.contains(part)) }
        #expect(!text.contains("$") && !text.contains("COP"))
        let calendar = try #require(try server.report().mails[0].calendarFiles.values.first)
        #expect(calendar.contains("DTSTART:20310330T100000Z"))
        #expect(calendar.replacing("\r\n ", with: "").contains("Tenerife" + (language == "en" ? " time" : " (UTC+1)")))
    }

    @Test("count elapsed time across the change to summer time", arguments: [true, false])
    func earlier(isUpdated: Bool) async throws {
        let current = booking(departs: "2031-03-29T11:00:00Z")
        intake.store(current)
        let announced = isUpdated ? booking(departs: "2031-03-31T10:00:00Z") : current
        let change = withoutZones(booking()).change(to: withoutZones(announced), .flightRescheduled)
        _ = try await replica().disposition(on: delivery(change))
        let text = try lastText()
        #expect(text.contains("23 hours EARLIER, on Saturday, March 29, 2031, 11:00 AM, Tenerife time (UTC)."))
        #expect(text.contains("Departure before: Sunday, March 30, 2031, 11:00 AM, Tenerife time (UTC+1)"))
    }

    @Test("take a cancellation's zones from the check, and else name the configured zone", arguments: [true, false])
    func cancellation(isChecked: Bool) async throws {
        let cancelled = booking().cancelled(at: .now)
        if isChecked { intake.store(cancelled) }
        _ = try await replica().disposition(on: delivery(withoutZones(cancelled)))
        #expect(
            try lastText().contains(isChecked ? "11:00 AM, Tenerife time (UTC+1)" : "12:00 PM, Madrid time (UTC+2)"))
    }

    @Test("use the configured zone for a place without a usable zone", arguments: [nil, "Mars/Olympus"])
    func unknownZone(zone: String?) async throws {
        var booking = booking()
        booking.originTimeZone = zone
        _ = try await replica().disposition(on: delivery(booking))
        let text = try lastText()
        #expect(text.contains("12:00 PM, Madrid time") && text.contains("2:00 PM, Sevilla time"))
    }

    @Test("keep the zones in a follow-up")
    func followUp() async throws {
        let replica = try replica()
        let messages = try await replica.handle(delivery(booking()), on: server) {
            intake.store(booking(departs: "2031-03-30T12:00:00Z"))
        }
        let followUp = try #require(try followUps(in: messages).first)
        _ = try await replica.disposition(on: delivery(JSON.encode(followUp), FollowUp.routingKey))
        #expect(try lastText().contains("Departure: Sunday, March 30, 2031, 1:00 PM, Tenerife time"))
    }

    @Test("show each leg of a trip in the zones of its places", arguments: ["en", "es"])
    func trip(language: String) async throws {
        var legs = [booking("trip.0"), booking("trip.1", departs: "2031-04-06T16:00:00Z")]
        legs[1].flightID = "IS2"
        (legs[1].origin, legs[1].originTimeZone) = ("Sevilla", "Europe/Madrid")
        (legs[1].destination, legs[1].destinationTimeZone) = ("Tenerife", "Atlantic/Canary")
        for index in legs.indices {
            legs[index].groupID = "trip"
            intake.store(legs[index])
        }
        intake.setTrip(legs.map(\.requestID))
        _ = try await replica(language).disposition(on: delivery(withoutZones(legs[0])))
        let expected =
            /(?s)11:00[^\n]*Tenerife.*2:00[^\n]*Sevilla.*6:00[^\n]*Sevilla.*7:00[^\n]*Tenerife.*EUR 179[.,]80/
        #expect(try lastText().contains(expected))
    }
}
