import Testing

@testable import CarameloRedis

@Suite("Without a server")
struct NoServerTests {
    @Test("A refused connection counts as an unavailable server")
    func nobodyListens() async throws {
        let redis = RedisConnection(address: try RedisAddress(url: "redis://127.0.0.1:1"))
        let error = await #expect(throws: RedisError.self) { try await redis.command("PING") }
        #expect(error?.code == .connectionLost)
        #expect(error?.isUnavailable == true)
    }

    @Test("A server that never replies causes a timeout, also during the login", arguments: ["", "user:secret@"])
    func silent(_ login: String) async throws {
        let server = try SilentServer()
        let address = try RedisAddress(url: "redis://\(login)127.0.0.1:\(server.port)")
        let redis = RedisConnection(address: address, commandSeconds: 1)
        let error = await #expect(throws: RedisError.self) { try await redis.command("PING") }
        #expect(error?.code == .timedOut)
    }

    @Test("A server that hangs up while we write does not end the process")
    func hangUp() throws {
        let server = try SilentServer()
        let address = try RedisAddress(url: "redis://127.0.0.1:\(server.port)")
        let link = try RedisLink(to: address, connectSeconds: 60, commandSeconds: 60)
        server.hangUp()
        let large = String(repeating: "x", count: 20_000_000)
        let error = #expect(throws: RedisError.self) { try link.run(["SET", "key", large]) }
        #expect(error?.code == .connectionLost)
        #expect(link.isBroken && link.isClosed)
    }

    @Test(
        "These replies mean that the server is unavailable",
        arguments: [
            "LOADING Redis is loading the dataset in memory", "READONLY You can't write against a read only replica.",
            "MISCONF Redis is configured to save RDB snapshots", "OOM command not allowed", "NOAUTH Authentication",
            "DENIED Redis is running in protected mode",
            "NOPERM this user has no permissions", "BUSY Redis is busy", "MASTERDOWN Link with MASTER",
            "CLUSTERDOWN The cluster is down", "TRYAGAIN Multiple keys", "ERR max number of clients reached",
            "ERR The user executing the script can't run this command or subcommand script: 0a9f, on @user_script:1.",
            "ERR ACL failure in script: User u has no permissions to run the 'set' command script: 0a9f, on @user_script:1.",
        ])
    func unavailable(_ reply: String) {
        #expect(RedisError(reply: reply).isUnavailable)
    }

    @Test(
        "Errors inside a script are classified despite the prefix of Redis 6.2",
        arguments: [
            ("@user_script: 1: -READONLY You can't write against a read only replica.", true),
            ("@user_script: 1: -OOM command not allowed when used memory > 'maxmemory'.", true),
            ("@user_script: 1: -NOREPLICAS Not enough good replicas to write.", true),
            ("@user_script: 1: The user executing the script can't run this command or subcommand", true),
            ("WRONGTYPE Operation against a key holding the wrong kind of value", false),
            ("ERR value is not an integer or out of range", false),
        ])
    func oldScriptError(_ cause: String, isUnavailable: Bool) {
        let reply =
            "ERR Error running script (call to f_0a9f75e991483d02789696e4c90d26c10395863e): @user_script:1: \(cause)"
        #expect(RedisError(reply: reply).isUnavailable == isUnavailable)
    }

    @Test(
        "These replies mean that only the command has failed",
        arguments: ["ERR unknown command", "WRONGTYPE Operation", "BUSYKEY Target", "NOSCRIPT"])
    func notUnavailable(_ reply: String) {
        #expect(!RedisError(reply: reply).isUnavailable)
    }
}
