import CarameloContract
import CarameloManagement
import Glibc

/// Which releases of the services are connected to a virtual host.
enum ServiceCensus {
    case noService
    case onlyCurrent
    case someOf1_4
    /// The broker does not describe all its connections, as when its statistics are disabled.
    case unknown

    /// How often the connections are read, once per second, until all are described. By default, that takes 5 s.
    private static let attempts = 20

    /// The client properties of the open connections come from the statistics, which lag.
    init(of host: VirtualHost) throws {
        var undescribed = try Self.openConnections(of: host)
        for _ in 0..<Self.attempts {
            let open = try Self.openConnections(of: host)
            let described = (try host.api.read("connections") ?? []).map(BrokerResource.init)
                .filter { open.contains($0.name) && $0.json["protocol"] != nil }
            let services = described.compactMap { $0.table("client_properties") }.filter(Self.isOfService)
            undescribed = undescribed.intersection(open).subtracting(described.map(\.name))
            if services.contains(where: { $0["caramelo_bindings"] == nil }) {
                self = .someOf1_4
                return
            }
            if undescribed.isEmpty {
                self = services.isEmpty ? .noService : .onlyCurrent
                return
            }
            sleep(1)
        }
        self = .unknown
    }

    /// Only the list for a user is exact in all versions. The general list adds other authentication backends' users.
    private static func openConnections(of host: VirtualHost) throws -> Set<String> {
        var list = try host.api.read("connections") ?? []
        for user in (try host.api.read("users") ?? []).map(BrokerResource.init) {
            list += try host.api.read("connections", "username", user.name) ?? []
        }
        return Set(list.map(BrokerResource.init).filter { $0.text("vhost") == host.name }.map(\.name))
    }

    /// Every service has connections with these names, whatever its login.
    private static func isOfService(_ properties: [String: String]) -> Bool {
        guard properties["product"] == "rabbitmq-c", let name = properties["connection_name"] else { return false }
        return name == "inspection" || HealthReporter.allCases.contains { name.hasPrefix("consume \($0.rawValue)") }
    }
}
