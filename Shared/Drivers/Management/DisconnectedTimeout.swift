import CarameloContract

/// The time that RabbitMQ 4.3 waits before it requeues the unacknowledged messages of consumers on an unreachable node.
/// Broker setup sets this timeout in the policies, because the management API does not show a value that is set in a
/// node's configuration.
package enum DisconnectedTimeout {
    /// Earlier versions reject a policy with this key.
    package static let policyKey = "consumer-disconnected-timeout"
    /// The value in Caramelo's policies.
    package static let shippedMilliseconds = 5_000
    /// RabbitMQ's default.
    package static let defaultMilliseconds = 60_000

    /// Whether the timeout applies to a broker, which must be a cluster of version 4.3 or later.
    package static func applies(version: [Int], nodes: Int) -> Bool {
        nodes > 1 && !version.lexicographicallyPrecedes([4, 3])
    }
}

extension BrokerAPI {
    /// The broker's major and minor version; empty if they are unknown.
    package func version() throws(Failure) -> [Int] {
        let text = try read("overview")?.first?["rabbitmq_version"]?.string ?? ""
        return text.split(separator: ".").prefix(2).compactMap { Int($0) }
    }
}
