import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("Explaining a flight's price", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct PriceStepsTests {
    private static let services = ["booking-intake", "pricing", "stats"]
    private static let page = "/flights?id=F1&lang=en"

    private static var tariff: TariffSet {
        var half = TariffRule(name: "Half <b>full</b>")
        half.loadAbove = 50
        half.percent = Percentage(10)
        var late = TariffRule(name: "Last week")
        late.withinDays = 7
        late.percent = Percentage(20)
        return TariffSet(rules: [half, late])
    }

    private static func flight(_ id: String) -> FlightSchedule {
        FlightSchedule(flightID: id, destination: "Cali", departsAt: Timestamp("2100-01-08T15:00:00Z"), seats: 2)
    }

    @Test("an operator sees the steps and their rules, and a publisher sees only the price")
    func steps() async throws {
        try await TestSystem.with(Self.services, hasBrokerUsers: true, environment: ServiceProcess.pageLogin) {
            system in
            let stats = system.replicas(of: "stats")[0]
            _ = try await system.client.ask(Self.flight("F1"), timeout: .hang).get()
            #expect(try await system.command("flight show F1").split(separator: "\n").count == 3)
            #expect(try await !stats.page(Self.page).body.contains("tariff"))

            _ = try await system.client.ask(Self.tariff, timeout: .hang).get()
            try await system.command("request --name Ana --age 30 --email ana@example.com --flight F1 --yes")
            let shown = try await system.command("flight show F1")
            let rows = shown.split(separator: "\n").suffix(4).map { $0.split(separator: " ").joined(separator: " ") }
            #expect(
                rows == [
                    "now 1 $200,000.00 $208,000.00", "→ 2 $220,000.00 $228,000.00 + Half <b>full</b>",
                    "2100-01-01 10:00 UTC−5 1 $240,000.00 $248,000.00 + Last week",
                    "2 $260,000.00 $268,000.00 + Half <b>full</b>",
                ])
            let page = try await stats.page(Self.page).body
            #expect(page.contains("<dd>Half &lt;b&gt;full&lt;/b&gt;</dd>") && page.contains("+ Last week"))
            #expect(try await !stats.ask(Self.page).body.contains("Last week"))

            for url in [try await system.addPublisher("shop").url, system.amqpURL(of: "upstream")] {
                let seen = try await system.command("flight show F1", as: url)
                #expect(seen.contains("$228,000.00") && seen.split(separator: "\n").count == 3, "\(seen)")
            }

            // An offer of other amounts stands for one that pricing has yet to replace.
            let offer = [PriceStep(baseFare: 100, tax: 0, petTax: 0)].text
            let update = "UPDATE offers SET starts_ms = '{}', periods = '\(offer)' WHERE subject = 'flight F1'"
            #expect(
                try await system.stored("WITH changed AS (\(update) RETURNING 1) SELECT count(*) FROM changed") == 1)
            #expect(try await system.command("flight show F1").contains("$228,000.00 is not on sale yet"))
            #expect(try await stats.page(Self.page).body.contains("$228,000 COP is not on sale yet"))
        }
    }

    @Test("while pricing is down, a flight is still shown, and health reports the outdated offers")
    func withoutPricing() async throws {
        try await TestSystem.with(environment: ServiceProcess.pageLogin, isLong: true) { system in
            _ = try await system.client.ask(Self.tariff, timeout: .hang).get()
            let pricing = system.replicas(of: "pricing")[0]
            pricing.signal(SIGTERM)
            await pricing.end()
            let schedule = ClientMessage(RoutingKey.flightSchedule, JSON.encode(Self.flight("F1")))
            try await system.client.publish(schedule, timeout: .hang)
            try await eventually("health reports the problem") {
                try await system.health().text.contains("offers_outdated")
            }
            let shown = try await system.command("flight show F1")
            #expect(shown.contains("not on sale") && shown.contains("pricing has not reported"), "\(shown)")
            let page = try await system.replicas(of: "stats")[0].page(Self.page).body
            #expect(page.contains("not on sale") && page.contains("pricing does not reply"))

            try system.start("pricing")
            try await eventually("all is well") {
                let health = try await system.health()
                return health.isWell && !health.text.contains("offers_outdated")
            }
            #expect(try await system.command("flight show F1").contains("Price  $208,000.00"))
        }
    }
}
