import CarameloClient
import CarameloHarness
import Foundation

/// The system under test: private servers, the services' replicas, and the proxies between them.
final class Testbed: Sendable {
    let privateServers: PrivateServers
    /// The three-node broker, which is used instead of the single broker if it is set.
    let cluster: Cluster?
    let system: TestSystem
    let supervisor: Supervisor
    let wiring: Wiring

    /// A PostgreSQL login that is not a superuser. Connection limits do not apply to superusers.
    static let ordinaryLogin = "booking_intake"

    /// Starts servers and services, and returns when all are ready.
    /// - Parameters:
    ///   - name: the name of the folder for all files.
    ///   - replicas: the number of replicas of each service.
    ///   - binaries: executables that run instead of the services, by service.
    ///   - routes: the connections that go through a proxy.
    ///   - hasPowerCuts: whether the servers can lose their power.
    ///   - hasCluster: whether the broker has three nodes.
    ///   - hasStandby: whether PostgreSQL has a synchronous standby.
    ///   - usesOrdinaryLogin: whether the services log in to PostgreSQL as ``ordinaryLogin``.
    ///   - requiresFlight: whether to set `REQUIRE_FLIGHT=1`.
    init(
        name: String, replicas: Int, binaries: [String: String] = [:], routes: Set<Route>,
        hasPowerCuts: Bool = false, hasCluster: Bool = false, hasStandby: Bool = false,
        usesOrdinaryLogin: Bool = false, requiresFlight: Bool = false
    ) async throws {
        let privateServers = try await PrivateServers(name, hasPowerCuts: hasPowerCuts && !hasCluster)
        self.privateServers = privateServers
        var nodes: Cluster?
        do {
            if hasCluster { nodes = try await Cluster(beside: privateServers.servers, hasPowerCuts: hasPowerCuts) }
            cluster = nodes
            try FileManager.default.createDirectory(
                atPath: Self.crashPoints(privateServers), withIntermediateDirectories: true)
            let settings = ["LOG_LEVEL": "info", "REQUIRE_FLIGHT": requiresFlight ? "1" : ""]
            system = try await TestSystem(servers: nodes?.servers ?? privateServers.servers, environment: settings)
            let standbyPort = hasStandby ? try await privateServers.startStandby() : nil
            wiring = try Wiring(
                system, on: privateServers.servers, standbyPort: standbyPort, replicas: replicas, proxied: routes)
            let crashPoints = ["CARAMELO_CRASH_POINTS": Self.crashPoints(privateServers)]
            var environments = wiring.environments.mapValues { $0.merging(crashPoints) { $1 } }
            if usesOrdinaryLogin {
                try await privateServers.servers.administer("CREATE ROLE \(Self.ordinaryLogin) LOGIN IN ROLE postgres")
                environments = environments.mapValues { settings in
                    settings.mapValues { $0.replacing("//postgres@", with: "//\(Self.ordinaryLogin)@") }
                }
            }
            supervisor = Supervisor(
                in: privateServers.folder + "/services", binaries: binaries, environments: environments)
        } catch {
            await nodes?.stop()
            await privateServers.stop()
            throw error
        }
        await supervisor.start()
        do {
            try await supervisor.ready(within: .hang)
            // Starting again syncs the servers' files, so the declarations so far are on disk before the first power
            // cut.
            if hasPowerCuts { try await privateServers.start() }
        } catch {
            await stop()
            throw error
        }
    }

    /// The broker's URL, bypassing the proxies.
    var amqpURL: String { system.amqpURL }
    /// The database's URL, bypassing the proxies.
    var databaseURL: String { wiring.databaseURL }
    var environment: [String: String] { system.environment }

    /// The number of messages in each queue, including unacknowledged messages; nil if the broker does not respond. The
    /// numbers are at most two seconds old.
    func backlog() async -> [String: Int]? {
        guard
            let queues = try? await system.broker("GET", "queues/\(system.name)?columns=name,messages")
                as? [[String: Any]]
        else { return nil }
        var backlog: [String: Int] = [:]
        for queue in queues {
            if let name = queue["name"] as? String { backlog[name] = queue["messages"] as? Int ?? 0 }
        }
        return backlog
    }

    /// Repairs the faults, and returns when all servers and services are ready.
    /// - Throws: ``TestFailure`` if a server or service hangs.
    func repair(_ faults: Set<Fault>, deletedQueues: Set<String>, _ log: ProgressLog) async throws {
        for route in Route.all { wiring.set(route, .fine) }
        for file in (try? FileManager.default.contentsOfDirectory(atPath: crashPoints)) ?? [] {
            unlink(crashPoints + "/" + file)
        }
        await supervisor.resume()
        try await privateServers.start()
        for node in 1...3 { try await cluster?.act("start", node) }
        for alarm in faults.intersection([.rabbitmqMemory, .rabbitmqDisk]) { try await setAlarm(alarm, false) }
        try await endOperations(faults)
        try await deleteUnrecoveredQueues(among: deletedQueues, log)
        await supervisor.resetEnvironments()
        try await supervisor.ready(within: .hang)
    }

    /// The folder for crash points. A file `GAP:QUEUE:KEY` there kills the next service that reaches that gap.
    var crashPoints: String { Self.crashPoints(privateServers) }
    private static func crashPoints(_ privateServers: PrivateServers) -> String {
        privateServers.folder + "/services/crash-points"
    }

    /// The folder of the logs after ``stop()``.
    var logs: String { privateServers.folder + "-logs" }

    private func keepLogs() {
        let files = FileManager.default
        try? files.removeItem(atPath: logs)
        try? files.createDirectory(atPath: logs, withIntermediateDirectories: true)
        let paths = files.enumerator(atPath: privateServers.folder)?.compactMap { $0 as? String } ?? []
        for path in paths where path.hasSuffix(".log") {
            try? files.copyItem(
                atPath: "\(privateServers.folder)/\(path)", toPath: "\(logs)/\(path.replacing("/", with: "-"))")
        }
    }

    /// Stops all services and servers, and removes all files except the logs.
    func stop() async {
        await supervisor.stop()
        wiring.stop()
        await system.client.close()
        keepLogs()
        await cluster?.stop()
        await privateServers.stop()
        try? FileManager.default.removeItem(atPath: privateServers.folder)
    }
}
