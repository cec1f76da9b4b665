import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite(
    "A replica of stats with another Redis database",
    .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct SecondRedisTests {
    @Test("causes no outdated report that claims to be complete")
    func outdatedReports() async throws {
        try await TestSystem.with(hasBrokerUsers: true) { system in
            let other = try await TestSystem(isCreated: false)
            let otherURL = try #require(other.environment["REDIS_URL"])
            // Each database is complete before the replicas run together.
            for environment in [[:], ["REDIS_URL": otherURL]] {
                try system.crash("stats", environment: environment)
                try await eventually("a complete report") { try await system.report().rebuilding == nil }
            }
            try system.start("stats")
            try await system.ready()
            #expect(try await system.book().status == .confirmed)
            try await eventually("only the report with the booking is complete") {
                var reports: [Report] = []
                for _ in 0..<6 { reports.append(try await system.report()) }
                return Set(reports.filter { $0.rebuilding == nil }.map(\.bookingsConfirmed)) == [1]
            }
        }
    }
}
