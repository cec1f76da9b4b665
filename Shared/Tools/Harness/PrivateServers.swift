import Foundation

/// A RabbitMQ, PostgreSQL and Redis of one test's own, which it may stop, kill and configure.
package struct PrivateServers: Sendable {
    package let servers: Servers
    /// The data folder. Processes with a working folder in `services` below it end together with the servers.
    package let folder: String
    private let watchdog: Watchdog

    /// Starts the servers and waits until each answers.
    /// - Parameters:
    ///   - name: the name of their folder.
    ///   - server: `rabbitmq`, `postgres` or `redis`. The other two are the shared ones then.
    ///   - authority: signs a certificate for `localhost`, with which RabbitMQ and PostgreSQL also accept TLS.
    ///   - hasPowerCuts: whether ``cutPower()`` is possible, which needs root.
    package init(_ name: String, only server: String? = nil, authority: Authority? = nil, hasPowerCuts: Bool = false)
        async throws
    {
        folder = TestEnvironment.folder + "/" + name
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        watchdog = try Watchdog(folder)
        if let authority { try await authority.certify("server", in: folder + "/tls") }
        try await Self.script(["start", folder, server ?? ""], hasPowerCuts ? ["CARAMELO_POWER_CUTS": "1"] : [:])
        let values = try Self.settings(in: folder)
        func port(_ name: String, of owner: String) -> String {
            server ?? owner == owner ? values[name] ?? "" : TestEnvironment.value(name)
        }
        servers = Servers(
            amqpPort: port("AMQP_PORT", of: "rabbitmq"), adminPort: port("ADMIN_PORT", of: "rabbitmq"),
            postgresPort: port("POSTGRES_PORT", of: "postgres"), redisPort: port("REDIS_PORT", of: "redis"),
            amqpsPort: values["AMQPS_PORT"] ?? "", adminTLSPort: values["ADMIN_TLS_PORT"] ?? "")
    }

    /// The ports and addresses that the script has written.
    private static func settings(in folder: String) throws -> [String: String] {
        let lines = try String(contentsOfFile: folder + "/env", encoding: .utf8).split(separator: "\n")
        var values: [String: String] = [:]
        for line in lines {
            let parts = line.split(separator: "=", maxSplits: 1)
            if parts.count == 2 { values[String(parts[0])] = String(parts[1]) }
        }
        return values
    }

    /// Makes a program that reads ``TestEnvironment`` take these servers for the shared ones.
    package var environment: [String: String] {
        [
            "CARAMELO_TEST_FOLDER": folder, "CARAMELO_TEST_AMQP_PORT": servers.amqpPort,
            "CARAMELO_TEST_ADMIN_PORT": servers.adminPort, "CARAMELO_TEST_POSTGRES_PORT": servers.postgresPort,
            "CARAMELO_TEST_REDIS_PORT": servers.redisPort,
        ]
    }

    /// Acts on one server: `stop`, `kill`, `start`, `pause` or `resume`.
    package func act(_ action: String, _ server: String) async throws {
        try await Self.script([action, folder, server])
    }

    /// Gives PostgreSQL a synchronous standby, unless it has one, and waits until that has every commit.
    /// ``act(_:_:)`` knows it as `standby`, and can `promote` it once the primary has ended.
    /// - Returns: its port.
    @discardableResult
    package func startStandby() async throws -> Int {
        try await act("start", "standby")
        guard let port = try Self.settings(in: folder)["STANDBY_PORT"].flatMap({ Int($0) }) else {
            throw TestFailure("the standby has no port")
        }
        return port
    }

    /// Ends all servers as a loss of power does: what they had not synced to the disk is gone.
    package func cutPower() async throws { try await Self.script(["cut", folder]) }

    package func rabbitmqctl(_ arguments: [String]) async throws {
        try await Self.script(["rabbitmqctl", folder] + arguments)
    }

    /// Starts the servers that are stopped, and resumes those that are paused.
    package func start() async throws { try await Self.script(["start", folder]) }

    /// Ends the servers and removes their data.
    package func stop() async {
        try? await Self.script(["stop", folder, "--remove"])
        watchdog.dismiss()
    }

    private static func script(_ arguments: [String], _ environment: [String: String] = [:]) async throws {
        let done = try await run(TestEnvironment.serversScript, arguments, environment: environment)
        guard done.status == 0 else { throw TestFailure("\(arguments): \(done.output)\(done.errors)") }
    }

    /// A process that ends the servers and their clients if this process is killed.
    private struct Watchdog: Sendable {
        private let pipe: Pipe

        init(_ folder: String) throws {
            pipe = Pipe()
            // In a session of its own, so that it is not ended together with this process.
            _ = try ChildProgram(
                ["setsid", TestEnvironment.serversScript, "guard", folder], input: pipe.fileHandleForReading)
        }

        /// Ends the watchdog, because the servers are gone.
        func dismiss() {
            try? pipe.fileHandleForWriting.write(contentsOf: Data("done\n".utf8))
            try? pipe.fileHandleForWriting.close()
        }
    }
}
