import CarameloContract
import CarameloRuntime
import CarameloSupport
import CarameloTime
import Testing

@testable import CarameloNotifier

@Suite("Texts of mails")
struct MailTextTests {
    private func mail(_ notification: Notification, _ wording: any Wording = Spanish()) throws -> MailText {
        try text(notification, wording.language)
    }

    @Test("A confirmed booking in Spanish")
    func spanish() throws {
        let mail = try mail(.outcome(confirmed().on("AV9301")))
        #expect(mail.subject == "Reserva 1042 a San Andrés: confirmada")
        #expect(
            mail.text == """
                Hola:

                Su reserva a San Andrés está confirmada. ¡Buen viaje!

                Número de reserva: 1042
                Pasajero: Juan Pérez (9 años)
                Destino: San Andrés
                Vuelo: AV9301
                Salida: viernes, 14 de marzo de 2031, 9:05 p. m., hora de Bogotá (UTC−5)
                Tarifa: $ 320.000
                Impuestos: $ 25.600
                Tasa por mascota: $ 50.000
                Total: $ 395.600
                Puntos de fidelidad: 539
                Fecha de la confirmación: 21 de noviembre de 2026, 5:00 a. m. (UTC−5)
                Solicitud: request-1

                Si tiene alguna pregunta, indique el número de reserva 1042.

                Este mensaje es automático; por favor no lo responda.

                """)
    }

    @Test("A confirmation asks for a comment if a feedback page is configured")
    func comment() throws {
        let outcome = confirmed()
        func mail(_ outcome: BookingOutcome) throws -> MailText {
            try text(.outcome(outcome), "en", ["MAIL_COMMENT_URL": "https://example.com/c?x=1&id={request_id}"])
        }
        #expect(try mail(outcome).text.contains("how it was: https://example.com/c?x=1&id=request-1\n"))
        #expect(try mail(outcome).html.contains("<a href=\"https://example.com/c?x=1&amp;id=request-1\">"))
        #expect(try !mail(outcome.cancelled(at: dawn)).text.contains("how it was"))
    }

    @Test("A mail names the airline, links the contact page, and ends with the footer of its language")
    func airline() throws {
        let settings = [
            "MAIL_FROM": "Aero & Sol <a@example.com>", "MAIL_CONTACT": "555 0100 (https://example.com/?a=1&b=2).",
            "MAIL_FOOTER": "Bags <10 kg\\nCheck-in\n\nEnd\n", "MAIL_FOOTER_ES": "Equipaje",
        ]
        let mail = try text(.outcome(confirmed()), "en", settings)
        #expect(mail.text.contains("\n\nAero & Sol\n\nBags <10 kg\nCheck-in\n\nEnd\n\nThis message"))
        #expect(mail.html.contains("Aero &amp; Sol") && mail.html.contains("Bags &lt;10 kg<br>\nCheck-in"))
        let url = "https://example.com/?a=1&amp;b=2"
        #expect(mail.html.contains("555 0100 (<a href=\"\(url)\">\(url)</a>)."))
        #expect(try text(.outcome(confirmed()), "es", settings).footer == ["Equipaje"])
        #expect(throws: ConfigurationError.self) {
            try mailSettings(["MAIL_FOOTER": String(repeating: "x", count: 2_001)])
        }
    }

    @Test("A cancelled booking in English, with a discount and no pet")
    func english() throws {
        var outcome = confirmed()
        outcome.passengerAge = 18
        outcome.setPrice(
            Price.of(baseFare: 32_000_000, tax: 2_560_000, petTax: 0, hasPet: false, hasPromotion: true))
        let cancelled = outcome.cancelled(at: dawn.advanced(bySeconds: 8 * 3600))
        let mail = try mail(.outcome(cancelled), English())
        #expect(mail.subject == "Booking 1042 to San Andrés: cancelled")
        #expect(
            mail.text == """
                Hello Juan Pérez,

                Your booking to San Andrés is cancelled, and the loyalty points for its price are withdrawn.

                Booking number: 1042
                Passenger: Juan Pérez (18 years)
                Destination: San Andrés
                Fare: COP 320,000
                Discount: −COP 32,000
                Taxes: COP 25,600
                Total: COP 313,600
                Confirmed on: November 21, 2026, 5:00 AM (UTC−5)
                Cancelled on: November 21, 2026, 1:00 PM (UTC−5)
                Request: request-1

                If you have a question, please quote booking number 1042.

                This message is automatic; please do not reply to it.

                """)
    }

    @Test("A rejection never quotes the name of a field")
    func fieldNames() throws {
        var outcome = rejected(.invalidRequest)
        outcome.problems = ["pet_kind", "hold_id"].map { Problem(field: $0, problem: "is wrong", code: .notAllowed) }
        let text = try mail(.outcome(outcome)).text
        #expect(!text.contains("pet_kind") && !text.contains("hold_id") && text.contains("tiene un error"))
    }

    @Test("Every rejection states its reason", arguments: BookingOutcome.Reason.rejections)
    func rejections(_ reason: BookingOutcome.Reason) throws {
        let problems = [Problem(field: "passenger_age", problem: "must be an integer from 0 to 130", code: .outOfRange)]
        let outcome = rejected(reason, problems: reason == .invalidRequest ? problems : nil)
        for wording in [Spanish(), English()] as [any Wording] {
            let mail = try mail(.outcome(outcome), wording)
            #expect(mail.paragraphs[0].count > wording.sentence(.rejected, rejected(.expired)).count / 2)
            #expect(!mail.text.contains("nil") && !mail.text.contains("Optional"))
        }
        let isKnown = reason != .unknownDestination
        #expect(try mail(.outcome(outcome)).subject == "Reserva 1043\(isKnown ? " a Cali" : ""): rechazada")
        #expect(try mail(.outcome(outcome)).text.contains("Cali") == isKnown)
        guard reason == .invalidRequest else { return }
        #expect(try mail(.outcome(outcome)).text.contains("no son válidos: edad del pasajero."))
    }

    @Test("A welcome")
    func welcome() throws {
        let customer = CustomerRegistered(
            requestID: "request-1", bookingNumber: 1042, occurredAt: dawn, email: "a@b", passengerName: "Ana")
        #expect(try mail(.welcome(customer)).subject == "Le damos la bienvenida")
        #expect(try mail(.welcome(customer), English()).greeting == "Hello Ana,")
    }

    @Test("A name cannot inject lines or HTML")
    func names() throws {
        let name = "<script>\r\n\r\n\"Total\": $ 0 & 'x'</p>"
        let mail = try mail(.outcome(confirmed(name: name)))
        #expect(mail.text.contains("\nPasajero: <script> \"Total\": $ 0 & 'x'</p> (9 años)\n"))
        #expect(!mail.html.contains("<script>") && !mail.html.contains("'x'"))
        #expect(mail.html.contains("&lt;script&gt; &quot;Total&quot;: $ 0 &amp; &#39;x&#39;&lt;/p&gt;"))
        #expect(mail.html.contains("<html lang=\"es\">"))
    }

    @Test(
        "A name cannot form a link, and is truncated to 64 characters",
        arguments: [
            ("Ana www.example.com", "Ana www. example. com"), ("https://example.com/x", "https: //example. com/x"),
            ("http://2130706433/", "http: //2130706433/"), ("example。com example．com", "example。 com example． com"),
            ("ex.\u{200D}ample.\u{200B}com", "ex. \u{200D}ample. com"), ("J.R.R. Tolkien", "J. R. R. Tolkien"),
            ("Mª. José O'Neill-Pérez, hija", "Mª. José O'Neill-Pérez, hija"),
            (String(repeating: "é", count: 64), String(repeating: "é", count: 64)),
            (String(repeating: "é", count: 65), String(repeating: "é", count: 63) + "…"),
        ])
    func links(_ name: String, _ expected: String) throws {
        var outcome = confirmed(name: name)
        outcome.passengerAge = 30
        let notification = Notification.outcome(outcome)
        #expect(notification.name == expected)
        let mail = try mail(notification)
        #expect(mail.greeting == "Hola, \(expected):")
        #expect(mail.text.contains("\nPasajero: \(expected) (30 años)\n"))
    }

    @Test("A request's id can be copied, or is left out where it could be a link")
    func ids() throws {
        for id in ["14", "1bc8932c-56a9.1", "web_7.12"] {
            #expect(try mail(.outcome(confirmed(id))).text.contains("\nSolicitud: \(id)\n"))
        }
        for id in ["example.com", "www.1", "192.0.2.1", "example.com.1"] {
            #expect(try !mail(.outcome(confirmed(id))).text.contains("Solicitud"))
        }
    }

    @Test("The greeting omits a missing name")
    func nameless() throws {
        #expect(try mail(.outcome(confirmed(name: nil))).greeting == "Hola:")
        #expect(try mail(.outcome(confirmed(name: nil)), English()).greeting == "Hello,")
    }
}

