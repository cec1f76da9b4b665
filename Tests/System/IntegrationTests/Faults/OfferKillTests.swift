import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("Offers while services are killed", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct OfferKillTests {
    private static let flights = 1_200

    /// Checks that every flight has this fare, besides the tax of Cali.
    private func requireFare(_ fare: Int, _ system: TestSystem) async throws {
        var query = FlightsQuery()
        query.destination = "Cali"
        var prices: [Int?] = []
        repeat {
            let page = try await system.client.ask(query, timeout: .hang).get()
            prices += page.flights.map(\.totalPrice)
            query.after = page.next
        } while query.after != nil
        #expect(prices.count >= Self.flights && Set(prices) == [fare + 800_000])
    }

    @Test("after each reply, every flight has the new price")
    func kills() async throws {
        try await TestSystem.with(["booking-intake", "booking-intake", "pricing", "pricing"], isLong: true) { system in
            _ = try await system.stored(
                """
                WITH new AS (INSERT INTO flights (flight_id, destination, departs_at, seats)
                    SELECT 'F' || n, 'Cali', now() + n * interval '1 day', 9 FROM generate_series(1, \(Self.flights)) n)
                SELECT 1
                """)
            for (round, victim) in ["booking-intake", "pricing", "booking-intake"].enumerated() {
                var rule = TariffRule(name: "rise")
                rule.percent = Percentage(10 * (round + 1))
                let command = TariffSet(rules: [rule], replaces: round)
                let flight = FlightSchedule(
                    flightID: "new\(round)", destination: "Cali", departsAt: .now.advanced(bySeconds: 86_400), seats: 9)
                // With pricing frozen, the victims die while they hold the claims or the questions.
                for pricing in system.replicas(of: "pricing") { pricing.signal(SIGSTOP) }
                async let tariffReply = system.client.ask(command, timeout: .hang).get()
                try await eventually("offers are claimed") {
                    try await system.stored("SELECT count(claimed_at) FROM outdated_offers") > 0
                }
                async let flightReply = system.client.ask(flight, timeout: .hang).get()
                try system.crash(victim)
                for pricing in system.replicas(of: "pricing") { pricing.signal(SIGCONT) }
                #expect(try await tariffReply.revision == round + 1)
                #expect(try await flightReply.ok)
                try await requireFare(20_000_000 + 2_000_000 * (round + 1), system)
            }
            #expect(try await system.stored("SELECT count(*) FROM outdated_offers") == 0)
        }
    }
}
