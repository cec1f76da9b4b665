import Foundation

/// A cluster of three RabbitMQ nodes, which the test can kill and disconnect.
package struct Cluster: Sendable {
    /// The cluster, with the other servers' PostgreSQL and Redis.
    package let servers: Servers
    private let folder: String
    private static let script = URL(filePath: TestEnvironment.serversScript)
        .deletingLastPathComponent().appending(path: "cluster").path

    /// This machine allows network namespaces.
    package static var isPossible: Bool {
        geteuid() == 0 && FileManager.default.isExecutableFile(atPath: "/usr/sbin/ip")
    }

    /// Starts all nodes and waits until each answers.
    /// - Parameter hasPowerCuts: whether `fail` is possible, which makes the nodes' disks slower.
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

    /// Acts on one node with a command that `cluster help` lists, such as `kill` or `start`.
    package func act(_ action: String, _ node: Int, _ more: String...) async throws {
        try await Self.call([action, folder, "\(node)"] + more)
    }

    /// Ends all nodes and removes their data.
    package func stop() async { try? await Self.call(["stop", folder]) }

    private static func call(_ arguments: [String], _ environment: [String: String] = [:]) async throws {
        let done = try await run(script, arguments, environment: environment)
        guard done.status == 0 else { throw TestFailure("\(arguments): \(done.output)\(done.errors)") }
    }
}
