import CarameloContract
import CarameloRedis
import CarameloSupport
import Testing

@Suite("The health of stats", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct RedisHealthTests {
    @Test("comes from Redis, and notes that statistics are missing")
    func health() async throws {
        let stats = try await StatsHarness()
        #expect(try await stats.checkpoint(1, []) == nil)
        #expect(try await stats.health().dependencies == [ServiceHealth.Dependency("Redis", problem: nil)])
        _ = try await stats.redis.command("FLUSHDB")
        #expect(try await stats.health().dependencies.map(\.note) == ["the statistics are being rebuilt"])
    }
}
