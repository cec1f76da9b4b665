import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("Services in a euro installation", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct EuroInstallationTests {
    private static let euro = ["CURRENCY": "EUR", "REPORT_TIME_ZONE": "Europe/Madrid"].merging(ServiceProcess.pageLogin)
    { $1 }
    private static let services = ["pricing", "candy-accounting", "stats"]

    /// Books a child on a flight from Tenerife to Madrid.
    private func sell(_ system: TestSystem) async throws -> SampleRequest {
        for (airport, zone) in [("Tenerife", "Atlantic/Canary"), ("Madrid", "Europe/Madrid")] {
            let body = """
                {"destination": "\(airport)", "base_fare": 8000, "tax": 990, "pet_tax": 0, "time_zone": "\(zone)"}
                """
            #expect(try await system.ask("destination.set", body).ok)
        }
        try await schedule(system, at: "11:00")
        var request = SampleRequest()
        request.age = 5
        request.destination = "Madrid"
        request.more = #", "flight_id": "F1""#
        let outcome = try await system.book(request)
        #expect(outcome.totalPrice == 8990 && outcome.currency == "EUR")
        return request
    }

    private func schedule(_ system: TestSystem, at time: String) async throws {
        let flight = """
            {"flight_id": "F1", "origin": "Tenerife", "destination": "Madrid", "seats": 9,
             "departs_at": "2099-01-01T\(time):00Z", "arrives_at": "2099-01-01T14:00:00Z"}
            """
        #expect(try await system.ask("flight.schedule", flight).ok)
    }

    private func expect(_ system: TestSystem, _ path: String, has parts: String...) async throws {
        let page = try await system.replicas(of: "stats")[0].page(path).body.replacing("\u{a0}", with: " ")
        for part in parts { #expect(page.contains(part), "\(path): \(part)") }
        for word in ["peso", "COP", "$", "Bogot"] { #expect(!page.contains(word), "\(path): \(word)") }
    }

    @Test("show euros and each airport's time")
    func pages() async throws {
        try await TestSystem.with(environment: Self.euro) { system in
            let request = try await sell(system)
            try await schedule(system, at: "11:30")
            try await eventually("candies") { try await system.report().candies.cost == 30 }
            try await expect(system, "/?lang=en", has: "Revenue, in EUR", "EUR 89.90", "Value still booked (EUR)")
            try await expect(system, "/rows?figure=takings&lang=es", has: "por día, en EUR", "EUR 89,90")
            try await expect(system, "/revenue?lang=en", has: "Sold (EUR)", "EUR 89.90")
            try await expect(system, "/advice?lang=en", has: "EUR 0.00")
            let list = "/flights?from=2099-01-01&lang=en"
            try await expect(system, list, has: "11:30 (Tenerife time)<br>– 15:00 (Madrid time)", "Price (EUR)")
            try await expect(
                system, list + "&file=csv", has: "F1,2099-01-01 11:30", "15:00", "Atlantic/Canary,Europe/Madrid")
            try await expect(system, list + "&destination=Madrid", has: "time zone Europe/Madrid", "fare EUR 80.00")
            let delay = "2099-01-01 11:00 (Tenerife time) → 2099-01-01 11:30 (Tenerife time)"
            try await expect(system, "/flights?id=F1&lang=en", has: "Departs at 2099-01-01 11:30 (Tenerife", delay)
            try await eventually("the delay in the history") {
                try await system.replicas(of: "stats")[0].page("/booking?id=\(request.id)&lang=en").body.contains(delay)
            }
            try await expect(
                system, "/booking?id=\(request.id)&lang=es", has: "11:30 (hora de Tenerife, UTC)",
                "15:00 (hora de Madrid, UTC+1)", "EUR 89,90")
            try await eventually("all is well") { try await system.health().isWell }
        }
    }

    @Test("report a wrong CURRENCY, keep amounts in euros, and lose no data")
    func currencyMismatch() async throws {
        try await TestSystem.with(environment: Self.euro) { system in
            for service in Self.services { try system.crash(service, environment: ["CURRENCY": "COP"]) }
            try await system.ready()
            _ = try await sell(system)
            try await eventually("the sale") { try await system.report().totalCollected == 8990 }
            for service in Self.services {
                let process = system.replicas(of: service)[0]
                let line = "CURRENCY is COP in this service, but the installation's currency is EUR"
                try await eventually("the log of \(service)") { process.logged.contains(line) }
                #expect(process.logged.ranges(of: "\(service) \(line)").count == 1)
            }
            try await eventually("the findings") {
                let health = try await system.health()
                return !health.isWell
                    && Self.services.allSatisfy { health.text.contains("\($0) runs with the currency COP") }
            }

            try system.crash("stats", environment: ["CURRENCY": "COP"])
            try await eventually("stats ready") {
                try await system.replicas(of: "stats")[0].get("readyz").status == 200
            }
            try await expect(system, "/flights?id=F1&lang=en", has: "EUR 89.90")
            try await expect(system, "/?lang=en", has: "EUR 89.90")
            let report = try await system.report()
            #expect(report.currency == "EUR" && report.candies.count == 0)

            // The rebuild sends the booking to the misconfigured replica of candy-accounting again.
            #expect(try await system.stats("rebuild", "--no-wait").status == 0)
            try await eventually("the recount") { try await system.report().totalCollected == 8990 }
            try system.start("candy-accounting")
            try await eventually("the candies") {
                let report = try await system.report()
                return report.rebuilding == nil && report.candies == .init(count: 3, cost: 30)
            }
            #expect(try await system.deadLetters().isEmpty)
        }
    }
}
