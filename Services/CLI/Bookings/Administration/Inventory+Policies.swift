import CarameloContract
import CarameloLanguages
import CarameloManagement

extension Inventory {
    private static let shippedPolicies = ShippedDefinitions.all.filter { $0.kind == .policy }

    /// Adapts a shipped definition to this broker. Only policies are changed.
    /// - Parameter priority: if `nil`, an existing policy keeps its priority, and a new policy gets the highest
    ///   priority of Caramelo's other policies.
    func adapted(_ shipped: Definition, priority: Int? = nil) -> Definition {
        guard shipped.kind == .policy else { return shipped }
        let others = Self.shippedPolicies.compactMap { self[$0]?.number("priority") }
        let priority = priority ?? self[shipped]?.number("priority") ?? others.max()
        let policy = priority.map { shipped.setting("priority", to: $0) } ?? shipped
        // The broker applies a policy to a stream only if streams support all its keys.
        guard hasDisconnectedTimeout, shipped.fields.table("definition")?["delivery-limit"] != nil else {
            return policy
        }
        return policy.addingPolicyKey(DisconnectedTimeout.policyKey, DisconnectedTimeout.shippedMilliseconds)
    }

    /// Returns a warning for each policy of another application that can override one of the `wanted` policies.
    /// RabbitMQ applies only the matching policy with the highest priority to a queue, and an arbitrary one in a tie.
    func overrideWarnings(of wanted: [Definition]) -> [String] {
        let own = wanted.filter { $0.kind == .policy }.map(\.fields)
        let declared = wanted.filter { $0.kind == .queue }.map(\.fields.name)
        // The queues of the dead-letter store may not exist yet, so the name of its journal stands in for them.
        let queues = Set(declared + all(.queue).map(\.name) + [QueueName.deadLetterStore + ".journal"]).sorted()
        let protected = own.map { (priority: $0.number("priority") ?? 0, queues: $0.matches(among: queues)) }
        return all(.policy).filter { !own.map(\.name).contains($0.name) }.compactMap { foreign in
            let priority = foreign.number("priority") ?? 0
            let names = foreign.matches(among: protected.filter { $0.priority <= priority }.flatMap(\.queues))
            guard let first = names.first else { return nil }
            let more = names.count > 1 ? " and \(NumberFormat.count(names.count - 1, "more queue"))" : ""
            return
                "the policy \(foreign.name) can displace Caramelo's policies on \(first)\(more), which may then lose "
                + "messages; unless that is intended, repeat the setup with --policy-priority \(priority + 1)"
        }
    }

    private func all(_ kind: Definition.Kind) -> [BrokerResource] {
        objects.filter { $0.key.hasPrefix("\(kind) ") }.map(\.value).sorted { $0.name < $1.name }
    }
}

extension BrokerResource {
    /// Returns the queues to which this policy may apply. A pattern that Swift can't parse is assumed to match every
    /// queue.
    fileprivate func matches(among queues: [String]) -> [String] {
        guard !["exchanges", "classic_queues"].contains(text("apply-to")) else { return [] }
        let pattern = try? Regex(text("pattern"))
        return queues.filter { queue in
            let hasMatchingType = text("apply-to") != "streams" || Topology.isStorage(queue)
            return hasMatchingType && (pattern.map(queue.contains) ?? true)
        }
    }
}
