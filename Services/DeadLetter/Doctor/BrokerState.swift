import CarameloContract
import CarameloManagement
import CarameloRuntime

/// A snapshot of one vhost, from the management API.
struct BrokerState {
    let nodes: [BrokerResource]
    let queues: [BrokerResource]
    let exchanges: [BrokerResource]
    let bindings: [BrokerResource]
    /// The names of the queues that have a consumer, or `nil` if the broker's statistics are disabled.
    let consumed: Set<String>?
    let policies: [String: [String: String]]
    /// The publishers that have not been removed, as their policies show.
    let publishers: [String]
    let version: [Int]

    /// Reads the state from the management API. Returns `nil` if the vhost does not exist.
    init?(_ api: BrokerAPI, vhost: String) throws(BrokerAPI.Failure) {
        guard let queues = try api.read("queues", vhost), let exchanges = try api.read("exchanges", vhost) else {
            return nil
        }
        version = try api.version()
        self.queues = queues.map(BrokerResource.init)
        self.exchanges = exchanges.map(BrokerResource.init)
        nodes = (try api.read("nodes") ?? []).map(BrokerResource.init)
        bindings = (try api.read("bindings", vhost) ?? []).map(BrokerResource.init)
        do throws(BrokerAPI.Failure) {
            let consumers = try api.read("consumers", vhost) ?? []
            consumed = Set(consumers.compactMap { $0["queue"]?.object?["name"]?.string })
        } catch {
            guard error.status == 400 else { throw error }
            consumed = nil
        }
        // Not every user may read policies. A queue's effective policy is also available from the queue itself.
        let policies = ((try? api.read("policies", vhost)) ?? []).map(BrokerResource.init)
        self.policies = .init(policies.map { ($0.name, $0.table("definition") ?? [:]) }) { $1 }
        publishers = policies.compactMap(ShippedDefinitions.publisher(ofPolicy:)).sorted()
    }

    /// The publishers' outcome queues. A monitoring user can't list users, so these queues are recognized by their
    /// names and limits.
    var outcomeQueues: [(publisher: String, queue: BrokerResource)] {
        queues.compactMap { queue in
            guard queue.arguments["x-max-length"] != nil, queue.arguments["x-delivery-limit"] != nil,
                let name = PublisherQueue.owner(of: queue.name), ShippedDefinitions.isValid(publisher: name)
            else { return nil }
            return (name, queue)
        }
    }

    /// Whether the broker's major and minor version are known, and lower than `other`.
    func isOlder(than other: [Int]) -> Bool { !version.isEmpty && version.lexicographicallyPrecedes(other) }

    /// Returns the number of redeliveries after which the broker drops a message, or `nil` if there is no limit.
    func deliveryLimit(of queue: BrokerResource) -> Int? {
        let limits = [
            queue.table("effective_policy_definition")?["delivery-limit"], queue.arguments["x-delivery-limit"],
        ].compactMap { $0.flatMap { Int($0) } }
        // From 4.0 on, a negative value means no limit, and any other limit takes precedence.
        if version.first ?? 0 >= 4, let least = limits.min(), least < 0 {
            return limits.max().flatMap { $0 < 0 ? nil : $0 }
        }
        // An explicit limit is visible immediately. RabbitMQ 4's default is visible only in `delivery_limit`.
        return limits.min() ?? queue.number("delivery_limit")
    }
}
