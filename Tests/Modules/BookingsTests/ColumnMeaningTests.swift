import CarameloContract
import Testing

@testable import CarameloBookings

/// A column that can change the meaning of a row is either used or reported.
@Suite struct ColumnMeaningTests {
    @Test(arguments: [
        "Nombres;Primer apellido;Segundo apellido", "Nombre;Apellido 1;Apellido 2", "nombre1;1er apellido;2do apellido",
        "First;Last;Segundo apellido", "Attendee first name;Attendee last name;Second last name",
    ])
    func joinsAllPartsOfAName(headings: String) async throws {
        let found = try await SampleList(headings + ";Edad;Correo;Destino\nAna María;Gómez;Ruiz;34;a@x.co;Cali\n")
        #expect(found.names == ["Ana María Gómez Ruiz"])
    }

    @Test(arguments: ["Contact e-mail", "contactDetails.personalEmail", "Correo del pasajero"])
    func addresses(heading: String) async throws {
        let found = try await SampleList("Nombre;Edad;Agent email;\(heading);Destino\nAna;3;agent@x.co;a@x.co;Cali\n")
        #expect(found.requests.map(\.email) == ["a@x.co"])
    }

    @Test(arguments: ["Mascotas", "¿Viaja con perro?", "with_pets"]) func pets(heading: String) async throws {
        #expect(try await SampleList(SampleList.text(with: heading, ["Sí"])).requests.map(\.hasPet) == [true])
    }

    @Test(
        "a status decides whether a row is a booking",
        arguments: ["Status", "Estado", "Estado de reserva", "Estatus del boleto", "Financial Status", "bookingState"])
    func status(heading: String) async throws {
        let text = SampleList.text(with: heading, ["Paid", "Refunded", "On hold"])
        let found = try await SampleList(text)
        #expect(found.rows.map(\.location.line) == [2] && found.leftOut == [3])
        #expect(found.problems[4]?.contains("--status 'On hold=yes'") == true)
        #expect(try await SampleList(text, "--status", "on hold=yes").rows.map(\.location.line) == [2, 4])
        #expect(try await SampleList(text, "--columns", heading + "=").rows.count == 3)
    }

    @Test func wordsOfAStatus() {
        let words: [(StatusWord, String)] = [
            (
                .yes,
                "Booked,Ticketed,Reserved,Registered,Checked In,Flown,Reservado,Volado,Vigente,Pago total,succeeded"
            ),
            (.yes, "pagos,completo,attending,Asistió,issued,active,Sí,successful,exitosa,settled,wc-completed"),
            (.no, "Canceled,CANCELADAS,Pago rechazado,Cancelled by customer,voided,devuelta,fallido,expired,vencida"),
            (
                .ambiguous,
                "processing,Pago pendiente,partially refunded,No confirmado,unpaid,Not attending,To be confirmed"
            ),
            (.unknown, "Por pagar,Por confirmar,Antioquia,0"),
        ]
        for (expected, list) in words {
            for word in list.split(separator: ",") { #expect(StatusWord(String(word)) == expected, "\(word)") }
        }
    }

    @Test("a payment that is cancelado may have been made")
    func cancelado() async throws {
        let text = SampleList.text(with: "Estado del pago", ["Cancelado", "Pagado"])
        let found = try await SampleList(text)
        #expect(found.leftOut == [2] && found.notes.contains("if it means paid, add --status 'Cancelado=yes'"))
        #expect(try await SampleList(text, "--status", "Cancelado=yes").rows.count == 2)
    }

    @Test(arguments: ["Cantidad", "num_pasajeros", "No. of seats", "Adults"])
    func severalPassengers(heading: String) async throws {
        let found = try await SampleList(SampleList.text(with: heading, ["1.00", "3.00", "2 adultos", "dos"]))
        #expect(found.rows.map(\.location.line) == [2] && Set(found.problems.keys) == [3, 4, 5])
    }

    @Test(arguments: [("COP", true), ("$", true), ("Pesos colombianos", true), ("USD", false), ("€", false)])
    func currencies(value: String, isTaken: Bool) async throws {
        let found = try await SampleList(SampleList.sale("Total;Moneda", "208000;" + value), "--history")
        #expect(found.problems.isEmpty == isTaken && found.rows.isEmpty != isTaken)
    }

    @Test func aNoteBesideTheTableIsIgnored() async throws {
        let found = try await SampleList(
            "\(SampleList.header)\n\(SampleList.ana);;ask for the visa\nEva;3;e@x.co;San;Andrés\n")
        #expect(found.rows.count == 1 && found.problems.count == 1)
    }

    @Test(arguments: ["eva@example.com / casa", "eva@example,com", "eva@example", "eva rios@example.com", "eva@x..co"])
    func anAddressMustFillItsCell(address: String) async throws {
        let found = try await SampleList("\(SampleList.header)\nEva;3;\(address);Cali\n")
        #expect(found.problems[2]?.hasPrefix("email must be one e-mail address") == true)
    }

    @Test func garbledLetters() async throws {
        let rows = ["MartÃ\u{ad}n", "JOÃO", "MuÃƒÂ±oz", "Mart\u{fffd}n", "MartÃn"].map {
            "\($0);3;e@x.co;Cali;Bogot\u{fffd}\n"
        }
        let found = try await SampleList("\(SampleList.header);Ciudad\n" + rows.joined())
        #expect(found.names == ["Martín", "JOÃO", "Muñoz"] && Set(found.problems.keys) == [5, 6])
    }

    @Test(
        "times keep their offset",
        arguments: [
            "2025-12-01 03:30:00 +0000", "2025-12-01 03:30 UTC", "2025-12-01T03:30:00Z", "1/12/2025 04:30 +01:00",
            "2025-11-30 22:30", "30/11/2025 10:30 p. m.", "2025-11-30 22:30:00 GMT-5", "2025-12-01 03:30:00 +0000 UTC",
            "2025-11-30 22:30:00 -0500 -05",
        ])
    func offsets(text: String) throws {
        #expect(ImportTime(text, order: .dmy) == .time(try #require(Timestamp("2025-12-01T03:30:00Z"))))
    }

    @Test(arguments: ["2025-12-01 03:30 = ?", "2025-12-01 03:30 +5 days"]) func trailingTextIsRefused(text: String) {
        #expect(ImportTime(text) == nil)
    }

    @Test(arguments: [1, 30_000]) func aTimeWithDifferentZonesIsRefused(count: Int) {
        #expect(ImportTime("2025-12-01 03:30 +0100" + String(repeating: " Z", count: count)) == nil)
    }

    @Test func datesNeedNoSeparators() { #expect(ImportDate("19850412") == Day("1985-04-12").map(ImportDate.day)) }
}
