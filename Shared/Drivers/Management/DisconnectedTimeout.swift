import CarameloContract

/// The time for which RabbitMQ 4.3 withholds the messages of a lost node's consumers. Setup puts it into the policies,
/// because the management API does not show the value in a node's configuration.
package enum DisconnectedTimeout {
    /// Earlier versions reject a policy with this key.
    package static let policyKey = "consumer-disconnected-timeout"
    package static let shippedMilliseconds = 5_000
    package static let defaultMilliseconds = 60_000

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
