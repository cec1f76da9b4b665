import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("The logins of clerks and accountants", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct ClerkLoginTests {
    private static let marta = "--name Marta --age 34 --email marta@example.com"

    private func withFlights(
        _ services: [String], test: String = #function, _ body: (TestSystem) async throws -> Void
    ) async throws {
        try await TestSystem.with(["booking-intake", "pricing"] + services, test: test) { system in
            for (flight, day) in [("A", 1), ("B", 2), ("C", 3)] {
                let schedule = FlightSchedule(
                    flightID: flight, destination: "Cali", departsAt: Timestamp("2100-01-0\(day)T15:00:00Z"), seats: 9)
                _ = try await system.client.ask(schedule, timeout: .hang).get()
            }
            try await body(system)
        }
    }

    @Test("a clerk can do each task of the manual")
    func tasks() async throws {
        try await withFlights(["dead-letter"]) { system in
            let (name, url) = try await system.addClerk("maria")
            try await system.command("request --id trip \(Self.marta) --flight A --with", "Luis, 40", as: url)
            for line in [
                "flight list", "flight show A", "request \(Self.marta) --flight B --dry-run", "find marta",
                "trip show trip",
                "resend trip.1", "trip change trip --email m@example.com --yes", "trip move trip --to B --yes",
                "trip exchange trip --passenger marta --pet --yes", "flight schedule B --departs 2100-01-02T18:30",
                "flight passengers B", "flight cancel B", "flight cancel B --yes", "trip move trip --to C --yes",
                "trip cancel trip --passenger luis --yes", "flight schedule C --departs 2020-01-01T10:00 --force",
                "cancel 4 --by number --force", "cancel 5 --by number --force", "forget m@example.com --yes",
            ] {
                let output = try await system.command(line, as: url)
                #expect(!output.contains("refuse") && !output.contains("could not be"), "\(line): \(output)")
            }
            #expect(try await system.command("changes --flight B").contains(name))
            let status = try await system.command("status trip.1", as: url, status: 1)
            #expect(status.contains("Requested by \(name)"), "\(status)")
            #expect(status.contains("Dead letters are omitted: this login may not"), "\(status)")
        }
    }

    @Test("a refused command names the login that it needs")
    func refusals() async throws {
        try await withFlights(["dead-letter", "stats"]) { system in
            let clerk = try await system.addClerk("maria").url
            let accountant = try await system.addClerk("carlos", "--read-only").url
            try await system.command("request --id sold \(Self.marta) --flight A", as: clerk)
            for line in [
                "destination set Cali --base-fare 1000 --yes", "flight schedule A --base-fare 1000",
                "flight schedule A --departs 2100-01-01T12:00 --seats 20", "tariff clear --yes",
                "publisher set shop-7 --promotion", "report", "sales",
            ] {
                let output = try await system.command(line, as: clerk, status: 69)
                #expect(output.contains(/needs the login of .*an operator/), "\(line): \(output)")
            }
            let letters = try await run(
                TestEnvironment.binaries + "/dead-letter", ["list"], environment: ["AMQP_URL": clerk])
            #expect(
                letters.status == 69 && letters.errors.contains("needs the login of an operator"), "\(letters.errors)")

            for line in ["report", "report --by month", "sales", "sales --by route", "sales --publisher bookings"] {
                let output = try await system.command(line, as: accountant)
                #expect(!output.lowercased().contains("marta") && !output.contains("bookings: "), "\(line): \(output)")
            }
            for line in [
                "find marta", "status sold", "trip show sold", "flight passengers A", "cancel sold", "resend sold",
                "request \(Self.marta) --flight B", "flight schedule A --departs 2100-01-01T12:00",
                "flight cancel A --yes", "forget marta@example.com",
            ] {
                let output = try await system.command(line, as: accountant, status: 69)
                #expect(output.contains(/needs the login of .*a clerk/), "\(line): \(output)")
            }
        }
    }

    @Test("checking a permission delivers no message")
    func permissionCheck() async throws {
        try await TestSystem.with(["booking-intake", "dead-letter"]) { system in
            let client = try BookingClient(url: await system.addClerk("maria").url, name: "tests")
            #expect(try await !client.maySend(RoutingKey.flightSchedule))
            #expect(try await client.maySend(RoutingKey.flightReschedule))
            // The empty test message would become a dead letter before this one.
            try await client.publish(ClientMessage(RoutingKey.flightReschedule, Array("[]".utf8)), timeout: .hang)
            try await eventually("the dead letter") { try await !system.deadLetters().isEmpty }
            #expect(try await system.deadLetters().map { $0["size"] as? Int } == [2])
            await client.close()
        }
    }

    @Test("a sale for a publisher belongs to that publisher, and has its terms")
    func salesForPublisher() async throws {
        try await withFlights([]) { system in
            let (clerk, url) = try await system.addClerk("maria")
            let (agency, agencyURL) = try await system.addPublisher("andes")
            // The agency's first sale reserves its name.
            try await system.command("request --name Ana --age 30 --email ana@example.com --flight A", as: agencyURL)
            let sale = "request \(Self.marta) --publisher \(agency)"
            try await system.command("\(sale) --id single --flight A", as: url)
            try await system.command("\(sale) --flight B --with", "Luis, 40", as: url)
            try await system.command("trip exchange single --to C --yes --publisher \(agency)", as: url)
            let file = "\(TestEnvironment.folder)/\(system.name).csv"
            try "name,age,email,destination\nEva,31,eva@example.com,Leticia\n".write(
                toFile: file, atomically: true, encoding: .utf8)
            try await system.command("import --publisher \(agency)", file, as: url)
            try """
            request_id,name,age,email,destination,confirmed_at,base_fare,discount,tax,pet_tax
            past,Leo,50,leo@example.com,Leticia,2020-01-01T10:00:00Z,410000,0,32800,0
            """.write(toFile: file, atomically: true, encoding: .utf8)
            try await system.command("import --history --amounts units --publisher \(agency)", file)
            #expect(try await system.bookings("publisher = '\(agency)'") == 7)
            let ledger = try await system.command("sales --output -")
            #expect(ledger.split(whereSeparator: \.isNewline).count { $0.contains(clerk) } == 6, "\(ledger)")

            let quote = "quote --flight A --promotion"
            for (line, login) in [("\(quote) --publisher \(agency)", url), (quote, agencyURL)] {
                #expect(try await system.command(line, as: login).contains("`bookings publisher set`"))
            }
            let promoted = "\(sale) --flight A --promotion --dry-run"
            #expect(try await system.command(promoted, as: url, status: 1).contains("There is no promotion"))
            #expect(try await system.command(quote, as: url).contains("Promotion"))
            try await system.command("publisher set \(agency) --promotion")
            try await system.command(promoted, as: url)
        }
    }

    @Test("a clerk's sale leaves the publisher's name to a program with a shared login")
    func sharedLogin() async throws {
        try await withFlights([]) { system in
            try await system.command("request \(Self.marta) --flight A --publisher tests")
            let request = BookingRequest(
                requestID: "web", passengerName: "Ana", passengerAge: 30, email: "ana@example.com", destination: "Cali",
                flightID: "A")
            _ = try await system.client.request(JSON.encode(request), requestID: "web", timeout: .hang)
            #expect(try await system.bookings("publisher = 'tests'") == 2)
        }
    }
}