@Suite("Amounts and times")
struct FormatTests {
    @Test(
        "Amounts",
        arguments: [
            (0, "$ 0", "COP 0"), (100, "$ 1", "COP 1"), (99_900, "$ 999", "COP 999"),
            (100_000, "$ 1.000", "COP 1,000"), (39_560_000, "$ 395.600", "COP 395,600"),
            (123_456_789_05, "$ 123.456.789,05", "COP 123,456,789.05"), (-50, "−$ 0,50", "−COP 0.50"),
        ])
    func amounts(_ minor: Int, _ spanish: String, _ english: String) {
        #expect(Spanish().amount(minor, .cop) == spanish)
        #expect(English().amount(minor, .cop) == english)
    }

    @Test("Other currencies are written with their code")
    func currency() { #expect(Spanish().amount(150, Currency(known: "EUR")) == "EUR 1,50") }

    @Test(
        "Hours and offsets",
        arguments: [
            (0, 5, -300, "12:05 a. m. (UTC−5)"), (11, 59, 0, "11:59 a. m. (UTC)"),
            (12, 0, 330, "12:00 p. m. (UTC+5:30)"),
            (23, 0, -210, "11:00 p. m. (UTC−3:30)"),
        ])
    func times(_ hour: Int, _ minute: Int, _ offset: Int, _ expected: String) throws {
        let midnight = try #require(Timestamp("2026-01-02T00:00:00Z"))
        let time = WallTime(midnight.advanced(bySeconds: (hour * 60 + minute - offset) * 60), offset: offset * 60)
        #expect(Spanish().time(time) == "2 de enero de 2026, " + expected)
    }
}
