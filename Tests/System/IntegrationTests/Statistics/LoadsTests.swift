import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("The loads in the CLI and on the page", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct LoadsTests {
    private static let period = "--departs-from 2099-06-01 --departs-to 2099-06-30"
    private static let passenger = "--name Ana --age 30 --email ana@example.com"

    /// Schedules three flights in June and one in July, each with four seats for 900 pesos and 100 pesos of tax.
    private func schedule(_ system: TestSystem) async throws {
        for (id, origin, day) in [
            ("A", "<b>", "06-01"), ("B", "<b>", "06-02"), ("C", "Pasto", "06-03"), ("D", "Pasto", "07-01"),
        ] {
            let flight = """
                {"flight_id": "\(id)", "origin": "\(origin)", "destination": "Cali", "seats": 4,
                 "departs_at": "2099-\(day)T14:00:00Z", "base_fare": 90000, "tax": 10000}
                """
            #expect(try await system.ask("flight.schedule", flight) == .done)
        }
    }

    private func lines(_ text: String) -> [String] { text.split(whereSeparator: \.isNewline).map(String.init) }

    @Test("an accountant gets the loads, and a publisher only its own sales")
    func logins() async throws {
        try await TestSystem.with(["booking-intake", "pricing"], hasBrokerUsers: false) { system in
            try await schedule(system)
            let (_, shop) = try await system.addPublisher("shop")
            let (_, accountant) = try await system.addClerk("carlos", "--read-only")
            for flight in ["A", "D"] {
                try await system.command("request \(Self.passenger) --flight \(flight)", as: shop)
            }
            try await system.command("request \(Self.passenger) --flight B --promotion")

            let sums = "sales \(Self.period) --by route --output -"
            let all = lines(try await system.command(sums, as: accountant))
            #expect(all.first?.hasSuffix("Load factor (%),Average fare (COP),Revenue per seat (COP)") == true)
            #expect(
                all.dropFirst() == [
                    "<b>,Cali,2,0,1800.00,90.00,200.00,0.00,1910.00,0,0.00,0.00,2,8,2,25,855.00,213.75",
                    "Pasto,Cali,0,0,0.00,0.00,0.00,0.00,0.00,0,0.00,0.00,1,4,0,0,,0.00",
                    "Total,,2,0,1800.00,90.00,200.00,0.00,1910.00,0,0.00,0.00,3,12,2,16,855.00,142.50",
                ])
            let own = lines(try await system.command(sums, as: shop))
            #expect(own.count == 3 && own[1] == "<b>,Cali,1,0,900.00,0.00,100.00,0.00,1000.00,0,0.00,0.00")

            let flights = try await system.command("sales \(Self.period) --by flight")
            #expect(flights.contains(/\nC +2099-06-03 09:00 +Pasto +Cali +4 +0 +0\s/), "\(flights)")
            #expect(
                try await system.command("sales \(Self.period) --by flight --json").contains(#""seats_offered":12"#))
            #expect(lines(try await system.command("sales \(Self.period) --output -")).count == 3)
            let refusal = try await system.command("sales --departs-from 2099-06-01 --by route", status: 1)
            #expect(refusal.contains("departs_to is missing"))
        }
    }

    @Test("the page shows the emptiest and the fullest flights, and the routes")
    func page() async throws {
        try await TestSystem.with(["booking-intake", "pricing", "stats"], environment: ServiceProcess.pageLogin) {
            system in
            try await schedule(system)
            try await system.command("request \(Self.passenger) --flight B --with", "Luis, 40")
            let stats = try #require(system.replicas(of: "stats").first)
            let path = "/loads?from=2099-06-01&to=2099-06-30&lang=en"
            let page = try await stats.page(path).body
            #expect(page.matches(of: /flights\?id=(\w)/).map { $0.output.1 } == ["A", "C", "B"])
            #expect(page.contains("The fullest flights") && page.contains("$1,000") && !page.contains("<b>"))
            #expect(
                lines(try await stats.page(path + "&file=csv").body).dropFirst() == [
                    "Pasto,Cali,1,4,0,0,,0.00", "<b>,Cali,2,8,2,25,900.00,225.00", "Total,,3,12,2,16,900.00,150.00",
                ])
            #expect(try await stats.page("/loads?time=past&lang=es").body.contains("No sale ningún vuelo"))
            #expect(try await stats.page("/loads?from=soon").status == 400)
            #expect(try await stats.page("/").body.contains("href=\"/loads\""))

            system.replicas(of: "booking-intake").first?.signal(SIGKILL)
            let failed = try await stats.page(path)
            #expect(failed.status == 503 && failed.body.contains("booking-intake does not reply"))
        }
    }
}
