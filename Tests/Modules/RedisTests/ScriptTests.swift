import Testing

@testable import CarameloRedis

@Suite("Scripts", .enabled(if: serverURL != nil, serverIsMissing))
struct ScriptTests {
    @Test("A script runs with its arguments, also after the server's script cache is flushed")
    func script() async throws {
        try await withKey { key in
            let redis = try connect()
            let script = RedisScript("redis.call('INCRBY', ARGV[1], ARGV[2]) return {ARGV[1], #ARGV} -- \(key)")
            let reply = RedisReply.array([.text(key), .integer(2)])
            #expect(try await redis.evaluate(script, [key, "5"]) == reply)
            #expect(try await redis.evaluate(script, [key, "5"]) == reply)
            _ = try await redis.command("SCRIPT", "FLUSH")
            #expect(try await redis.evaluate(script, [key, "5"]) == reply)
            let sum = try await redis.command("GET", key)
            #expect(sum.int == 15)
        }
    }

    @Test("An error of a script is thrown")
    func error() async throws {
        let redis = try connect()
        let wrong = await #expect(throws: RedisError.self) {
            try await redis.evaluate(RedisScript("return redis.error_reply('MINE is this')"))
        }
        #expect(wrong?.code == .server("MINE is this"))
        let unreadable = await #expect(throws: RedisError.self) {
            try await redis.evaluate(RedisScript("return ("))
        }
        #expect(unreadable?.isUnavailable == false)
    }
}
