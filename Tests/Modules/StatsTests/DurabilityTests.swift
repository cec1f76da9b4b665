import CarameloRedis
import CarameloSupport
import Logging
import Synchronization
import Testing

@testable import CarameloStats

/// At startup, stats warns if Redis may lose data.
@Suite("Redis durability", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct DurabilityTests {
    private final class Lines: Sendable { let all = Mutex<[String]>([]) }

    private struct Recorder: LogHandler {
        let lines: Lines
        var logLevel = Logger.Level.info
        var metadata = Logger.Metadata()

        subscript(metadataKey key: String) -> Logger.Metadata.Value? {
            get { metadata[key] }
            set { metadata[key] = newValue }
        }

        func log(event: LogEvent) {
            lines.all.withLock { $0.append("\(event.message): \(event.metadata?["wanted"] ?? "")") }
        }
    }

    private func warnings(_ server: ExtraServer, login: String = "") async throws -> [String] {
        let lines = Lines()
        let address = try RedisAddress(url: "redis://\(login)127.0.0.1:\(server.port)")
        try await DurabilityCheck(address: address, logger: Logger(label: "tests") { _ in Recorder(lines: lines) })
            .logRisks()
        return lines.all.withLock { $0 }
    }

    @Test("is read by INFO or else by CONFIG, and is reported as unknown if neither is allowed")
    func asked() async throws {
        let server = try await ExtraServer.redis(["--appendonly", "yes"])
        let redis = RedisConnection(address: try RedisAddress(url: "redis://127.0.0.1:\(server.port)"))
        _ = try await redis.command("ACL", "SETUSER", "hosted", "on", ">secret", "~*", "&*", "+@all", "-config")
        _ = try await redis.command("ACL", "SETUSER", "blind", "on", ">secret", "~*", "&*", "+@all", "-config", "-info")
        let wanted = ["appendonly yes", "maxmemory-policy noeviction"]
        for login in ["", "hosted:secret@"] { #expect(try await warnings(server, login: login) == []) }
        let unknown = try await warnings(server, login: "blind:secret@")
        #expect(unknown == wanted.map { "cannot read the persistence settings of Redis: " + $0 })

        _ = try await redis.command("CONFIG", "SET", "maxmemory-policy", "allkeys-lru")
        _ = try await redis.command("CONFIG", "SET", "appendonly", "no")
        for login in ["", "hosted:secret@"] {
            let found = try await warnings(server, login: login)
            #expect(found == wanted.map { "Redis may lose the statistics: " + $0 })
        }
    }
}
