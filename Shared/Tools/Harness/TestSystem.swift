import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloExperiments
import CarameloLocking
import CarameloPostgres
import Foundation

/// An isolated system for one test: a vhost, a database, a Redis database, and the services that the test starts.
package final class TestSystem: Sendable {
    package static let services = ["booking-intake", "pricing", "candy-accounting", "stats", "notifier", "dead-letter"]

    /// A client that sends commands and queries as an upstream system does.
    package let client: BookingClient
    /// The name of both the vhost and the database.
    package let name: String
    package let amqpURL: String
    package let databaseURL: String
    package var adminURL: String { servers.adminURL }
    /// The settings for services and command-line programs.
    package let environment: [String: String]
    let servers: Servers
    private let users: BrokerUsers?
    private let database: PostgresConnection
    private let running = Locked<[String: [ServiceProcess]]>([:])

    /// Prepares the system without starting any service.
    /// - Parameters:
    ///   - hasBrokerUsers: whether all programs log in as least-privilege users, with the topology declared in advance.
    ///   - isCreated: whether to create the vhost and the database immediately. Otherwise, call ``create()`` later.
    package init(
        servers: Servers? = nil, hasBrokerUsers: Bool = TestEnvironment.hasBrokerUsers, isCreated: Bool = true,
        environment: [String: String] = [:]
    ) async throws {
        let number = TestEnvironment.newNumber()
        let servers = servers ?? TestEnvironment.shared
        self.servers = servers
        name = "test_\(getpid())_\(number)"
        amqpURL = servers.amqpURL(vhost: name)
        databaseURL = servers.databaseURL(name)
        database = PostgresConnection(url: databaseURL, applicationName: "tests", connectSeconds: 60)
        let redisURL = servers.redisURL(number)
        users = hasBrokerUsers ? try BrokerUsers(vhost: name) : nil
        let operatorURL = users?.url(amqpURL, of: "operator") ?? amqpURL
        self.environment = [
            "AMQP_URL": operatorURL, "DATABASE_URL": databaseURL, "REDIS_URL": redisURL, "FAST_RETRY": "1",
            "AMQP_TOPOLOGY": hasBrokerUsers ? "check" : "declare", "SAMPLE_DESTINATIONS": "1",
            "MAIL_WITHOUT_SERVER": "log",
        ].merging(environment) { $1 }
        client = BookingClient(addresses: try AMQPAddress.list(operatorURL), name: "tests")
        do {
            if isCreated { try await create() }
            try await run("/usr/bin/redis-cli", ["-u", redisURL, "FLUSHDB"])
        } catch {
            await stop()
            throw error
        }
    }

    /// The login of ``client``.
    package var login: String { users?.name("operator") ?? "guest" }

    /// The broker's URL with the login of `user`, or the guest login if the system has no broker users.
    package func amqpURL(of user: String) -> String { users?.url(amqpURL, of: user) ?? amqpURL }

    /// Starts one more replica of a service, and doesn't wait until it is ready.
    @discardableResult
    package func start(_ service: String, environment more: [String: String] = [:]) throws -> ServiceProcess {
        var environment = environment
        let isFake = !(Self.services + ["assistant"]).contains(service)
        // A fake service logs in as notifier.
        if users != nil { environment["AMQP_URL"] = amqpURL(of: isFake ? "notifier" : service) }
        environment.merge(more) { $1 }
        // Release builds have neither fakes nor crash points.
        let needsDebugBuild = isFake || environment["CARAMELO_CRASH_POINTS"] != nil
        let isDebugBuild = TestEnvironment.binaries.hasSuffix("/debug")
        let process = try ServiceProcess(
            service, binary: needsDebugBuild && !isDebugBuild ? projectFile(".build/debug/" + service).path : nil,
            environment: environment, in: TestEnvironment.folder + "/services/" + name)
        running.withLock { $0[service, default: []].append(process) }
        return process
    }

    /// The replicas of a service, in the order in which they were started.
    package func replicas(of service: String) -> [ServiceProcess] { running.withLock { $0[service, default: []] } }

    package func ready() async throws {
        for process in running.withLock({ $0.values.flatMap { $0 } }) where process.isRunning {
            do {
                try await eventually("\(process.name) ready") {
                    try await process.get("readyz").status == 200
                }
            } catch let failure as TestFailure {
                throw TestFailure("\(failure); its log ends with: \(process.lastLines)")
            }
        }
    }

    /// Kills all replicas of a service with SIGKILL, and starts as many new ones.
    package func crash(_ service: String, environment: [String: String] = [:]) throws {
        let victims = replicas(of: service)
        for victim in victims { victim.signal(SIGKILL) }
        running.withLock { $0[service] = [] }
        for _ in victims { try start(service, environment: environment) }
    }

    /// Starts a replacement for each replica of a service, and then stops the old replicas with SIGTERM.
    package func replace(_ service: String) async throws {
        let old = replicas(of: service)
        running.withLock { $0[service] = [] }
        for _ in old { try start(service) }
        for process in old { process.signal(SIGTERM) }
        for process in old { await process.end() }
    }

    /// Stops all services with SIGTERM.
    package func endServices() async {
        let processes = running.withLock { $0.values.flatMap { $0 } }
        for process in processes { process.signal(SIGTERM) }
        for process in processes { await process.end() }
    }

    /// Stops all services, and then removes the vhost and the database. The order matters: if services declare queues
    /// while their vhost is being deleted, the broker can become unable to declare any retry queue
    /// (`docs/operating/servers.md`).
    package func stop() async {
        await endServices()
        await client.close()
        await database.close()
        _ = try? await broker("DELETE", "vhosts/\(name)")
        for user in users?.all ?? [] { _ = try? await broker("DELETE", "users/\(user)") }
        try? await drop()
    }

    /// Creates the vhost and the database.
    package func create() async throws {
        try await broker("PUT", "vhosts/\(name)")
        let all = #"{"configure": ".*", "write": ".*", "read": ".*"}"#
        try await broker("PUT", "permissions/\(name)/guest", all)
        try await declareTopology()
        try await servers.administer("CREATE DATABASE \(name)")
    }

    /// If the system has broker users, declares the users and the topology as an operator would, because the services
    /// lack that permission. Existing objects are kept.
    package func declareTopology() async throws {
        guard let users else { return }
        let definitions = try users.definitions(isFast: environment["FAST_RETRY"] == "1")
        // An overloaded broker can time out while it creates a quorum queue. The import ignores that failure, and only
        // reports that the queue's bindings have no destination.
        try await eventually("the broker has created all queues") {
            try await broker("POST", "definitions", definitions)
            return true
        }
    }

    package func drop() async throws { try await servers.administer("DROP DATABASE IF EXISTS \(name) WITH (FORCE)") }

    // MARK: Queries

    package func report(_ query: ReportQuery = ReportQuery()) async throws -> Report {
        try JSON.decode(
            Report.self, from: try await client.ask("query.report", JSON.encode(query), timeout: .hang))
    }

    /// The dead letters as `dead-letter list --json` prints them.
    /// - Parameter program: the path of a `dead-letter` executable, such as one from another release.
    package func deadLetters(by program: String? = nil) async throws -> [[String: Any]] {
        let listed = try await run(
            program ?? TestEnvironment.binaries + "/dead-letter", ["list", "--json", "--wait", "\(Int(hangSeconds))"],
            environment: environment)
        guard listed.status == 0 else { throw TestFailure(listed.errors) }
        return try listed.output.split(separator: "\n").map { line in
            try JSONSerialization.jsonObject(with: Data(line.utf8)) as? [String: Any] ?? [:]
        }
    }

    /// Runs a statement in booking-intake's database, and returns the integer that it selects.
    package func stored(_ sql: String) async throws -> Int {
        try await database.query(sql)[0].int(0)
    }

    /// The broker's version, such as `[4, 0, 5]`.
    package func brokerVersion() async throws -> [Int] {
        let overview = try await broker("GET", "overview") as? [String: Any]
        return (overview?["rabbitmq_version"] as? String ?? "").split(separator: ".").compactMap { Int($0) }
    }

    /// Calls the broker's management API.
    /// - Returns: the decoded response; `nil` if it is empty.
    @discardableResult
    package func broker(_ method: String, _ path: String, _ body: String? = nil) async throws -> Any? {
        let response = try await TestHTTPResponse(
            method, "\(adminURL)/api/\(path)", json: body, as: "guest", within: Int(hangSeconds))
        guard response.status < 400 else { throw TestFailure("\(method) \(path): \(response.status) \(response.body)") }
        return try? JSONSerialization.jsonObject(with: Data(response.body.utf8))
    }
}
