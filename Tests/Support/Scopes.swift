// Tests get the harness together with this module.
@_exported import CarameloHarness

extension TestSystem {
    /// Runs `body` with a new system whose services are ready, and removes the system afterwards.
    /// - Parameter isLong: whether the test takes about a minute or more, and should therefore start before other
    ///   tests.
    package static func with(
        _ services: [String] = services, servers: Servers? = nil,
        hasBrokerUsers: Bool = TestEnvironment.hasBrokerUsers, environment: [String: String] = [:],
        isLong: Bool = false, test: String = #function, file: String = #fileID,
        _ body: (TestSystem) async throws -> Void
    ) async throws {
        try await Gate.pass(test, file, isLong: isLong) {
            let system = try await TestSystem(
                servers: servers, hasBrokerUsers: hasBrokerUsers, environment: environment)
            try await attempt {
                for service in services { try system.start(service) }
                try await system.ready()
                try await body(system)
            } finally: {
                await system.stop()
            }
        }
    }
}

extension PrivateServers {
    /// Runs `body` with new servers, and removes them afterwards.
    package static func with(
        _ name: String, only server: String? = nil, hasPowerCuts: Bool = false, test: String = #function,
        file: String = #fileID,
        _ body: (PrivateServers) async throws -> Void
    ) async throws {
        try await Gate.pass(test, file, isLong: true) {
            let own = try await PrivateServers(name, only: server, hasPowerCuts: hasPowerCuts)
            try await attempt {
                try await body(own)
            } finally: {
                await own.stop()
            }
        }
    }
}
