import CarameloPostgres
import Foundation

/// The private servers and executables of the tests. `./dev test` names them in the environment. Under `swift test` or
/// in an editor, the tests use the PostgreSQL and Redis that `./dev up` has started for them.
package enum TestEnvironment {
    package static func value(_ name: String) -> String {
        ProcessInfo.processInfo.environment["CARAMELO_TEST_" + name] ?? settingsOfDevUp[name] ?? ""
    }

    private static let settingsOfDevUp: [String: String] = {
        let folder = projectFile(".local/up/tests").path
        guard ProcessInfo.processInfo.environment["CARAMELO_TEST_FOLDER"] == nil,
            let record = try? String(contentsOfFile: folder + "/run/postgres", encoding: .utf8),
            let process = record.split(separator: " ").first, access("/proc/\(process)", F_OK) == 0,
            let lines = try? String(contentsOfFile: folder + "/env", encoding: .utf8)
        else { return [:] }
        var settings = ["FOLDER": folder]
        for line in lines.split(separator: "\n") {
            let parts = line.split(separator: "=", maxSplits: 1).map(String.init)
            if parts.count == 2 { settings[parts[0]] = parts[1] }
        }
        return settings
    }()

    /// Whether PostgreSQL and Redis are running. The tests of handlers and drivers need nothing else.
    package static let hasDatabases: Bool = {
        guard value("DATABASE_URL").isEmpty else { return true }
        atexit { print("SKIPPED: the tests of handlers and database drivers. Each \(TestEnvironment.databaseHint).") }
        return false
    }()
    package static let databaseHint = "needs PostgreSQL and Redis: run ./dev up first, or use ./dev test"

    /// Whether RabbitMQ is running too, and the services are built.
    package static let hasServers: Bool = {
        guard value("AMQP_URL").isEmpty || binaries.isEmpty else { return true }
        atexit { print("SKIPPED: the tests of running services. Each \(TestEnvironment.hint).") }
        return false
    }()
    package static let hint = "needs RabbitMQ and the services: use ./dev test ci or ./dev test --filter NAME"

    /// Whether tests should run additional cases, as they do in `./dev test release`.
    package static let isThorough = value("ALL") == "1"
    /// Whether services and command-line programs log in to the broker as least-privilege users.
    package static let hasBrokerUsers = value("BROKER_USERS") == "1"

    /// The folder of the built executables.
    package static let binaries = value("BINARIES")
    /// The script that starts and stops private servers.
    package static let serversScript = value("SERVERS")
    /// The data folder of the shared servers. Tests put their files below it.
    package static let folder = value("FOLDER")
    /// The servers that the tests share.
    package static let shared = Servers(
        amqpPort: port("AMQP"), adminPort: port("ADMIN"), postgresPort: port("POSTGRES"), redisPort: port("REDIS"))

    /// Returns a server's port, or 0 if the server is not running. No client can connect to port 0, whereas an empty
    /// port would select the default port and could reach a developer's own server.
    private static func port(_ server: String) -> String {
        let port = value(server + "_PORT")
        return port.isEmpty ? "0" : port
    }

    /// Returns a number that is unique across all test processes. It determines a test's database name and its Redis
    /// database.
    package static func newNumber() -> Int {
        (1...).first { mkdir("\(folder)/system-\($0)", 0o755) == 0 || errno != EEXIST } ?? 0
    }

    /// Evaluates an Erlang expression in a broker, for states that no client can bring about.
    /// - Parameter folder: the data folder of the broker; by default the folder of the shared servers.
    package static func evaluate(_ expression: String, in folder: String = folder) async throws {
        let done = try await run(serversScript, ["evaluate", folder, expression])
        if done.status != 0 { throw TestFailure("\(expression): \(done.errors)") }
    }
}

/// The ports of a set of private servers on loopback.
package struct Servers: Sendable {
    package let amqpPort: String
    /// The port of RabbitMQ's management API.
    package let adminPort: String
    package let postgresPort: String
    package let redisPort: String
    /// The ports for TLS, where the broker has them.
    package var amqpsPort = ""
    package var adminTLSPort = ""
    /// The nodes of a cluster as `host:port`, which replace the broker on loopback.
    package var nodes: [String] = []
    /// The management APIs of these nodes as `host:port`.
    package var admins: [String] = []

    package func amqpURL(vhost: String) -> String {
        let hosts = nodes.isEmpty ? ["127.0.0.1:\(amqpPort)"] : nodes
        return hosts.map { "amqp://guest:guest@\($0)/\(vhost)" }.joined(separator: ",")
    }
    package var adminURL: String { "http://\(admins.first ?? "127.0.0.1:\(adminPort)")" }
    package func databaseURL(_ name: String) -> String { "postgres://postgres@127.0.0.1:\(postgresPort)/\(name)" }
    package func redisURL(_ number: Int) -> String { "redis://127.0.0.1:\(redisPort)/\(number % 999 + 1)" }

    /// Runs a statement in the database `postgres`, such as `CREATE DATABASE`.
    package func administer(_ sql: String) async throws {
        let database = PostgresConnection(url: databaseURL("postgres"), applicationName: "tests", connectSeconds: 60)
        _ = try await database.query(sql)
        await database.close()
    }
}
