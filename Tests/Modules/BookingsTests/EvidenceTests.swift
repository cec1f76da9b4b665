import CarameloContract
import Testing

@testable import CarameloBookings

/// A non-interactive import fails if an unassigned column could change what is booked, and ignores other columns.
@Suite struct EvidenceTests {
    @Test(arguments: [
        ("Teléfono de emergencia", "300 123 4567"), ("Agent phone number", "2"), ("Notas", "Canceló el hotel, llamar"),
        ("Special requests", "Window"), ("Región", "Caribe"), ("Estado", "Antioquia"), ("State", "Nevada"),
        ("Billing State", "OK"), ("Estado civil", "Casada"), ("Order date", "2025-03-04"), ("Dirección", "Calle 5 # 3"),
        ("Address", "12 Main St"), ("Número de documento", "52123456"), ("Agent name", "Luis Pardo"),
        ("Nombre del vendedor", "Luis Pardo"), ("Agent email", "luis@example.com"), ("Tipo de pasajero", "ADT"),
        ("Passport expiry", "2031-01-01"), ("Payment method", "Visa"), ("Seat", "12A"), ("Ticket number", "3"),
        ("Total", "65.50"), ("Cancelled", "no"), ("Niños", "0"), ("Ticket title", "Offline ticket"),
        ("attempt_count", "0"), ("State", "TX"), ("Municipio", "El Retiro"), ("Size", "42"),
        ("Lugar de nacimiento", "Pasto"),
    ])
    func aHarmlessColumnIsIgnored(heading: String, value: String) async throws {
        let text = SampleList.text(with: heading, [value])
        #expect(try await SampleList(text).names == ["Ana Gómez"])
        #expect(try await SampleList.stopMessage(text, "--strict").contains("--columns '\(heading)='"))
        #expect(try await SampleList.stopMessage(text, "--strict", "--columns", heading + "=").isEmpty)
    }

    @Test(arguments: [
        ("Fase", "Cancelada", "status"), ("Obs", "LISTA DE ESPERA", "status"), ("Check-in status", "Late", "status"),
        ("¿Pagado?", "No", "status"), ("Cancelled at", "2025-03-04", "cancelled"), ("Anulada", "x", "cancelled"),
        ("Acompañantes", "1", "quantity"), ("Seats held", "3", "quantity"), ("numComensales", "4", "quantity"),
        ("Group size", "4", "quantity"),
        ("Apellido de casada", "Paz", "passenger_name"),
        ("Nombre del acompañante", "Leo Paz", "passenger_name"), ("Tipo de mascota", "Gato", "has_pet"),
        ("Promo code", "VERANO", "has_promotion"), ("Salida", "CM1-2027-01-15", "flight_id"),
        ("Destino final", "Leticia", "destination"), ("has_pett", "true", "has_pet"),
    ])
    func aSuspiciousColumnBlocksTheImport(heading: String, value: String, role: String) async throws {
        let text = SampleList.text(with: heading, [value])
        let message = try await SampleList.stopMessage(text)
        #expect(message.contains("\(heading)=\(role)'") && message.contains("--columns '\(heading)='"), "\(message)")
        #expect(try await SampleList(text, "--columns", heading + "=").names == ["Ana Gómez"])
    }

    @Test("a single suspicious value in a long file blocks the import")
    func lateValue() async throws {
        let values = (0..<3_000).map { "call \($0)" } + ["cancelled"]
        #expect(try await SampleList.stopMessage(SampleList.text(with: "Remark", values)).contains("has 'cancelled'"))
    }

    @Test("a column without a heading is named by its number")
    func noHeading() async throws {
        let text = SampleList.text(with: "", ["", "Cancelado"])
        #expect(try await SampleList.stopMessage(text).contains("--columns '#5=status'"))
        #expect(try await SampleList(text, "--columns", "#5=status").leftOut == [3])
    }

    @Test("a value is a flight if the services know it")
    func flightOnSale() async throws {
        let layout = try await SampleList(SampleList.text(with: "Salida", ["tarde7"])).list.layouts[0]
        #expect(layout.possibleFlights == ["tarde7"])
        #expect(layout.questions(flights: ["tarde7"]).first?.text.contains("which is a flight") == true)
    }

    @Test(arguments: [
        ("Cobro en", "USD", "currency"), ("Impuesto de salida", "9.000", "tax"),
        ("Valor real cobrado hoy", "5", "total_price"),
    ])
    func aSuspiciousColumnBlocksABackfill(heading: String, value: String, role: String) async throws {
        let message = try await SampleList.stopMessage(
            SampleList.sale("Total;" + heading, "208000;" + value), "--history")
        #expect(message.contains("--columns '\(heading)=\(role)'"), "\(message)")
    }

    @Test("the suggested option keeps the other parts of a name")
    func partsOfNames() async throws {
        let text = SampleList.text(with: "Apellido de casada", ["Paz"])
        let option = "Nombre=passenger_name,Apellido de casada=passenger_name"
        #expect(try await SampleList.stopMessage(text).contains("--columns '\(option)'"))
        #expect(try await SampleList(text, "--columns", option).names == ["Ana Gómez Paz"])
        let unknown = try await SampleList.stopMessage("Apellidos;Prénom;Edad;Correo;Destino\nGil;Ana;34;a@x.co;Cali\n")
        #expect(unknown.contains("--columns 'Prénom=passenger_name,Apellidos=passenger_name'"))
        let given = "Pasajero;Apellidos;Edad;Correo;Destino\nAna;Gil;34;a@x.co;Cali\n"
        #expect(try await SampleList.stopMessage(given).contains("may be a part of the name"))
    }

    @Test("a caption such as a waiting list blocks the import until --status decides")
    func captions() async throws {
        let text = "No.;\(SampleList.header)\n1;\(SampleList.ana)\nLISTA DE ESPERA;;;;\n1;Luis Pardo;41;l@x.co;Cali\n"
        #expect(try await SampleList.stopMessage(text).contains("--status 'LISTA DE ESPERA=no'"))
        #expect(try await SampleList(text, "--status", "Lista de espera=no").leftOut == [3, 4])
        #expect(try await SampleList(text, "--status", "Lista de espera=yes").rows.count == 2)
        let other = try await SampleList(text.replacing("LISTA DE ESPERA", with: "Bus 2"))
        #expect(other.rows.count == 2 && other.leftOut == [3])
    }

    @Test func suggestedOptionsAreShellQuoted() {
        #expect(
            Setting(status: "Won't go, sorry", isImported: false).shellArguments == #"--status 'Won'\''t go sorry=no'"#)
    }
}
