import CarameloContract
import Testing

@testable import CarameloNotifier

@Suite("Mails about flights")
struct FlightTextTests {
    private let booked = confirmed().on("AV20")

    @Test("A move to an earlier flight is called a move, and its warning comes first")
    func earlierFlight() throws {
        let move = Notification.change(booked.change(to: booked.on("AV21", hours: -28), .flightCancelled))
        let mail = try text(move, "en", ["MAIL_CONTACT": "+57 601 555 0100"])
        #expect(mail.subject == "EARLIER DEPARTURE! Booking 1042 to San Andrés: moved to another flight")
        #expect(
            mail.text == """
                Hello,

                PLEASE NOTE: you now depart 28 hours EARLIER, on Thursday, March 13, 2031, 5:05 PM, Bogotá time (UTC−5).

                We are sorry: we had to cancel your flight to San Andrés. We have moved you to flight AV21, at the \
                same price.

                If that does not suit you, please contact us or whoever sold you the ticket.

                Booking number: 1042
                Passenger: Juan Pérez (9 years)
                Destination: San Andrés
                Flight: AV21
                Departure: Thursday, March 13, 2031, 5:05 PM, Bogotá time (UTC−5)
                Flight before: AV20
                Departure before: Friday, March 14, 2031, 9:05 PM, Bogotá time (UTC−5)
                Total: COP 395,600
                Request: request-1

                If you have a question, please quote booking number 1042.
                Contact: +57 601 555 0100

                This message is automatic; please do not reply to it.

                """)
        #expect(try text(move).subject == "¡SALE ANTES! Reserva 1042 a San Andrés: cambio de vuelo")
        #expect(try text(move).html.contains("<strong>ATENCIÓN: ahora sale 28 horas ANTES, el jueves, 13 de marzo"))
    }

    @Test("A later departure has no warning")
    func later() throws {
        let mail = try text(.change(booked.change(to: booked.on("AV20", hours: 2), .flightRescheduled)))
        #expect(mail.subject == "Reserva 1042 a San Andrés: nueva hora de vuelo" && mail.warning == nil)
    }

    @Test("The mail about a lost seat names the flight, and whom to ask for a refund")
    func seatLost() throws {
        let mail = try text(.outcome(booked.seatLost), "es", ["MAIL_CONTACT": "ayuda@example.com"])
        #expect(mail.subject == "Reserva 1042 a San Andrés: vuelo cancelado")
        for words in ["su vuelo AV20", "Salida: viernes", "reembolso", "Contacto: ayuda@", "puede responderlo"] {
            #expect(mail.text.contains(words), "\(words)")
        }
    }

    @Test("A corrected address gets a confirmation with the price, and without the former name")
    func correctedAddress() throws {
        let corrected = confirmed(email: "ana@example.com", name: "Ana").on("AV20")
        let mail = try text(.change(booked.change(to: corrected, .requested)))
        #expect(mail.subject == "Reserva 1042 a San Andrés: confirmada")
        #expect(mail.text.contains("Tarifa: $ 320.000") && mail.text.contains("Vuelo: AV20"))
        #expect(!mail.text.lowercased().contains("juan"))
    }

    @Test("A rejection names a flight only if it is registered", arguments: BookingOutcome.Reason.rejections)
    func rejections(_ reason: BookingOutcome.Reason) throws {
        let isKnown = ![.invalidRequest, .expired, .unknownDestination, .unknownFlight, .group].contains(reason)
        #expect(try text(.outcome(rejected(reason).on("example.net"))).text.contains("example.net") == isKnown)
    }

    @Test("Durations are formatted in days, hours and minutes")
    func lengths() {
        let lengths = [1, 3_600, 5_400, 47 * 3_600, 49 * 3_600].map(English().length)
        #expect(lengths == ["1 minute", "1 hour", "1 hour 30 minutes", "47 hours", "2 days 1 hour"])
    }
}
