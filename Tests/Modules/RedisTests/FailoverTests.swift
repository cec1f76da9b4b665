import CarameloSupport
import Testing

@testable import CarameloRedis

/// Two servers whose roles change, behind an address that leads to the primary.
@Suite("Failover", .enabled(if: serverURL != nil, serverIsMissing))
struct FailoverTests {
    private func connect(_ port: Int) throws -> RedisConnection {
        RedisConnection(address: try RedisAddress(url: "redis://127.0.0.1:\(port)"))
    }

    @Test("When a primary becomes a replica, writers leave it at once and readers soon")
    func roles() async throws {
        let old = try await ExtraServer.redis()
        let new = try await ExtraServer.redis()
        let address = try await MovingAddress(to: old.port)
        let writer = try connect(address.port)
        let reader = try connect(address.port)
        _ = try await writer.command("SET", "key", "value")
        #expect(try await reader.command("CONFIG", "GET", "port").elements?.last?.int == old.port)

        _ = try await connect(old.port).command("REPLICAOF", "127.0.0.1", "\(new.port)")
        try address.move(to: new.port)
        let script = RedisScript("return redis.call('SET', ARGV[1], 'value')")
        // The first write fails and reveals the failover, unless the role check, every 5 s, has already done so.
        do { _ = try await writer.evaluate(script, ["key"]) } catch {
            #expect(error.isUnavailable)
        }
        #expect(try await writer.evaluate(script, ["key"]) == .text("OK"))
        #expect(try await connect(new.port).command("EXISTS", "key") == .integer(1))
        try await eventually("the reader asks the new primary") {
            try await reader.command("CONFIG", "GET", "port").elements?.last?.int == new.port
        }
    }

    @Test("A server at its client limit counts as unavailable, and the error names the limit")
    func clientLimit() async throws {
        let server = try await ExtraServer.redis()
        let first = try connect(server.port)
        _ = try await first.command("CONFIG", "SET", "maxclients", "1")
        let error = await #expect(throws: RedisError.self) { try await connect(server.port).command("PING") }
        #expect(error?.isUnavailable == true && error?.description.contains("max number of clients") == true)
        #expect(try await first.command("PING") == .text("PONG"))
        withExtendedLifetime(server) {}
    }

    @Test("A replica counts as unavailable until it is promoted")
    func replica() async throws {
        let primary = try await ExtraServer.redis()
        let replica = try await ExtraServer.redis()
        _ = try await connect(replica.port).command("REPLICAOF", "127.0.0.1", "\(primary.port)")
        let redis = try connect(replica.port)
        let error = await #expect(throws: RedisError.self) { try await redis.command("GET", "key") }
        #expect(error?.isUnavailable == true)
        #expect(error?.description.contains("\(replica.port): the server is a replica") == true)
        // Promote the replica as an operator would.
        _ = try await run("/usr/bin/redis-cli", ["-p", "\(replica.port)", "REPLICAOF", "NO", "ONE"])
        #expect(try await redis.command("GET", "key") == .null)
    }
}
