import CarameloContract
import CarameloRedis
import CarameloSupport
import Foundation
import Testing

@Suite("Faults that will stop work later", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct WarningTests {
    @Test("refused logins and evictions are reported while the replicas stay ready, until they are corrected")
    func warnings() async throws {
        let server = try await ExtraServer.redis(["--requirepass", "first", "--maxmemory-policy", "allkeys-lru"])
        let redisURL = "redis://:first@127.0.0.1:\(server.port)"
        let redis = RedisConnection(address: try RedisAddress(url: redisURL))
        try await TestSystem.with([], hasBrokerUsers: false, isLong: true) { system in
            let user = system.name
            func setLogins(areValid: Bool) async throws {
                let password = areValid ? "first" : "second"
                try await system.broker("PUT", "users/\(user)", #"{"password": "\#(password)", "tags": ""}"#)
                try await TestEnvironment.shared.administer("ALTER ROLE \(user) \(areValid ? "LOGIN" : "NOLOGIN")")
                _ = try await redis.command("CONFIG", "SET", "requirepass", password)
            }
            try await TestEnvironment.shared.administer("CREATE ROLE \(user) IN ROLE postgres")
            try await setLogins(areValid: true)
            try await system.broker(
                "PUT", "permissions/\(system.name)/\(user)", #"{"configure": ".*", "write": ".*", "read": ".*"}"#)
            let pricing = try system.start(
                "pricing", environment: ["AMQP_URL": system.amqpURL.replacing("guest:guest", with: "\(user):first")])
            let intake = try system.start(
                "booking-intake",
                environment: ["DATABASE_URL": system.databaseURL.replacing("postgres@", with: user + "@")])
            let stats = try system.start("stats", environment: ["REDIS_URL": redisURL])
            try await system.ready()
            try await expectGauge(1, of: "Redis evictions", in: stats)
            #expect(try await system.book().status == .confirmed)

            try await setLogins(areValid: false)
            let parts = [
                "RabbitMQ login": pricing, "PostgreSQL login": intake, "Redis login": stats, "Redis evictions": stats,
            ]
            for (part, replica) in parts { try await expectGauge(1, of: part, in: replica) }
            try await eventually("health names all") { parts.keys.allSatisfy(try await system.health().text.contains) }
            try await system.ready()

            try await setLogins(areValid: true)
            _ = try await redis.command("CONFIG", "SET", "maxmemory-policy", "noeviction")
            for (part, replica) in parts { try await expectGauge(0, of: part, in: replica) }
        }
        withExtendedLifetime(server) {}
    }

    private func expectGauge(_ value: Int, of part: String, in replica: ServiceProcess) async throws {
        try await eventually("the gauge of \(part) is \(value)") {
            try await replica.get("metrics").body.contains("caramelo_warning{part=\"\(part)\"} \(value)")
        }
    }
}
