import CarameloContract
import CarameloSupport
import Testing

@Suite("A second installation", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct SecondInstallationTests {
    @Test("in the same Redis database is named, and the statistics recover after its end")
    func sharedRedis() async throws {
        try await TestSystem.with { system in
            try await system.load("a", 20)
            try await system.waitUntilSettled(20)
            try await system.expectExactStatistics()
            let redisURL = try #require(system.environment["REDIS_URL"])
            // The settings are passed to the service alone, because a new system empties its Redis database.
            let staging = try await TestSystem()
            try await attempt {
                try staging.start("booking-intake")
                try staging.start("stats", environment: ["REDIS_URL": redisURL, "REPORT_TIME_ZONE": "Europe/Madrid"])
                try await eventually("the finding") { try await system.health().text.contains("'\(staging.name)'") }
                #expect(try await system.book().status == .confirmed)
                #expect(try await system.report().rebuilding == true)
            } finally: {
                await staging.stop()
            }
            try await system.expectExactStatistics()
            try await eventually("a healthy installation") { try await system.health().isWell }
            #expect(try await !system.health().text.contains("data_lost"))
        }
    }
}
