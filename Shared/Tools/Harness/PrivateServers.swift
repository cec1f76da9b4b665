import Foundation

/// RabbitMQ, PostgreSQL and Redis servers that belong to a single test, which may stop, kill and configure them.
package struct PrivateServers: Sendable {
    package let servers: Servers
    /// The data folder. Processes whose working directory is in its subfolder `services` are stopped with the servers.
    package let folder: String
    private let watchdog: Watchdog

    /// Starts the servers and waits until each answers.
    /// - Parameters:
    ///   - name: the name of their folder.
    ///   - server: the only server to start: `rabbitmq`, `postgres` or `redis`. The shared servers supply the other
    ///     two.
    ///   - authority: signs a certificate for `localhost`, with which RabbitMQ and PostgreSQL also accept TLS.
    ///   - hasPowerCuts: whether ``cutPower()`` is possible, which needs root.
    package init(
        _ name: String, only server: String? = nil, authority: CertificateAuthority? = nil, hasPowerCuts: Bool = false
    )
        async throws
    {
        folder = TestEnvironment.folder + "/" + name
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        watchdog = try Watchdog(folder)
        if let authority { try await authority.certify("server", in: folder + "/tls") }
        try await Self.script(["start", folder, server ?? ""], hasPowerCuts ? ["CARAMELO_POWER_CUTS": "1"] : [:])
        let values = try Self.settings(in: folder)
        func port(_ name: String, of owner: String) -> String {
            let isPrivate = server == nil || server == owner
            return isPrivate ? values[name] ?? "" : TestEnvironment.value(name)
        }
        servers = Servers(
            amqpPort: port("AMQP_PORT", of: "rabbitmq"), adminPort: port("ADMIN_PORT", of: "rabbitmq"),
            postgresPort: port("POSTGRES_PORT", of: "postgres"), redisPort: port("REDIS_PORT", of: "redis"),
            amqpsPort: values["AMQPS_PORT"] ?? "", adminTLSPort: values["ADMIN_TLS_PORT"] ?? "")
    }

    /// Reads the ports and addresses that the servers script has written.
    private static func settings(in folder: String) throws -> [String: String] {
        let lines = try String(contentsOfFile: folder + "/env", encoding: .utf8).split(separator: "\n")
        var values: [String: String] = [:]
        for line in lines {
            let parts = line.split(separator: "=", maxSplits: 1)
            if parts.count == 2 { values[String(parts[0])] = String(parts[1]) }
        }
        return values
    }

    /// Environment variables that make a child process's ``TestEnvironment`` use these servers as its shared servers.
    package var environment: [String: String] {
        [
            "CARAMELO_TEST_FOLDER": folder, "CARAMELO_TEST_AMQP_PORT": servers.amqpPort,
            "CARAMELO_TEST_ADMIN_PORT": servers.adminPort, "CARAMELO_TEST_POSTGRES_PORT": servers.postgresPort,
            "CARAMELO_TEST_REDIS_PORT": servers.redisPort,
        ]
    }

    /// Runs `stop`, `kill`, `start`, `pause` or `resume` on one server.
    package func act(_ action: String, _ server: String) async throws {
        try await Self.script([action, folder, server])
    }

    /// Starts a synchronous PostgreSQL standby if there is none, and waits until the standby has every commit. In
    /// ``act(_:_:)`` the server's name is `standby`, and the action `promote` is available once the primary has
    /// stopped.
    /// - Returns: the standby's port.
    @discardableResult
    package func startStandby() async throws -> Int {
        try await act("start", "standby")
        guard let port = try Self.settings(in: folder)["STANDBY_PORT"].flatMap({ Int($0) }) else {
            throw TestFailure("the standby has no port")
        }
        return port
    }

    /// Simulates a power failure: all servers stop, and data that was not synced to disk is lost.
    package func cutPower() async throws { try await Self.script(["cut", folder]) }

    package func rabbitmqctl(_ arguments: [String]) async throws {
        try await Self.script(["rabbitmqctl", folder] + arguments)
    }

    /// Starts the servers that are stopped, and resumes those that are paused.
    package func start() async throws { try await Self.script(["start", folder]) }

    /// Stops the servers and removes their data.
    package func stop() async {
        try? await Self.script(["stop", folder, "--remove"])
        watchdog.dismiss()
    }

    private static func script(_ arguments: [String], _ environment: [String: String] = [:]) async throws {
        let done = try await run(TestEnvironment.serversScript, arguments, environment: environment)
        guard done.status == 0 else { throw TestFailure("\(arguments): \(done.output)\(done.errors)") }
    }

    /// A process that stops the servers and their clients if this process is killed.
    private struct Watchdog: Sendable {
        private let pipe: Pipe

        init(_ folder: String) throws {
            pipe = Pipe()
            // The watchdog runs in its own session, so that it is not killed together with this process.
            _ = try ChildProgram(
                ["setsid", TestEnvironment.serversScript, "guard", folder], input: pipe.fileHandleForReading)
        }

        /// Tells the watchdog to exit. Call this after the servers have stopped.
        func dismiss() {
            try? pipe.fileHandleForWriting.write(contentsOf: Data("done\n".utf8))
            try? pipe.fileHandleForWriting.close()
        }
    }
}
