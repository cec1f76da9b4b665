import ArgumentParser
import CarameloContract
import Testing

@testable import CarameloBookings

@Suite struct ImportTableTests {
    private let required = "passenger_name,passenger_age,email,destination"

    @Test(arguments: [",", ";", "\t", "|"]) func findsTheSeparator(separator: String) async throws {
        let table = "\(required)\nAna,34,a@x.co,Cali\n".replacing(",", with: separator)
        for start in ["", "sep=\(separator)\n"] {
            #expect(try await SampleList(start + table).requests.map(\.destination) == ["Cali"])
        }
        // The title contains other separators, which must not affect the detection.
        let titled = try await SampleList("Grupo Caribe, salida 17/01/2027, hotel; vuelo\n" + table)
        #expect(titled.names == ["Ana"] && titled.notes.hasSuffix("is skipped as a title"))
    }

    @Test func skipsLinesThatAreNotRows() async throws {
        let text = "\n\(required),,\n,,,,,\nAna,34,a@x.co,Cali\n , ,,\nTOTAL,1,,\n\(required),,\nEva,35,e@x.co,Cali,,\n"
        let found = try await SampleList(text)
        #expect(found.names == ["Ana", "Eva"] && found.leftOut == [6, 7])
    }

    @Test func recognizesHeadings() async throws {
        let found = try await SampleList(
            """
            Nº;APELLIDOS;Nombres;Edad;Fecha de nacimiento;Correo electrónico;Destino;¿Mascota? (sí/no)
            1;Gil;Ana;8;;a@x.co;Cali;sí
            2;Gil;Eva;8;2018-09-30;a@x.co;Cali;
            """)
        #expect(found.names == ["Ana Gil", "Eva Gil"])
        #expect(found.rows.map { $0.identity.birthDate != nil } == [false, true])
        #expect(found.requests.map(\.hasPet) == [true, false])
        #expect(found.notes.contains("'Fecha de nacimiento' is passenger_age"))
        #expect(found.notes.hasSuffix("ignored: 'Nº'"))
    }

    @Test func aWholeNameNeedsNoSurname() async throws {
        let found = try await SampleList("Nombre completo,Apellidos,Edad,Correo,Destino\nAna Gil,Gil,34,a@x.co,Cali\n")
        #expect(found.names == ["Ana Gil"])
        let parts = try await SampleList(
            "Nombre,Apellido,Edad,Correo,Destino\nAna,#N/A,3,a@x.co,Cali\nEva,NULL,3,e@x.co,Cali\n")
        #expect(parts.names == ["Eva"] && parts.problems[2]?.contains("spreadsheet error #N/A") == true)
        #expect(
            try await SampleList.stopMessage("Pasajero,Nombre completo,Edad,Correo,Destino\n").contains("appears twice")
        )
    }

    @Test func mapsColumns() async throws {
        let text = "Viajero,Años,Correo 2,email,Ciudad\nAna,34,a@x.co,b@x.co,Cali\n"
        let mapped = try await SampleList(
            text, "--columns", "Viajero=passenger_name,Años=passenger_age", "--columns",
            "correo 2=email,Ciudad=destination")
        #expect(mapped.requests.map(\.email) == ["a@x.co"])
        let set = ["--set", "email=g@x.co", "--set", "destination=Cali"]
        let found = try await SampleList(Array("Nombre,Edad,Ciudad\nAna,34,\n".utf8), set + ["--columns", "Ciudad="])
        #expect(found.requests.map { [$0.email, $0.destination] } == [["g@x.co", "Cali"]])
        let all = set + ["--set", "passenger_age=3"]
        #expect(try await SampleList(Array("Nombre\nAna\n".utf8), all).names == ["Ana"])
        #expect(
            try await !SampleList.stopMessage(Array("?\nAna\n".utf8), all + ["--set", "passenger_name=Eva"]).isEmpty)
        for option in ["Viajero=name", "Viajero"] {
            #expect(throws: (any Error).self) { try Import.parse(["--columns", option, "-"]) }
        }
    }

    @Test func reportsHeaderProblems() async throws {
        #expect(try await SampleList.stopMessage(required + "\n").isEmpty)
        #expect(try await SampleList.stopMessage("\n \n") == ImportFailure.empty.message)
        let twice = try await SampleList.stopMessage(required + ",email\n")
        #expect(twice.contains("the column email appears twice") && twice.contains("--columns '#5=email'"))
        let few = try await SampleList.stopMessage("email,destination\nx,y\n")
        #expect(few.contains("no column passenger_name") && few.contains("no column passenger_age"))

        let message = try await SampleList.stopMessage(
            """
            Grupo Caribe, salida 17/01/2027;;;;;;
            ;Apellidos;Nombres;Tipo;Fecha de nacimiento;Documento;Destino
            1;ROJAS;INES MRS;ADT;12-04-1992;CC 1;Cali
            """)
        for part in [
            "line 2, the header", "no column email among 'Tipo', 'Documento'", "--columns", "--set 'email=VALUE'",
        ] {
            #expect(message.contains(part), "\(message)")
        }
        #expect(try await SampleList.stopMessage("Ana,34\n").contains("no headings"))
    }

    @Test func reportsRowProblems() async throws {
        let found = try await SampleList(required + "\nRojas, Inés,34,i@x.co,Cali\nAna,34\n")
        #expect(found.problems[2]?.contains("5 values for 4 columns") == true)
        // Excel omits the separators after the last value.
        #expect(found.problems[3] == "email is missing; destination is missing")
    }
}
