import CarameloHarness
import Foundation

/// The measured system: the services with their default settings, on the private servers.
final class Testbed: Sendable {
    /// The name of this program in ``parts``.
    static let benchmarkPart = "this benchmark"

    let system: TestSystem
    private let replicas: Int

    /// Creates the vhost and the database, and starts no service.
    init(replicas: Int) async throws {
        // Override the short retry delays and the debug logging that tests use.
        let environment = ["FAST_RETRY": "0", "LOG_LEVEL": "warning"]
        system = try await TestSystem(hasBrokerUsers: false, environment: environment)
        self.replicas = replicas
    }

    /// Starts all services, and doesn't wait until they are ready.
    func start() throws {
        for service in TestSystem.services { try start(service) }
    }

    /// Starts all replicas of one service.
    func start(_ service: String, environment: [String: String] = [:]) throws {
        for _ in 0..<replicas { try system.start(service, environment: environment) }
    }

    /// Stops all replicas of a service with SIGTERM, and waits until they have exited.
    func end(_ service: String) async {
        let processes = system.replicas(of: service)
        for process in processes { process.signal(SIGTERM) }
        for process in processes { await process.end() }
    }

    /// Replaces all replicas of a service, and waits until the new replicas are ready.
    func restart(_ service: String, environment: [String: String] = [:]) async throws {
        await end(service)
        try start(service, environment: environment)
        try await system.ready()
    }

    /// The services, the servers and this program, with their processes.
    var parts: [(name: String, processes: [Int32])] {
        let services = TestSystem.services.map { name in
            (name: name, processes: system.replicas(of: name).filter(\.isRunning).map(\.id))
        }
        let servers = ProcessTable.servers(in: TestEnvironment.folder)
        return services + servers + [(name: Self.benchmarkPart, processes: [getpid()])]
    }

    /// Runs `stop`, `start`, `pause` or `resume` on one server.
    func act(_ action: String, _ server: String) async throws {
        let done = try await run(TestEnvironment.serversScript, [action, TestEnvironment.folder, server])
        guard done.status == 0 else { throw TestFailure("\(action) \(server): \(done.output)\(done.errors)") }
    }
}
