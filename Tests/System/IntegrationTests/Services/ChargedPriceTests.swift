import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("Named prices under a tariff", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct ChargedPriceTests {
    private static let family = "request --name Ana --age 30 --email ana@example.com --with Eva,7 --with Luis,9"

    /// A seat from Pasto to Cali costs 108,000 pesos in the first half of a flight, and 158,000 in the second. The
    /// promotion is 20 % in the first half, and the pet fee doubles in the second.
    private static let rules = """
        {"name": "route", "origin": "Pasto", "base_fare": 10000000, "pet_tax": 1000000, "promotion": 20},
        {"name": "filling", "load_above": 50, "percent": 50, "pet_tax": 2000000, "promotion": 0}
        """

    /// Runs `body` with the flights A and B, which have four seats, and a function that saves a file.
    private func withTariff(
        services: [String] = [], _ body: (TestSystem, (String) throws -> String) async throws -> Void
    ) async throws {
        try await TestSystem.with(["booking-intake", "pricing"] + services, hasBrokerUsers: false) { system in
            let path = "\(TestEnvironment.folder)/\(system.name).csv"
            defer { try? FileManager.default.removeItem(atPath: path) }
            for (id, day) in [("A", 1), ("B", 2)] {
                try await system.command(
                    "flight schedule \(id) --origin Pasto --destination Cali --seats 4 --departs 2099-12-0\(day)T10:00")
            }
            try #require(try await system.ask("tariff.set", #"{"rules": [\#(Self.rules)]}"#).ok)
            try await body(system) { text in
                try text.write(toFile: path, atomically: false, encoding: .utf8)
                return path
            }
        }
    }

    private func expect(_ text: String, has parts: String..., sourceLocation: SourceLocation = #_sourceLocation) {
        for part in parts { #expect(text.contains(part), "\(text)", sourceLocation: sourceLocation) }
    }

    @Test("a family is quoted, sold and exchanged at the price of its last seat")
    func party() async throws {
        try await withTariff { system, _ in
            expect(try await system.command("quote --flight A --seats 2 --promotion"), has: "$88,000.00")
            expect(try await system.command("quote --flight A --seats 3"), has: "$158,000.00", "party of 3")
            expect(try await system.command("\(Self.family) --flight A --dry-run"), has: "$474,000.00")
            let promoted = "\(Self.family) --flight A --promotion"
            for line in [promoted, promoted + " --dry-run"] {
                expect(try await system.command(line, status: 1), has: "no promotion", "omit --promotion")
            }
            try await system.command("\(promoted) --id trip --expected-total 158000")
            expect(try await system.command("trip move trip --to B --dry-run"), has: "no difference in fare")
            expect(try await system.command("trip exchange trip --to B --yes"), has: "no difference in fare")
            #expect(try await system.bookings("status = 'confirmed' AND flight_id = 'B'") == 3)
        }
    }

    @Test("adding a pet keeps the discount, and does not count the passenger's seat twice")
    func pet() async throws {
        try await withTariff { system, _ in
            try await system.command(
                "request --name Ana --age 30 --email ana@example.com --with Eva,27 --flight A --promotion --id trip")
            let exchange = try await system.command("trip exchange trip --passenger Ana --pet --yes")
            expect(exchange, has: "pays $10,000.00", "$98,000.00")
        }
    }

    @Test("an import's preview has the sum that is charged, also beyond the size of a group")
    func importPreview() async throws {
        try await withTariff { system, save in
            try await system.command("flight schedule A --seats 120")
            let names = (0..<121).map { "\($0 < 26 ? "Ana" : "Eva") \(String($0, radix: 36))" }
            let rows = names.enumerated().map { "\($1),30,p\($0)@example.com,Cali,A\n" }
            let path = try save("passenger_name,passenger_age,email,destination,flight_id\n" + rows.joined())
            let shown = try await system.onTerminal("import --doubles \(path)", typing: "y\n", status: 1)
            expect(shown, has: "send: $15,960,000.00 at today's fares, excluding 1 row that would be rejected")
            let charged = try await system.stored(
                "SELECT sum(total_price)::bigint FROM bookings WHERE status = 'confirmed'")
            #expect(charged == 1_596_000_000)
        }
    }

    @Test("a new flight shows its price, and needs the amounts of its route or of the tariff")
    func newFlight() async throws {
        try await withTariff { system, save in
            for id in ["A", "B"] { try await system.command("flight schedule \(id) --base-fare 300000 --tax 9000") }
            let extra = "flight schedule C --destination Cali --seats 4 --departs 2099-12-03T10:00"
            let stopped = try await system.command("\(extra) --origin Pasto", status: 1)
            #expect(stopped.contains("destination's tax of $8,000.00") && !stopped.contains("fare"), "\(stopped)")
            expect(try await system.command("\(extra) --origin pasto --tax 9000 --yes"), has: "$109,000.00")

            let rows = (0..<600).map { "N\($0),PASTO,Cali,4,\(2100 + $0)-01-01 10:00\n" }
            let path = try save("flight_id,origin,destination,seats,departs_at\n" + rows.joined())
            let schedule = "flight schedule --yes --file \(path)"
            expect(try await system.command(schedule, status: 1), has: "$108,000.00", "destination's tax", "600 rows")
            try await system.command(schedule, "--force")
            #expect(try await system.stored("SELECT count(*) FROM flights WHERE origin = 'Pasto'") == 603)
            expect(try await system.command(schedule), has: "600 unchanged")
        }
    }

    @Test("the assistant quotes and ranks the prices that are charged")
    func assistant() async throws {
        try await withTariff(services: ["assistant"]) { system, _ in
            func answer(_ question: String) async throws -> String { try await system.command("ask", question) }
            expect(try await answer("How much is a flight to Cali?"), has: "108,000 pesos", "flight A")
            expect(try await answer("How much for 2 adults and 1 child to Cali?"), has: "474,000 pesos")
            expect(try await answer("What is the tax on a pet to Cali?"), has: "on a pet 10,000 pesos")
            expect(try await answer("What is your cheapest destination?"), has: "Cali (fare 100,000 pesos")
            try await system.command("flight schedule A --base-fare 9000000")
            expect(try await answer("What is your most expensive destination?"), has: "Cali (fare 9,000,000 pesos")
        }
    }
}
