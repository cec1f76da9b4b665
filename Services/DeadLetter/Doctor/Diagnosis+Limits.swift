import CarameloContract
import CarameloManagement
import CarameloRuntime

/// Finds policies that impose harmful limits on single queues.
extension Diagnosis {
    /// The policy keys that make a queue lose, refuse or divert messages, each with its effect. Keys that are harmful
    /// only below a certain value are checked separately.
    private static let harmfulKeys: KeyValuePairs<String, String> = [
        "message-ttl": "messages that wait longer are dropped",
        "expires": "the queue is deleted after a period without use",
        "max-length": "messages over the limit are dropped or refused",
        "max-length-bytes": "messages over the limit are dropped or refused",
        "overflow": "the overflow behaviour differs from the declaration",
        "dead-letter-exchange": "messages are dead-lettered to another destination than declared",
        "dead-letter-routing-key": "messages are dead-lettered to another destination than declared",
        "dead-letter-strategy": "messages may be lost when they are dead-lettered",
        "max-age": "old letters are deleted",
    ]
    /// The lowest safe delivery limit, which is also RabbitMQ 4's default. Each crash of a consumer causes a
    /// redelivery, and services quarantine a message after three redeliveries.
    private static let minDeliveryLimit = 20
    /// The lowest safe delivery limit for command queues. While the inbox is full, booking-intake requeues commands
    /// every two minutes, so this limit lasts for more than a day.
    private static let minCommandDeliveryLimit = 1000
    /// The lowest safe consumer timeout, in milliseconds. Services wait up to three minutes for a dependency, and up to
    /// five minutes for a handler.
    private static let minConsumerTimeout = 600_000

    func hasLowLimit(_ queue: BrokerResource) -> Bool {
        let lowest = Self.commandQueues.contains(queue.name) ? Self.minCommandDeliveryLimit : Self.minDeliveryLimit
        return state.deliveryLimit(of: queue).map { $0 < lowest } ?? false
    }

    mutating func checkPolicies(of queue: BrokerResource) {
        guard let policy = queue.table("effective_policy_definition") else { return }
        var effects = Self.harmfulKeys.filter { !Self.isHarmless($0.key, of: policy, on: queue.name) }
        if hasLowLimit(queue) {
            effects.append(
                ("delivery-limit", "consumer restarts count as deliveries, so valid messages can be dropped"))
        }
        let consumerTimeout = Int(policy["consumer-timeout"] ?? "") ?? 0
        if consumerTimeout < Self.minConsumerTimeout {
            effects.append(
                ("consumer-timeout", "messages that are still being processed are redelivered to another consumer"))
        }
        report(effects, of: policy, on: queue)
    }

    /// Finds policies that lower the limits of a publisher's queue, or let the full queue drop outcomes.
    mutating func checkOutcomeQueues() {
        for (_, queue) in state.outcomeQueues {
            guard let policy = queue.table("effective_policy_definition") else { continue }
            let effects = Self.harmfulKeys.filter { key, _ in
                guard let limit = policy[key].flatMap({ Int($0) }) else { return false }
                return limit < queue.arguments["x-" + key].flatMap { Int($0) } ?? .max
            }
            report(effects, of: policy, on: queue)
            guard queue.arguments["x-overflow"] ?? policy["overflow"] != "reject-publish" else { continue }
            let foreign = queue.policy.flatMap { $0.hasPrefix("caramelo-") ? nil : $0 }
            add(
                "queue \(queue.name)", "lacks overflow reject-publish: when it is full, it drops the oldest outcomes",
                fix: foreign.map(Self.override) ?? Self.runSetup, mayBeTransient: true)
        }
    }

    /// Reports the effects of the keys that the policy sets.
    private mutating func report(
        _ effects: [(key: String, value: String)], of policy: [String: String], on queue: BrokerResource
    ) {
        let effects = effects.filter { policy[$0.key] != nil }
        guard !effects.isEmpty else { return }
        var causes: [(name: String, fix: String)] = []
        if let own = queue.policy {
            causes.append(("policy \(own)", own.hasPrefix("caramelo-") ? Self.runSetup : Self.override(own)))
        }
        let imposed = queue.text("operator_policy")
        if !imposed.isEmpty {
            causes.append(("operator policy \(imposed)", "exclude this queue from the operator policy \(imposed)"))
        }
        let problem =
            "is affected by \(causes.map(\.name).joined(separator: " and ")): "
            + effects.map { "\($0.key) \(quoted(policy[$0.key] ?? "")): \($0.value)" }.joined(separator: "; ")
        // A length limit in an operator policy is only a warning. On a managed broker, only the provider can lift the
        // limit, and only a long backlog reaches it.
        if !imposed.isEmpty, queue.policy?.hasPrefix("caramelo-") != false,
            effects.allSatisfy({ Self.lengthKeys.contains($0.key) })
        {
            warnings.append("The queue \(queue.name) \(problem).")
        } else {
            add("queue \(queue.name)", problem, fix: causes.map(\.fix).joined(separator: "; "))
        }
    }

    /// Returns the fix for a conflicting policy. The fix keeps the policy, because other applications may need it.
    static func override(_ policy: String) -> String {
        "\(runSetup) --policy-priority N with a higher priority, or exclude Caramelo's queues from \(policy)"
    }

    private static let lengthKeys: Set<String> = ["max-length", "max-length-bytes", "overflow"]

    /// The queues in which commands from other programs wait without a time limit.
    private static let commandQueues = Set(
        RouteTable.all.filter { $0.kind == .command && !$0.senders.isEmpty }
            .flatMap { $0.queues + [$0.named?.queue, $0.formerQueue].compactMap(\.self) }.filter(Topology.isGuarded))

    /// Whether a policy key is harmless for a queue. Length limits can be harmless, because senders retry refused
    /// commands, queries and dead letters. Expired commands may be routed to the dead-letter exchange.
    private static func isHarmless(_ key: String, of policy: [String: String], on queue: String) -> Bool {
        let rejectsOverflow = lengthKeys.contains(key) && policy["overflow"] == "reject-publish"
        let keepsDeadLetters =
            ["dead-letter-exchange", "dead-letter-strategy"].contains(key)
            && policy["dead-letter-exchange"] == Exchange.deadLetters
        return switch queue {
        case _ where commandQueues.contains(queue):
            rejectsOverflow || keepsDeadLetters
        case QueueName.deadLetters:
            rejectsOverflow
        case _ where Topology.isForQueries(queue):
            lengthKeys.contains(key)
        default: false
        }
    }
}
