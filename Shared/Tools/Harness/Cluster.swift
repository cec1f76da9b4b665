import Foundation

/// A cluster of three RabbitMQ nodes, which the test can kill and disconnect.
package struct Cluster: Sendable {
    /// The addresses of the cluster's nodes, together with the PostgreSQL and Redis given to the initializer.
    package let servers: Servers
    private let folder: String
    private static let script = URL(filePath: TestEnvironment.serversScript)
        .deletingLastPathComponent().appending(path: "cluster").path

    /// Whether this process can create the network namespaces that the cluster needs.
    package static var isPossible: Bool {
        geteuid() == 0 && FileManager.default.isExecutableFile(atPath: "/usr/sbin/ip")
    }

    /// Starts all nodes and waits until each answers.
    /// - Parameter hasPowerCuts: whether to enable the action `fail`. Enabling it makes the nodes' disks slower.
    package init(beside others: Servers = TestEnvironment.shared, hasPowerCuts: Bool = true) async throws {
        folder = TestEnvironment.folder + "/cluster"
        do {
            try await Self.call(["start", folder], hasPowerCuts ? ["CARAMELO_POWER_CUTS": "1"] : [:])
        } catch {
            try? await Self.call(["stop", folder])
            throw error
        }
        var values: [Substring: [String]] = [:]
        for line in try String(contentsOfFile: folder + "/env", encoding: .utf8).split(separator: "\n") {
            let parts = line.split(separator: "=")
            values[parts[0]] = parts[1].split(separator: ",").map(String.init)
        }
        var servers = others
        servers.nodes = values["AMQP_HOSTS"] ?? []
        servers.admins = values["ADMIN_HOSTS"] ?? []
        self.servers = servers
    }

    /// Runs a command that `cluster help` lists, such as `kill` or `start`, on one node.
    package func act(_ action: String, _ node: Int, _ more: String...) async throws {
        try await Self.call([action, folder, "\(node)"] + more)
    }

    /// Stops all nodes and removes their data.
    package func stop() async { try? await Self.call(["stop", folder]) }

    private static func call(_ arguments: [String], _ environment: [String: String] = [:]) async throws {
        let done = try await run(script, arguments, environment: environment)
        guard done.status == 0 else { throw TestFailure("\(arguments): \(done.output)\(done.errors)") }
    }
}
