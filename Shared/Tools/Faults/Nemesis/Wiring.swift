import CarameloHarness

/// A service and a server that it connects to.
struct Route: Hashable, Sendable, CustomStringConvertible {
    let service: String
    /// `rabbitmq`, `postgres` or `redis`.
    let server: String

    var description: String { "\(service) – \(server)" }

    static let toStores = [
        Route(service: "booking-intake", server: "postgres"), Route(service: "stats", server: "redis"),
    ]
    static let all = TestSystem.services.map { Route(service: $0, server: "rabbitmq") } + toStores
}

/// Connects the replicas to their servers, either directly or through separate proxies for each replica.
struct Wiring: Sendable {
    private struct RouteProxy {
        let route: Route
        let replica: Supervisor.Replica
        let proxy: Proxy
    }

    /// The settings of each replica, with the proxies' addresses instead of the servers'.
    let environments: [Supervisor.Replica: [String: String]]
    /// The database's URL, bypassing the proxies.
    let databaseURL: String
    private let routeProxies: [RouteProxy]

    /// - Parameters:
    ///   - standbyPort: the port of PostgreSQL's standby. `DATABASE_URL` then names both servers.
    ///   - replicas: the number of replicas of each service.
    ///   - routes: the connections that go through a proxy.
    init(_ system: TestSystem, on servers: Servers, standbyPort: Int?, replicas: Int, proxied routes: Set<Route>) throws
    {
        let ports = [
            "rabbitmq": [Int(servers.amqpPort)], "postgres": [Int(servers.postgresPort), standbyPort],
            "redis": [Int(servers.redisPort)],
        ].mapValues { $0.compactMap(\.self) }
        var routeProxies: [RouteProxy] = []
        var environments: [Supervisor.Replica: [String: String]] = [:]
        for service in TestSystem.services {
            for index in 0..<replicas {
                let replica = Supervisor.Replica(service: service, index: index)
                var environment = system.environment
                for (server, direct) in ports {
                    let route = Route(service: service, server: server)
                    let proxies = routes.contains(route) ? try direct.map { try Proxy(to: $0) } : []
                    routeProxies += proxies.map { RouteProxy(route: route, replica: replica, proxy: $0) }
                    let used = proxies.isEmpty ? direct : proxies.map(\.port)
                    environment = environment.mapValues { Self.replacing(direct[0], with: used, in: $0) }
                }
                environments[replica] = environment
            }
        }
        self.routeProxies = routeProxies
        self.environments = environments
        let postgres = ports["postgres", default: []]
        databaseURL = Self.replacing(postgres[0], with: postgres, in: system.databaseURL)
    }

    /// Replaces the address with `port` in a URL by a list of addresses with `ports`.
    private static func replacing(_ port: Int, with ports: [Int], in url: String) -> String {
        url.replacing("127.0.0.1:\(port)/", with: ports.map { "127.0.0.1:\($0)" }.joined(separator: ",") + "/")
    }

    /// Sets the network state of a route, for all replicas or for a single replica.
    func set(_ route: Route, _ network: Proxy.Network, onlyOf replica: Supervisor.Replica? = nil) {
        for routeProxy in routeProxies where routeProxy.route == route {
            if replica == nil || routeProxy.replica == replica { routeProxy.proxy.set(network) }
        }
    }

    func stop() {
        for routeProxy in routeProxies { routeProxy.proxy.stop() }
    }
}
