import CarameloSupport
import Testing

@testable import CarameloRedis

@Suite("Connection", .enabled(if: serverURL != nil, serverIsMissing))
struct ConnectionTests {
    @Test(
        "A string survives a round trip",
        arguments: ["", " ", "nil", "\"", "\\", "a\r\nb", "%s %b", "a\0b", "San Andrés", "😀", "$-1"])
    func text(_ text: String) async throws {
        try await withKey { key in
            let redis = try connect()
            #expect(try await redis.command("SET", key, text) == .text("OK"))
            let value = try await redis.command(["GET", key])
            #expect(value == .text(text))
        }
    }

    @Test("Every kind of reply is decoded")
    func replies() async throws {
        try await withKey { key in
            let redis = try connect()
            #expect(try await redis.command("GET", key) == .null)
            #expect(try await redis.command("RPUSH", key, "1", "b") == .integer(2))
            let values = try await redis.command("LRANGE", key, "0", "-1")
            #expect(values == .array([.text("1"), .text("b")]))
            #expect(values.elements?.map(\.int) == [1, nil])
            #expect(values.elements?.map(\.string) == ["1", "b"])
            let nested = try await redis.command(
                "EVAL", "return {1, {'a', {}, false}, redis.error_reply('BAD thing'), {ok='fine'}}", "0")
            #expect(
                nested
                    == .array([
                        .integer(1), .array([.text("a"), .array([]), .null]), .error("BAD thing"), .text("fine"),
                    ]))
        }
    }

    @Test("Invalid UTF-8 becomes U+FFFD")
    func invalidText() async throws {
        let reply = try await connect().command("EVAL", "return 'a\\255b'", "0")
        #expect(reply == .text("a\u{FFFD}b"))
    }

    @Test("An error reply is thrown, and the connection stays usable")
    func errorReply() async throws {
        try await withKey { key in
            let redis = try connect()
            _ = try await redis.command("SET", key, "text")
            let id = try await redis.command("CLIENT", "ID")
            let error = await #expect(throws: RedisError.self) { try await redis.command("INCR", key) }
            #expect(error?.code == .server("ERR value is not an integer or out of range"))
            #expect(error?.isUnavailable == false)
            #expect(try await redis.command("CLIENT", "ID") == id)
            await #expect(throws: RedisError.self) { try await redis.command([]) }
        }
    }

    @Test("A value of 8 MB survives a round trip")
    func large() async throws {
        try await withKey { key in
            let text = String(repeating: "0123456789abcdef", count: 500_000)
            let redis = try connect()
            _ = try await redis.command("SET", key, text)
            let value = try await redis.command("GET", key)
            #expect(value == .text(text))
        }
    }

    @Test("A connection that was ended is replaced", arguments: [false, true])
    func killed(isIdle: Bool) async throws {
        try await withKey { key in
            let redis = try connect()
            let id = try #require(try await redis.command("CLIENT", "ID").int)
            var waiting: Task<RedisReply, any Error>?
            if !isIdle {
                waiting = Task { try await redis.command("BLPOP", key, "300") }
                try await eventually("the command blocks") {
                    try await connect().command("CLIENT", "LIST", "ID", String(id)).string?.contains("cmd=blpop")
                        == true
                }
            }
            _ = try await connect().command("CLIENT", "KILL", "ID", String(id))
            if let waiting {
                let error = await #expect(throws: RedisError.self) { try await waiting.value }
                #expect(error?.code == .connectionLost)
                #expect(error?.isUnavailable == true)
            }
            let next = try #require(try await redis.command("CLIENT", "ID").int)
            #expect(next != id)
        }
    }

    @Test("A command that takes too long fails, and the next one opens a new connection")
    func timeout() async throws {
        try await withKey { key in
            let redis = try connect(commandSeconds: 10)
            let id = try await redis.command("CLIENT", "ID")
            let error = await #expect(throws: RedisError.self) { try await redis.command("BLPOP", key, "300") }
            #expect(error?.code == .timedOut)
            #expect(error?.isUnavailable == true)
            #expect(try await redis.command("CLIENT", "ID") != id)
        }
    }

    @Test("The URL's database is selected, and a wrong login is refused")
    func login() async throws {
        let server = try RedisAddress(url: serverURL ?? "")
        let base = "\(server.host.contains(":") ? "[\(server.host)]" : server.host):\(server.port)"
        let third = RedisConnection(address: try RedisAddress(url: "redis://\(base)/3"))
        let info = try await third.command("CLIENT", "INFO")
        #expect(info.string?.contains(" db=3 ") == true)
        let stranger = RedisConnection(address: try RedisAddress(url: "redis://nobody:wrong@\(base)"))
        let error = await #expect(throws: RedisError.self) { try await stranger.command("PING") }
        #expect(error?.message.hasPrefix("WRONGPASS") == true)
        #expect(error?.isUnavailable == true)
        #expect(error?.description.contains("wrong") == false)
    }
}
