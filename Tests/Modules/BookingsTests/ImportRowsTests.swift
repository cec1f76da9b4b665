import CarameloContract
import Testing

@testable import CarameloBookings

@Suite struct ImportRowsTests {
    private let ana = #""passenger_name":"Ana","passenger_age":9,"email":"ana@example.com","destination":"Cali""#

    private func read(_ lines: [String], _ options: String...) async throws -> SampleList {
        try await SampleList(Array(lines.joined(separator: "\n").utf8), options)
    }

    private func ids(_ lines: [String], batch: String = "") async throws -> [String] {
        try await read(lines, "--doubles", "--batch", batch).ids
    }

    /// A file that is imported again after an upgrade is recognised by these ids, or every row would be booked twice.
    @Test func formerIDsNeverChange() async throws {
        let lines = ["{\(ana)}", "{\(ana)}", "{\(ana),\"has_pet\":true,\"flight_id\":\"F1\"}"]
        let ids = try await read(lines, "--doubles").formerIDs
        #expect(
            ids == [
                "import-a35f6a440f479b7d24508bca1457238c", "import-e6d898b0a7479b826591df4ad7db176d",
                "import-8bf586f32c90d27f4c471d7f55e7e83d",
            ])
        var hash = ImportHash()
        #expect(hash.digits == "6c62272e07bb014262b821756295c58d")
        hash.add(nil)
        #expect(hash.digits == "d228cb68f51a8caf78912b704e49f346")
        #expect(ImportHash.retryID(after: "a") == "retry-ca92d4ea1d22afdd6c1e30c3a3fd4df6")
    }

    @Test func equalRowsAreHeldBack() async throws {
        let lines = ["{\(ana)}", "{\(ana),\"has_pet\":true}", "{\(ana)}"]
        let found = try await read(lines)
        let items = found.items
        guard case .row(let first) = items[0], case .row = items[1], case .duplicate(let last, firstLine: 1) = items[2]
        else { throw ImportFailure("\(items)") }
        // The duplicate has its own id, so that --doubles can book it later.
        #expect(last.request.requestID != first.request.requestID)
    }

    /// The expected ids are the output of `bookings import --dry-run --json` in release 0.3.
    @Test(
        arguments: [
            (
                "import-f3e52e288b6f10aa1aed0c7167691421", "",
                "Nombres;Apellidos;Fecha de nacimiento;Correo electrónico;Destino;Mascota (sí/no);Teléfono;Notas\n"
                    + "Ana María;Gómez Ruiz;30/04/1992;Ana@Example.com;Cali;sí;300 123 4567;Ventana"
            ),
            (
                "import-f5f3a8664fcae0bdf23f41108e1d47c2", "",
                "Name,Age,Email,Destination,Status,Qty,Order date,Agent name\n"
                    + "Eva Ríos,41,Eva <eva@example.com>,San Andrés,Paid,1,2025-03-04,Luis Pardo"
            ),
            (
                "import-8529db2e348847f100319ccc869bb450", "",
                #"{"passengerName":"Li Wei","passengerAge":28.0,"email":"li@example.com","destination":"Cali","#
                    + #""hasPet":1,"flight_id":17,"seat":"9A"}"#
            ),
            (
                "history-101e092f9b5edb10324d55922dd2d5de", "--history",
                "Fecha;Pasajero;Edad;Correo;Destino;Tarifa;Descuento;Impuesto\n"
                    + "2025-11-03 14:30;Ana Gómez;34;a@example.com;Cali;$ 250.000;-25.000;47.500"
            ),
            (
                "history-3bf763afe8c8e70e1fe7c1b150943396", "--history",
                #"{"passenger_name":"Ana","passenger_age":9,"email":"a@example.com","destination":"Cali","#
                    + #""confirmed_at":"2025-12-01T10:00:00Z","total_price":20800050}"#
            ),
            (
                "import-a479cd3d89feae439cead2f32cabb348",
                "--columns Viajero=passenger_name,Clan=passenger_name --set email=g@example.com --set destination=Cali "
                    + "--batch week-1",
                "Viajero,Clan,Edad\nAna,Gil,30"
            ),
        ] as [(String, String, String)])
    func idsMatchAnEarlierRelease(id: String, options: String, text: String) async throws {
        #expect(
            try await SampleList(Array(text.utf8), options.split(separator: " ").map(String.init)).formerIDs == [id])
    }

    /// The expected ids come from the first release.
    @Test func idsOfTablesNeverChange() async throws {
        let ids = try await read(
            [
                "passenger_name,passenger_age,email,destination,has_pet,has_promotion,flight_id,expires_at",
                "Irma Gil,34,irma@example.com,Cali,,,,",
                "\"Pérez, Juan\",9,Juan.Perez@Example.com,San Andrés,sí,no,,",
                "Ana Gómez,31,ana@example.com,Bogotá,no,1,AV9301-2026-12-01,2026-11-21T10:00:00Z",
                "Irma Gil,34,irma@example.com,Cali,,,,",
                "Łukasz Nowak,61,l@example.com,Medellín,yes,true,,2026-11-21T05:00:00-05:00",
                "李 娜,0,li@example.com,Leticia,false,0,,",
            ], "--doubles"
        ).formerIDs
        #expect(
            ids == [
                "import-a572746817e6d9c562e250997e0fa717", "import-b71e75ab6935535ec7c947e586bde0be",
                "import-1d8a23984706d2bb87bc2236dc223057", "import-61f945fb7fe6d9c021a0fd18ba8bb336",
                "import-a8603b47b1f7ecad624fb8b3fc72bc3d", "import-e7aa24f76e8079d7c47a9e2b91057e70",
            ])
    }

    @Test func idsDependOnValuesNotOnFormatting() async throws {
        let first = try await ids(["{\(ana)}"])
        let spelt =
            #"{ "request_id":null, "destination":"Cali","email":" ANA@example.com ","passenger_age":9.0,"#
            + #""has_pet":false,"passenger_name":"Ana" } "#
        #expect(try await ids(["", spelt]) == first)
        #expect(try await ids(["{\(ana),\"has_pet\":true}", "{\(ana)}"])[1] == first[0])
        #expect(try await ids(["{\(ana)}"], batch: "2") != first)
    }

    @Test(arguments: [
        "Inés Gil ", " Inés Gil", "Inés  Gil", "Inés\u{a0}Gil", "Ine\u{301}s Gil", "\u{feff}Inés Gil", "Inés\tGil",
        "Inés\u{200b} Gil",
    ])
    func theSamePassengerIsTheSameRequest(name: String) async throws {
        func id(_ name: String, _ rest: String) async throws -> String? {
            try await ids(["passenger_name,passenger_age,email,destination", "\"\(name)\",\(rest)"]).first
        }
        let clean = try await id("Inés Gil", "34,i@example.com,San Andrés")
        #expect(clean != nil)
        #expect(try await id(name, "34.0,I@Example.com , San Andre\u{301}s ") == clean)
    }

    /// The id depends on the date of birth instead of the age, so that it stays the same after a birthday.
    @Test func theIDDependsOnTheDateOfBirth() async throws {
        let header = "passenger_name,passenger_age,email,destination"
        var found: [String] = []
        for born in ["1992-04-30", "30/04/1992", "1992-05-01"] {
            found += try await ids([header, "Ana,\(born),a@example.com,Cali"])
        }
        #expect(found.count == 3 && found[0] == found[1] && found[1] != found[2])
    }

    @Test func aReusedIDIsAProblem() async throws {
        let found = try await read([
            "{\(ana),\"request_id\":\"a\"}", "{\(ana),\"request_id\":\"a\",\"has_pet\":false}",
            "{\(ana),\"request_id\":\"a\",\"has_pet\":true}",
        ])
        guard case .row(let row) = found.items[0], case .repeated(let again, 1) = found.items[1] else {
            throw ImportFailure("\(found.items)")
        }
        #expect(
            row.fileID == .exact("a") && row.request.requestID == "a" && again.location.line == 2
                && found.problems[3] != nil)
    }

    @Test func aFamilyMayShareTheNumberOfAnotherSystem() async throws {
        let rows = ["ZX81;Rosa;39;r@x.co;Cali", "ZX81;Leo;7;r@x.co;Cali", "ZX81;Leo;8;r@x.co;Cali"]
        let found = try await read(["Localizador;" + SampleList.header] + rows, "--columns", "Localizador=request_id")
        #expect(found.names == ["Rosa", "Leo", "Leo"] && found.ids[0] == "ZX81" && found.ids[1].hasPrefix("ZX81-"))
        #expect(Set(found.ids).count == 3)
        #expect(try await read(["request_id;" + SampleList.header] + rows).names == ["Rosa"])
    }

    @Test(arguments: ["group_id", "Grupo", "Familia", "Group name"])
    func aColumnOfGroupsIsHonouredOrStopsTheImport(heading: String) async throws {
        let text = SampleList.text(with: heading, ["Gil", "Gil"])
        #expect(try await SampleList.stopMessage(text).contains("--groups"))
        #expect(try await SampleList(text, "--groups").rows.map(\.groupID) == ["Gil", "Gil"])
        #expect(try await SampleList(text, "--columns", heading + "=").rows.map(\.groupID) == [nil, nil])
    }

    @Test func problemsNameTheirLine() async throws {
        let long = String(repeating: "x", count: 70_000)
        let found = try await read(["{}", "", "[1]", "{\(ana),\"request_id\":\"a b\"}", long, "{\(ana)}"])
        #expect(found.problems.keys.sorted() == [1, 3, 4, 5])
        #expect(found.items.count == 5)
    }
}
