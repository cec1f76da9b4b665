import CarameloClient
import CarameloContract
import CarameloMailServer
import CarameloSupport
import Foundation
import Testing

/// Daylight saving time begins on 31 March 2041. Tenerife is one hour behind Madrid.
@Suite(
    "An airline in euros with two time zones", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"),
    .enabled(if: MailServer.isInstalled, "\(MailServer.hint)"))
struct EuroAirlineTests {
    private static let token = "the token of these tests"
    private static let timetable = """
        flight_id,origin,destination,departs_at,arrives_at,seats,base_fare
        OUT,Madrid,Tenerife,2041-03-30 09:00,2041-03-30 11:00,19,89.90
        BACK,Tenerife,Madrid,2041-03-31 11:00,2041-03-31 14:45,19,€ 99.90
        LATE,Tenerife,Madrid,2041-03-31 23:30,2041-04-01 03:15,19,"119,90"

        """

    @Test("works from the timetable to the ledger, and never mentions pesos or Bogotá")
    func wholeAirline() async throws {
        let server = try MailServer()
        defer { server.stop() }
        // Only the services get these settings, so `bookings` must fetch the currency and the time zone from them.
        let settings = [
            "CURRENCY": "EUR", "REPORT_TIME_ZONE": "Europe/Madrid", "HTTP_ADMIN_TOKEN": Self.token,
            "SMTP_URL": "smtp://127.0.0.1:\(server.port)", "MAIL_FROM": "Isla Air <bookings@example.com>",
        ]
        try await TestSystem.with([], hasBrokerUsers: true, isLong: true) { system in
            for service in TestSystem.services + ["assistant"] { try system.start(service, environment: settings) }
            try await system.ready()
            var output = try await schedule(system)
            output += try await sellAndService(system, server)
            output += try await checkAccounts(system)
            output += try await pages(system)
            output += try server.report().mails.flatMap {
                [$0.subject] + $0.parts.map(\.text) + $0.calendarFiles.values
            }
            output += TestSystem.services.map { system.replicas(of: $0)[0].logged }
            let colombian = /(?i)\bpesos?\b|bogot|colombia|\bCOP\b|\$\s?\d|UTC−5/.wordBoundaryKind(.simple)
            #expect(
                output.flatMap { $0.split(separator: "\n") }.filter { $0.contains(colombian) }.map { $0.prefix(300) }
                    == [])
        }
    }

    private func schedule(_ system: TestSystem) async throws -> [String] {
        var output: [String] = []
        for (airport, zone) in [("Madrid", "Europe/Madrid"), ("Tenerife", "Atlantic/Canary")] {
            output.append(
                try await system.command(
                    "destination set \(airport) --base-fare 79.90 --tax 10.05 --pet-tax 25 --time-zone \(zone)"))
        }
        try await system.command("destination set Madrid --tax 0 --pet-tax 0 --base-fare", "COP 450000", status: 64)
        let file = TestEnvironment.folder + "/\(system.name).csv"
        try Self.timetable.write(toFile: file, atomically: true, encoding: .utf8)
        output.append(try await system.command("flight schedule --yes --file", file))
        let flights = try await self.flights(FlightsQuery(), system)
        #expect(flights.map(\.departsAt) == ["03-30T08:00", "03-31T10:00", "03-31T22:30"].map(utc))
        #expect(flights.map(\.arrivesAt) == ["03-30T11:00", "03-31T12:45", "04-01T01:15"].map(utc))
        #expect(flights.map(\.totalPrice) == [9_995, 10_995, 12_995])

        // In Madrid's time zone, LATE departs on 1 April, but the search uses the origin's local date.
        let sunday = try #require(Day("2041-03-31"))
        var search = FlightsQuery(days: sunday...sunday)
        search.origin = "Tenerife"
        #expect(try await self.flights(search, system).map(\.flightID) == ["BACK", "LATE"])

        // In Tenerife, the clock changes skip the first of these times and repeat the second.
        for (time, problem) in [("2041-03-31T01:30", "does not exist"), ("2041-10-27T01:30", "twice")] {
            output.append(try await system.command("flight schedule BACK --departs \(time)", status: 1))
            #expect(output.last?.contains(problem) == true)
        }
        let exported = file + ".exported.csv"
        output.append(try await system.command("flight list --from 2041-03-01 --to 2041-04-30 --output", exported))
        output.append(try await system.command("flight schedule --yes --file", exported))
        #expect(try await self.flights(FlightsQuery(), system) == flights)
        return output + [try String(contentsOfFile: exported, encoding: .utf8)]
    }

    private func sellAndService(_ system: TestSystem, _ server: MailServer) async throws -> [String] {
        func mail(containing text: String) async throws -> String {
            var found: String?
            try await eventually("a mail has '\(text)'") {
                found = try server.report().mails.map { $0.parts[0].text }.last { $0.contains(text) }
                return found != nil
            }
            return found ?? ""
        }
        let requests = [("OUT", "Tenerife"), ("BACK", "Madrid")].flatMap { flight, destination in
            [("Ana", 34), ("Teo", 5)].map { name, age in
                var request = BookingRequest(
                    requestID: "\(name)-\(flight)", passengerName: name, passengerAge: age, email: "ana@example.com",
                    destination: destination, flightID: flight)
                request.language = "en"
                return request
            }
        }
        _ = try await system.client.request(BookingGroup(groupID: "family", requests: requests), timeout: .hang).get()
        let confirmation = try await mail(containing: "EUR 419.80")
        #expect(confirmation.contains("11:00 AM, Tenerife time") && confirmation.contains("2:45 PM, Madrid time"))

        var output = [try await system.command("flight schedule BACK --departs 2041-03-31T13:00")]
        _ = try await mail(containing: "1:00 PM, Tenerife time")
        output.append(try await system.command("trip exchange family --leg BACK --to LATE"))
        #expect(try await mail(containing: "+EUR 40.00").contains("11:30 PM, Tenerife time"))

        // This passenger gets the default language, Spanish.
        output.append(
            try await system.command(
                "request --id eva --name Eva --age 40 --email eva@example.com --destination Madrid --flight BACK --pet")
        )
        #expect(try await mail(containing: "EUR 134,95").contains("hora de Tenerife"))
        output.append(try await system.command("cancel eva"))
        return output
    }

    private func checkAccounts(_ system: TestSystem) async throws -> [String] {
        let collected = 2 * 9_995 + 2 * 12_995
        try await eventually("the statistics are complete") {
            let report = try await system.report()
            return report.totalCollected == collected && report.bookingsCancelled == 3 && report.candies.count == 6
        }
        let report = try await system.report()
        #expect(report.currency == "EUR" && report.candies.cost == 60 && report.loyaltyPoints == 2 * (500 + 99 + 129))
        let ledger = try await system.client.ask(SalesQuery(), timeout: .hang).get()
        #expect(ledger.currency == "EUR" && ledger.sales.map(\.totalPrice).reduce(0, +) == collected)

        var output: [String] = []
        for line in ["sales --by route", "report", "trip show family"] {
            output.append(try await system.command(line))
            #expect(output.last?.contains("459.80") == true, "\(line)")
        }
        for line in [
            "sales", "forecast", "advice", "destination list", "flight show LATE", "flight passengers LATE", "find Ana",
            "status Ana-OUT", "quote --destination Madrid", "customer ana@example.com", "health",
        ] {
            output.append(try await system.command(line))
        }
        output.append(try await system.command("ask", "How much is a ticket to Tenerife?"))
        #expect(output.last?.contains("EUR 99.95") == true, "the price of the next flight")
        return output
    }

    private func pages(_ system: TestSystem) async throws -> [String] {
        let paths = [
            "/", "/revenue", "/ledger?file=csv", "/destinations", "/publishers", "/forecast", "/advice", "/health",
            "/flights?id=LATE", "/booking?id=Ana-BACK",
        ]
        var output: [String] = []
        for (language, total) in [("en", "459.80"), ("es", "459,80")] {
            var bodies: [String: String] = [:]
            for path in paths {
                let page = try await system.replicas(of: "stats")[0].ask(
                    path, headers: ["Authorization": "Bearer \(Self.token)", "Accept-Language": language])
                #expect(page.status == 200, "\(path)")
                bodies[path] = page.body
            }
            for (path, text) in [("/", total), ("/revenue", total), ("/flights?id=LATE", "23:30")] {
                #expect(bodies[path]?.contains(text) == true, "\(path) in \(language) has \(text)")
            }
            output += bodies.values
        }
        return output
    }

    private func flights(_ query: FlightsQuery, _ system: TestSystem) async throws -> [Flight] {
        try await system.client.ask(query, timeout: .hang).get().flights
    }

    private func utc(_ time: String) -> Timestamp? { Timestamp("2041-\(time):00Z") }
}
