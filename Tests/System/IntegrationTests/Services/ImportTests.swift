import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("bookings import", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct ImportTests {
    private let bookings = (ProcessInfo.processInfo.environment["CARAMELO_TEST_BINARIES"] ?? "") + "/bookings"

    /// Runs `body` with the path of a temporary file that contains `text` and whose name ends with `name`.
    func with(_ text: String, _ name: String, _ body: (String) async throws -> Void) async throws {
        let file = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString + name)
        try Data(text.utf8).write(to: file)
        defer { try? FileManager.default.removeItem(at: file) }
        try await body(file.path)
    }

    /// Runs the import, and reads the rows and the summary that `--json` prints.
    func runImport(
        _ arguments: [String], _ system: TestSystem
    ) async throws -> (status: Int32, summary: [String: Any], rows: [[String: Any]]) {
        let done = try await run(bookings, ["import", "--json"] + arguments, environment: system.environment)
        let objects = try done.output.split(separator: "\n").map { line in
            try JSONSerialization.jsonObject(with: Data(line.utf8)) as? [String: Any] ?? [:]
        }
        return (done.status, objects.last?["summary"] as? [String: Any] ?? [:], objects.dropLast())
    }

    private func csv(_ count: Int) -> String {
        (0..<count).reduce("passenger_name,passenger_age,email,destination,has_pet\r\n") { text, index in
            text + "\"Pérez, \(index)\",\(index % 90),p\(index % 100)@example.com,Cartagena,sí\r\n"
        }
    }

    @Test("completes a killed import when it is run again, without duplicates")
    func resumes() async throws {
        try await TestSystem.with(["booking-intake", "pricing", "stats"]) { system in
            try await with(csv(1_000), ".csv") { file in
                // The low rate leaves time to kill the import halfway.
                let first = try ChildProgram(
                    [bookings, "import", "--rate", "50", file], environment: system.environment)
                try await eventually("some rows are booked") {
                    try await system.bookings() > 20
                }
                first.signal(SIGKILL)
                await first.ended()
                #expect(try await system.bookings() < 1_000)

                for isLast in [false, true] {
                    let (status, summary, _) = try await runImport([file], system)
                    #expect(status == 0)
                    #expect(summary["confirmed"] as? Int == 1_000)
                    #expect(summary["total_collected"] as? Int == 1_000 * 30_250_000)
                    let before = summary["booked_before"] as? Int ?? 0
                    #expect(isLast ? before == 1_000 : (1..<1_000).contains(before))
                }
                try await eventually("the report is complete") { try await system.report().bookingsConfirmed >= 1_000 }
                let report = try await system.report()
                #expect(report.bookingsConfirmed == 1_000)
                #expect(report.totalCollected == 1_000 * 30_250_000)
                #expect(try await system.bookings() == 1_000)
            }
        }
    }

    @Test("reports possible duplicates, and books them only with --doubles")
    func duplicateRows() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            let header = "Localizador;Pasajero;Edad;Correo;Destino\n"
            let ana = "K7;Ana Gómez;34;ana@example.com;Cali\n"
            let family = "K8;Luis Gómez;9;ana@example.com;Cali\nK9;Lucas Gómez;9;ana@example.com;Cali\n"
            try await with(header + ana + ana + family, ".csv") { file in
                for before in [0, 3] {
                    let (status, summary, rows) = try await runImport([file], system)
                    #expect((status, summary["doubles"] as? Int) == (1, 1))
                    #expect((summary["confirmed"] as? Int, summary["booked_before"] as? Int) == (3, before))
                    #expect(rows.contains { $0["line"] as? Int == 3 && $0["problem"] as? String == "equal to line 2" })
                }
            }
            // The same list after a correction, with one more passenger.
            let corrected = header + ana.replacing("Gómez", with: "Gomez Ruiz") + family
            try await with(corrected + "L1;Eva Ríos;40;ana@example.com;Cali\n", ".csv") { file in
                let report = file + "-report.csv"
                defer { try? FileManager.default.removeItem(atPath: report) }
                let (status, summary, rows) = try await runImport(["--report", report, file], system)
                #expect((status, summary["doubles"] as? Int, summary["confirmed"] as? Int) == (1, 1, 3))
                #expect(rows.contains { ($0["problem"] as? String)?.hasPrefix("like booking ") == true })
                #expect(try await system.bookings() == 4)
                // Importing the report also holds the duplicate back, unless `--doubles` is given.
                #expect(try await runImport([report], system).status == 1)
                #expect(try await system.bookings() == 4)
                #expect(try await runImport(["--doubles", report], system).status == 0)
                #expect(try await system.bookings() == 5)
            }
            let sale =
                "Localizador;Fecha;Pasajero;Edad;Correo;Destino;Total\nK7;2025-10-06;Ana Gómez;34;a@x.co;Leticia;442800\n"
            for (text, recorded) in [(sale, 1), (sale.replacing("Gómez", with: "Gomez Ruiz"), 0)] {
                try await with(text, ".csv") { file in
                    let (_, summary, _) = try await runImport(["--history", file], system)
                    #expect((summary["recorded"] as? Int, summary["doubles"] as? Int) == (recorded, 1 - recorded))
                }
            }
        }
    }

    @Test("reports requests without an outcome while pricing is down")
    func pricingDown() async throws {
        try await TestSystem.with(["booking-intake"]) { system in
            try await with(csv(10), "") { file in
                let checked = try await runImport(["--dry-run", file], system)
                #expect(checked.status == 0)
                #expect(try await system.bookings() == 0)
                let (status, summary, _) = try await runImport(["--timeout", "2", file], system)
                #expect(status == 2)
                #expect((summary["sent"] as? Int, summary["no_outcome"] as? Int) == (10, 10))
                try system.start("pricing")
                let again = try await runImport([file], system)
                #expect(again.status == 0)
                #expect(again.summary["confirmed"] as? Int == 10)
            }
        }
    }

    private func register(_ destination: String, _ system: TestSystem) async throws {
        let amounts = ["--base-fare", "100", "--tax", "10", "--pet-tax", "1"]
        let done = try await run(
            bookings, ["destination", "set", destination] + amounts, environment: system.environment)
        #expect(done.status == 0)
    }

    @Test("resends only the rejected rows with --rejected")
    func rejected() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            let header = "request_id,passenger_name,passenger_age,email,destination\n"
            let text = header + "a-1,Ana,34,a@x.co,Ipiales\n,Eva,35,e@x.co,Ipiales\n,Eva,35,e@x.co,Cali\n"
            try await with(text, ".csv") { file in
                let first = try await runImport([file], system)
                #expect(first.status == 1)
                #expect(first.summary["rejected"] as? [String: Int] == ["unknown_destination": 2])
                try await register("Ipiales", system)
                // Repeated ids return the old rejections.
                let (_, summary, _) = try await runImport([file], system)
                #expect(summary["confirmed"] as? Int == 1)
                for sent in [2, 0] {
                    let (status, summary, rows) = try await runImport(["--rejected", file], system)
                    #expect(status == 0)
                    #expect((summary["sent"] as? Int, summary["confirmed"] as? Int) == (sent, sent))
                    #expect((summary["skipped"] as? Int, rows.count) == (3 - sent, 3))
                }
                // Now the whole file is booked.
                let last = try await runImport([file], system)
                #expect(last.status == 0)
                #expect((last.summary["confirmed"] as? Int, last.summary["booked_before"] as? Int) == (3, 3))
                #expect(try await system.bookings("status = 'confirmed'") == 3)
            }
        }
    }

    @Test("writes a report that can be corrected and imported")
    func report() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            let text =
                "passenger_name;passenger_age;email;destination\n=Ana;34;a@x.co;Nowhere\nEva;;e@x.co;Cali\nIda;36;i@x.co;Cali\n"
            try await with(text, ".csv") { file in
                let path = file + "-report.csv"
                defer { try? FileManager.default.removeItem(atPath: path) }
                #expect(try await runImport(["--report", path, file], system).status == 1)
                let report = try String(contentsOfFile: path, encoding: .utf8)
                let outcomes = report.split(separator: "\r\n").map {
                    $0.split(separator: ";").prefix(2).map(String.init)
                }
                #expect(outcomes.dropFirst() == [["2", "rejected"], ["3", "problem"], ["4", "confirmed"]])
                #expect(report.contains(";'=Ana;34;"))
                let corrected = report.replacing("34;a@x.co;Nowhere", with: "34;a@x.co;Cali").replacing(
                    "Eva;;", with: "Eva;35;")
                try await with(corrected, ".csv") { file in
                    for before in [1, 3] {
                        let (status, summary, _) = try await runImport([file], system)
                        #expect(status == 0)
                        #expect((summary["confirmed"] as? Int, summary["booked_before"] as? Int) == (3, before))
                    }
                }
                #expect(try await system.bookings("passenger_name = '=Ana'") == 2)
                // `--report` overwrites neither an existing report nor the input file.
                #expect(try await runImport(["--report", path, file], system).status == 73)
                #expect(try await runImport(["--report", file, file], system).status == 64)
            }
        }
    }

    @Test("matches destinations by name, and computes ages on the day of the flight")
    func destinationsAndAges() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            let flight = [
                "flight", "schedule", "F1", "--destination", "Cali", "--departs", "2040-09-30T04:00:00Z", "--seats",
                "9",
            ]
            #expect(try await run(bookings, flight, environment: system.environment).status == 0)
            let text =
                "Nombre;Fecha de nacimiento;Correo;Destino;Vuelo\r\nAna;2032-09-29;a@x.co; santa marta;\r\n"
                + "Eva;2032-09-29;e@x.co;CALI;F1\r\nIda;2032-09-30;i@x.co;Cali;F1\r\n"
            try await with(text, ".csv") { file in
                // Ana's birth date is in the future. On the day of the flight, 29 September 2040 in Colombia, Eva is 8
                // and Ida is 7.
                let (status, summary, _) = try await runImport([file], system)
                #expect(status == 1)
                #expect((summary["problems"] as? Int, summary["confirmed"] as? Int) == (1, 2))
                #expect(try await system.stored("SELECT passenger_age FROM bookings WHERE passenger_name = 'Eva'") == 8)
                #expect(try await system.stored("SELECT passenger_age FROM bookings WHERE passenger_name = 'Ida'") == 7)
            }
            try await with("Nombre;Edad;Correo;Destino\nAna;30;a@x.co; santa marta\u{a0}\n", ".csv") { file in
                let (_, summary, _) = try await runImport([file], system)
                #expect(summary["confirmed"] as? Int == 1)
            }
        }
    }

    @Test("refuses an empty file")
    func empty() async throws {
        try await with("", ".csv") { file in
            let done = try await run(bookings, ["import", "--dry-run", file], environment: [:])
            #expect((done.status, done.errors.contains("the file is empty")) == (65, true))
        }
    }

    @Test("books the rows of a group together or not at all")
    func groups() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            let text = """
                group_id,passenger_name,passenger_age,email,destination
                g1,Ana,34,ana@example.com,Cali
                g1,Luis,9,ana@example.com,Cali
                g2,Eva,30,eva@example.com,Cali
                g2,Leo,7,eva@example.com,Macondo
                ,Juan,40,juan@example.com,Cali

                """
            try await with(text, ".csv") { file in
                for _ in 0..<2 {
                    let (status, summary, _) = try await runImport(["--groups", file], system)
                    #expect(status == 1)
                    #expect(summary["confirmed"] as? Int == 3)
                    #expect(summary["rejected"] as? [String: Int] == ["group": 1, "unknown_destination": 1])
                }
                let set = #"{"destination": "Macondo", "base_fare": 1, "tax": 0, "pet_tax": 0}"#
                #expect(try await system.ask("destination.set", set) == .done)
                let (status, summary, _) = try await runImport(["--groups", "--rejected", file], system)
                #expect(status == 0)
                #expect(summary["confirmed"] as? Int == 2)
                #expect(try await system.bookings("status = 'confirmed'") == 5)
            }
        }
    }
}
