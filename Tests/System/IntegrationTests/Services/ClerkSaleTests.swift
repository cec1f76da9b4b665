import CarameloContract
import CarameloPostgres
import CarameloSupport
import Foundation
import Testing

@Suite("A clerk's sales at the command line", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct ClerkSaleTests {
    private var family: String { "request --name Marta --age 34 --email m@example.com --with Eva,7" }

    /// Runs `body` with two flights: OUT has five seats, and BACK has three.
    private func withFlights(_ body: (TestSystem) async throws -> Void) async throws {
        try await TestSystem.with(["booking-intake", "pricing"], hasBrokerUsers: false) { system in
            for values in [
                "OUT --origin Leticia --destination Cali --seats 5 --departs 2099-12-01T10:00",
                "BACK --origin Cali --destination Leticia --seats 3 --departs 2099-12-05T10:00",
            ] {
                try await system.command("flight schedule \(values) --base-fare 100000 --tax 0")
            }
            try await body(system)
        }
    }

    @Test("a sale for children alone needs --yes")
    func children() async throws {
        try await withFlights { system in
            let children = "request --name Eva --age 11 --email m@example.com --with Leo,0 --flight OUT"
            #expect(try await system.command(children, status: 1).contains("only children on OUT"))
            try await system.command("\(children) --yes")
            try await system.command("request --name Li --age 12 --email li@example.com --with Bo,3 --flight OUT")
            #expect(try await system.bookings() == 4)
        }
    }

    @Test("a sale that is repeated while it waits takes no second seat")
    func repeatedSale() async throws {
        try await withFlights { system in
            let database = PostgresConnection(url: system.databaseURL, applicationName: "tests", connectSeconds: 60)
            try await database.execute(script: "BEGIN; SELECT FROM flights FOR UPDATE")
            for sale in [family, "request --name Li --age 30 --email li@example.com"] {
                for _ in 0..<2 { try await system.command("\(sale) --flight OUT --no-wait") }
            }
            await database.close()
            try await eventually("all requests are decided") { try await system.bookings("status <> 'pending'") == 6 }
            #expect(try await system.bookings("status = 'confirmed'") == 3)
            #expect(try await system.bookings("reason = 'already_seated'") == 3)
        }
    }

    @Test("one command sells a family's return trip atomically")
    func returnTrip() async throws {
        try await withFlights { system in
            let sale = "\(family) --flight OUT --flight BACK --pet"
            let sold = try await system.command("\(sale) --id f")
            #expect(sold.contains("4 confirmed bookings") && sold.contains("BACK from Cali to Leticia"), "\(sold)")
            #expect(sold.matches(of: /Marta, with a pet/).count == 2 && !sold.contains("Eva, with"), "\(sold)")
            #expect(try await system.command("trip show 3") == sold)
            #expect(try await system.command("\(sale) --id f") == sold)

            #expect(try await system.command("\(sale) --id g --doubles", status: 1).contains("0 confirmed bookings"))
            #expect(try await system.command("flight show OUT").contains("2 of 5 seats"))
            #expect(try await system.command("quote --flight BACK").contains("Leticia"))

            try await system.command("trip cancel f --leg OUT --leg BAKC", status: 2)
            try await system.command("trip move f --leg OUT --leg BACK --to OUT", status: 64)
            #expect(try await system.command("trip cancel f --leg OUT --leg BACK").contains("Cancelled 4 bookings"))
        }
    }

    @Test("a return trip's total is shown before the sale, and can be required")
    func total() async throws {
        try await withFlights { system in
            let sale = "\(family) --flight OUT --flight BACK"
            let plan = try await system.command("\(sale) --dry-run")
            #expect(plan.contains(/Total +\$400,000\.00/) && plan.contains("Nothing was sent"), "\(plan)")
            #expect(try await system.command("\(sale) --dry-run --json").contains(#""total":40000000"#))
            let asked = try await system.onTerminal(sale, typing: "n\n", status: 1)
            #expect(asked.contains(/(?s)400,000.*\[y\/N\]/), "\(asked)")
            #expect(try await system.command("\(sale) --expected-total 200000", status: 1).contains("400,000"))
            #expect(try await system.bookings("true") == 0)
            #expect(try await system.command("\(sale) --expected-total 400000").contains("sold on the command line"))
            #expect(try await system.bookings("promised_total = 10000000") == 4)
        }
    }

    @Test("a trip whose flights are out of order has a warning wherever it is shown")
    func outOfOrder() async throws {
        try await withFlights { system in
            try await system.command("\(family) --flight OUT --flight BACK --id f")
            try await system.command(
                "flight schedule LATE --origin Leticia --destination Cali --seats 5 --departs 2099-12-09T10:00 --yes")
            try await system.command("flight cancel OUT --move-to LATE --yes")
            for line in [
                "trip show f", "status f.1", "flight passengers OUT", "flight passengers BACK", "flight cancel OUT",
            ] {
                let shown = try await system.command(line)
                #expect(shown.contains("BACK departs before LATE arrives"), "\(line): \(shown)")
            }
            let export = "flight passengers OUT --output -"
            #expect(try await system.command(export).contains("Marta"))
            #expect(try await !system.command("\(export) --lost-seat").contains("Marta"))
        }
    }

    @Test(
        "in a script, a command that acts needs --by for digits, whatever ids exist", arguments: ["", " --with Bo,3"])
    func numericIDs(companion: String) async throws {
        try await withFlights { system in
            try await system.command("\(family) --flight OUT --id f")
            try await system.command("status 1")
            try await system.command("trip show 1 --json")
            try await system.command("trip cancel 01", status: 64)
            try await system.command(
                "request --name Li --age 30 --email li@example.com --flight OUT --id 9000" + companion)
            for line in [
                "trip cancel 1", "cancel 1 --timeout 2", "change 1 --email x@example.com --timeout 2",
            ] {
                #expect(try await system.command(line, status: 64).contains("--by number"), "\(line)")
            }
            #expect(try await system.bookings("status = 'confirmed' AND email = 'm@example.com'") == 2)
            #expect(try await system.command("status 1").contains("Marta"))
        }
    }

    @Test("flight schedule keeps the spelling of an origin that stored flights use")
    func origin() async throws {
        try await withFlights { system in
            let values = "--destination Cali --seats 5 --departs 2099-12-09T10:00:00Z --json"
            let old = #"{"flight_id": "A", "origin": "Bogota", "destination": "Cali", "seats": 1, "#
            #expect(try await system.ask("flight.schedule", old + #""departs_at": "2099-01-01T00:00:00Z"}"#).ok)
            #expect(try await system.command("flight schedule B --origin Bogota \(values) --yes").contains("is kept"))
            try await system.command("flight schedule C --origin Medellin \(values) --yes")
            #expect(try await system.stored("SELECT count(*) FROM flights WHERE origin IN ('Bogota', 'Medellín')") == 3)
        }
    }

    @Test("a typing mistake is refused before the services can mail a rejection")
    func mistakes() async throws {
        try await withFlights { system in
            for (options, reason) in [
                ("--flight OUT --destination Leticia", "OUT flies from Leticia to Cali"),
                ("--flight OUT --flight BAKC", "There is no flight"),
                ("--flight OUT --flight BACK --with Luis,9 --with Ana,5", "BACK has 3 free seats"),
                ("--flight OUT --with Luis,nine", "passenger_age"),
            ] {
                #expect(try await system.command("\(family) \(options)", status: 1).contains(reason))
            }
            let asked = try await system.onTerminal("\(family) --flight BACK --flight OUT", typing: "n\n", status: 1)
            #expect(asked.contains("out of order") && asked.contains("[y/N]"), "\(asked)")
            #expect(try await system.bookings("true") == 0)
            #expect(try await system.command("\(family) --flight OUT --destination cali").contains("2 confirmed"))
        }
    }

    @Test("every command accepts a booking number, for which a script may need --by")
    func numbers() async throws {
        try await withFlights { system in
            try await system.command("\(family) --flight OUT --id f")
            for line in [
                "status 2", "resend #2 --by number", "change 2 --by number --phone 555", "comment 2 Good --by number",
            ] {
                #expect(try await system.command(line).contains("Eva"), "\(line)")
            }
            try await system.command("status 2 --json", status: 2)
            #expect(try await system.command("status 2 --json --by number").contains("Eva"))
            for line in ["status 02", "status 2 --by request", "status 2 --publisher other", "cancel 9 --by number"] {
                try await system.command(line, status: 2)
            }
            let asked = try await system.onTerminal("cancel 2", typing: "n\n", status: 1)
            #expect(asked.contains("Cancel booking 2 of Eva? [y/N]"), "\(asked)")
            try await system.command("cancel 2 --by number --yes")
            try await system.command("status f.2", status: 1)
            try await system.command("status f.1")
        }
    }

    @Test("a command whose output is redirected prompts only for a warning")
    func redirectedOutput() async throws {
        try await withFlights { system in
            try await system.command("\(family) --flight OUT --flight BACK --id f")
            for (line, hasWarning) in [
                ("change f.1 --email a@example.com", true), ("cancel f.1", true), ("trip cancel f", false),
            ] {
                try await system.onTerminal(line, typing: "n\n", status: 1)
                let shown = try await system.onTerminal(
                    line, typing: "n\n", isRedirected: true, status: hasWarning ? 1 : 0)
                #expect(shown.contains("[y/N]") == hasWarning, "\(shown)")
            }
            #expect(try await system.command("trip show f").contains("0 confirmed bookings"))
        }
    }
}
