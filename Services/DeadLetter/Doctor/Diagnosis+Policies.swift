import CarameloContract
import CarameloManagement

extension Diagnosis {
    /// Finds queues that lack the protection of their shipped policy. RabbitMQ applies only one policy to a queue, and
    /// does not define which policy wins if two have the same priority.
    mutating func checkShippedPolicies() {
        let policies = ShippedDefinitions.all.filter { $0.kind == .policy }.map(\.fields)
        // Services that declare the topology themselves also run without any policies, as in development.
        let areExpected =
            topology.isOperators || state.queues.contains { queue in policies.contains { $0.name == queue.policy } }
        var areAbsent = false
        for policy in policies {
            guard let pattern = try? Regex(policy.text("pattern")) else { continue }
            let exposed = state.queues.filter {
                $0.name.contains(pattern) && !missingProtections(of: $0, policy).isEmpty
            }
            for (applied, queues) in Dictionary(grouping: exposed, by: { $0.policy ?? "" }).sorted(by: {
                $0.key < $1.key
            }) {
                if applied.isEmpty, !areExpected {
                    areAbsent = true
                } else {
                    report(policy, replacedBy: applied, on: queues)
                }
            }
        }
        if areAbsent {
            warnings.append(
                "Caramelo's policies are not installed, so the broker can drop commands. Run bookings broker setup.")
        }
    }

    /// Describes the consequences of the shipped settings that a queue lacks. Length limits are not checked, because
    /// the operator chooses them.
    private func missingProtections(of queue: BrokerResource, _ policy: BrokerResource) -> [String] {
        guard let actual = queue.table("effective_policy_definition"), let wanted = policy.table("definition") else {
            return []
        }
        var missingProtections: [String] = []
        if wanted["dead-letter-exchange"] != nil {
            let missing = ["dead-letter-exchange", "dead-letter-strategy", "overflow"].filter {
                actual[$0] != wanted[$0]
            }
            let settings = missing.map { "\($0) \(wanted[$0] ?? "")" }.joined(separator: ", ")
            if !missing.isEmpty { missingProtections.append("expired commands can be lost without \(settings)") }
        }
        if wanted["delivery-limit"] != nil, actual["delivery-limit"] == nil, queue.arguments["x-delivery-limit"] == nil
        {
            missingProtections.append("without delivery-limit, RabbitMQ 4 drops a message after 20 deliveries")
        }
        return missingProtections
    }

    private mutating func report(_ policy: BrokerResource, replacedBy applied: String, on queues: [BrokerResource]) {
        let names = queues.map(\.name).sorted()
        let queueList =
            names.prefix(4).joined(separator: ", ") + (names.count > 4 ? " and \(names.count - 4) more" : "")
        let effects = Set(queues.flatMap { missingProtections(of: $0, policy) }).sorted().joined(separator: "; ")
        let (cause, fix) =
            switch applied {
            case "": ("is not in effect", Self.runSetup)
            case policy.name: ("has been modified", Self.runSetup)
            default: ("is displaced by the policy \(applied)", Self.override(applied))
            }
        add("policy \(policy.name)", "\(cause) on \(queueList): \(effects)", fix: fix)
    }
}
