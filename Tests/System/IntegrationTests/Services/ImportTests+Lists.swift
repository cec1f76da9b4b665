import CarameloContract
import CarameloSupport
import Foundation
import Testing

extension ImportTests {
    @Test("on a terminal, shows the inferred columns, prompts for the rest, and prints the equivalent options")
    func prompts() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            let text = """
                Nombre;Edad;Correo;Destino;Teléfono;Fase
                Ana Gómez;34;ana@example.com;Cali;3001234567;Abonada
                Luis Pardo;41;luis@example.com;Cali;3007654321;Cancelada
                """
            try await with(text, ".csv") { file in
                // The replies say that `Fase` is a status column, and that its unknown value `Abonada` means yes.
                let shown = try await system.onTerminal("import \(file)", typing: "1\n1\nn\n", status: 1)
                for part in [
                    "passenger_name", "Ana Gómez · Luis Pardo", "left out", "'Fase' is 'Abonada' in 1 row",
                    "2 rows read, 1 to send", "--columns 'Fase=status' --status 'Abonada=yes'", "Send 1 row?",
                ] { #expect(shown.contains(part), "\(shown)") }
                let stopped = try await system.onTerminal("import --yes \(file)", typing: "", status: 65)
                #expect(stopped.contains("--columns 'Fase=status'"))
                #expect(try await system.bookings() == 0)

                try await system.onTerminal("import \(file)", typing: "1\n1\ny\n")
                let (status, summary, _) = try await runImport(
                    ["--columns", "Fase=status", "--status", "Abonada=yes", file], system)
                #expect((status, summary["booked_before"] as? Int, summary["left_out"] as? Int) == (0, 1, 1))
                #expect(try await system.bookings() == 1)
            }
        }
    }

    @Test("stops if an unmapped column contains a flight, and checks all piped input before sending")
    func checksBeforeSending() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            try await system.command("flight schedule tarde7 --destination Cali --seats 9 --departs 2099-12-31T21:00")
            try await with("Nombre;Edad;Correo;Destino;Salida\nAna;34;a@x.co;Cali;tarde7\n", ".csv") { file in
                let message = try await system.command("import", file, status: 65)
                #expect(message.contains("--columns 'Salida=flight_id'"))
            }
            let rows = (0..<3_000).map { "Ana \($0);34;a@x.co;Cali;\($0 == 2_999 ? "cancelled" : "")\n" }
            try await with("Nombre;Edad;Correo;Destino;Nota\n" + rows.joined(), ".csv") { file in
                let done = try await run(
                    "/bin/sh", ["-c", #"cat "$1" | "$0" import -"#, TestEnvironment.binaries + "/bookings", file],
                    environment: system.environment)
                #expect(done.status == 65 && done.errors.contains("has 'cancelled'"), "\(done.errors)")
            }
            #expect(try await system.bookings() == 0)
        }
    }

    @Test("books a corrected group, and a group with the same name from another list")
    func correctedGroups() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            func book(_ rows: String, status: Int32, confirmed: Int) async throws {
                try await with("Grupo,Nombre,Edad,Correo,Destino\n" + rows, ".csv") { file in
                    for _ in 0..<2 {
                        let done = try await runImport(["--groups", file], system)
                        #expect((done.status, done.summary["confirmed"] as? Int) == (status, confirmed), "\(done.rows)")
                    }
                }
            }
            let children = "1,Nico,6,m@x.co,Cali\n1,Sara,4,m@x.co,Cali\n"
            try await book("1,Marta,38,m(at)x.co,Cali\n" + children, status: 1, confirmed: 0)
            try await book("1,Marta,38,m@x.co,Calli\n" + children, status: 1, confirmed: 0)
            try await book("1,Marta,38,m@x.co,Cali\n" + children, status: 0, confirmed: 3)
            try await book("1,Olga,30,o@x.co,Leticia\n1,Raúl,31,o@x.co,Leticia\n", status: 0, confirmed: 2)
            try await book("Los Paz,Hugo,50,h@x.co,Cali\nLos Paz,Inés,48,h@x.co,Cali\n", status: 0, confirmed: 2)
            #expect(try await system.bookings("status = 'confirmed'") == 7)
        }
    }

    @Test("keeps the comment with the latest date, and prints JSON")
    func comments() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            try await system.command("request --id c-1 --name Ana --age 30 --email a@example.com --destination Cali")
            let text =
                "request_id,Fecha,Comentario\nc-1,2025-03-20,Apareció\nc-1,2025-03-14,Perdida\nc-2,2025-03-14,Bien\n"
            try await with(text, ".csv") { file in
                let printed = try await system.command(
                    "comment --json --columns Fecha=written_at --file", file, status: 1)
                let objects = printed.split(separator: "\n").compactMap {
                    try? JSONSerialization.jsonObject(with: Data($0.utf8)) as? [String: Any]
                }
                #expect(objects.compactMap { $0["status"] as? String } == ["replaced", "kept", "refused"])
                #expect((objects.last?["summary"] as? [String: Int])?["rows"] == 3)
                #expect(try await system.stored("SELECT count(*) FROM comments WHERE text = 'Apareció'") == 1)
            }
        }
    }
}
