import CarameloContract
import CarameloSupport
import Foundation
import Testing

/// Tests the statistics page with data from a backfill.
@Suite("The statistics page", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct StatisticsPageTests {
    private static let token = "the token of these tests"
    private let bookings = TestEnvironment.binaries + "/bookings"

    /// Returns a CSV file with 600 bookings from the 20 days before today.
    private func table() async throws -> String {
        let yesterday = try await Day.today().advanced(by: -1)
        var text = "Fecha;Nombre;Edad;Correo;Destino;Total\r\n"
        for row in 0..<600 {
            // Equal rows stand for different bookings. The destination name is untrusted input.
            text += "\(yesterday.advanced(by: -(row % 20)));Ana;\(row % 2 == 0 ? 9 : 30);a@example.com;"
            text += (row < 300 ? "Cali" : "<b>=1+1</b>") + ";$ 100.000\r\n"
        }
        return text
    }

    @Test("shows an imported history once, in two languages and as files")
    func history() async throws {
        let file = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString + ".csv")
        defer { try? FileManager.default.removeItem(at: file) }
        let settings = ["LETTERS_PAGE_URL": "https://letters.example.com/"]
        try await TestSystem.with(
            ["booking-intake", "candy-accounting", "stats"], environment: settings, isLong: true
        ) { system in
            try Data(try await table().utf8).write(to: file)
            for _ in 0..<2 {
                let done = try await run(
                    bookings, ["import", "--history", "--doubles", "--json", file.path], environment: system.environment
                )
                #expect(done.status == 0, "\(done.errors)")
                #expect(done.output.contains(#""recorded":600"#))
            }
            try await eventually("they are counted") { try await system.report().candies.count == 900 }
            #expect(try await system.report().totalCollected == 600 * 10_000_000)

            let stats = system.replicas(of: "stats")[0]
            let spanish = try await stats.ask("/", headers: ["Accept-Language": "es-CO"]).body
            #expect(spanish.contains("$\u{a0}60.000.000") && spanish.contains("href=\"https://letters.example.com/\""))
            #expect(spanish.contains("&lt;b&gt;=1+1&lt;/b&gt;") && !spanish.contains("<b>"))
            let chosen = try await stats.ask("/?lang=en", headers: ["Accept-Language": "es-CO"])
            #expect(chosen.body.contains("$60,000,000"))
            #expect(chosen.headers["set-cookie"]?.hasPrefix("caramelo-language=en") == true)
            let one = try await stats.ask("/?destination=Cali&time=week&lang=en").body
            #expect(one.contains("$9,000,000"))
            let csv = try await stats.ask("/destinations?file=csv&lang=en").body
            #expect(csv.contains("Cali,300,0,30000000.00,0.00"))
            // The name does not start with `=`, so a spreadsheet does not read it as a formula.
            #expect(csv.contains("<b>=1+1</b>,300,"))
            #expect(try await stats.ask("/rows?file=xlsx").headers["content-type"]?.contains("spreadsheetml") == true)
            #expect(try await stats.ask("/forecast?lang=en").body.contains("They are based on 20 days"))
            #expect(try await stats.ask("/advice?lang=en").body.contains("only 20 days of history"))
            #expect(try await stats.ask("/?from=soon").status == 400)
            #expect(try await stats.ask("/metrics", headers: ["X-Forwarded-For": "192.0.2.1"]).status == 404)
            #expect(try await stats.ask("/metrics").status == 200)

            // With a token, every client must log in, whether it is local or behind a proxy.
            let guarded = try system.start("stats", environment: ["HTTP_ADMIN_TOKEN": Self.token])
            try await system.ready()
            for headers in [[:], ["X-Forwarded-For": "192.0.2.1"]] {
                #expect(try await guarded.ask("/", headers: headers).status == 303)
            }
            let login = try await guarded.ask("/login", form: ["name": "ana", "token": Self.token, "to": "/"])
            let cookie = try #require(login.headers["set-cookie"]).prefix { $0 != ";" }
            let page = try await guarded.ask("/", headers: ["X-Forwarded-For": "192.0.2.1", "Cookie": "\(cookie)"])
            #expect(page.status == 200 && page.body.contains("ana"))

            try await system.holdingRebuilds { () async throws in
                #expect(try await system.stats("rebuild", "--no-wait").status == 0)
                #expect(try await stats.ask("/?lang=es").body.contains("Las cifras se están recalculando"))
            }
            try await eventually("everything is counted again") {
                try await stats.ask("/?lang=en").body.contains("$60,000,000")
            }
        }
    }
}
