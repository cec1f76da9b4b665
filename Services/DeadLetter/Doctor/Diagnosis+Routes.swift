import CarameloContract
import CarameloLanguages
import CarameloManagement
import CarameloRuntime

extension Diagnosis {
    /// Finds declared bindings that are missing, and undeclared bindings that affect Caramelo.
    mutating func checkBindings() {
        for declared in topology.bindings where !has(declared) {
            add(
                "binding \(declared.exchange) → \(declared.destination)",
                "'\(declared.routingKey)' is missing: such messages are returned, or silently bypass this queue",
                fix: declareAgain)
        }
        for binding in state.bindings where !binding.source.isEmpty && !isDeclared(binding) {
            guard let harm = harm(of: binding) else { continue }
            add(
                "binding \(binding.source) → \(binding.destination)",
                "'\(binding.routingKey)' is not declared by Caramelo: \(harm)",
                fix: "curl -u USER -X DELETE '\(address(binding))'")
        }
    }

    /// Finds the publishers whose outcome queue or one of its bindings is missing.
    mutating func checkPublishers() {
        let fix =
            "\(Self.runSetup); then restore the missed outcomes with booking-intake --publish-since TIME, "
            + "where TIME precedes the last outcome that the publisher has read"
        for name in state.publishers where !state.queues.contains(where: { PublisherQueue.owner(of: $0.name) == name })
        {
            add(
                "queue \(name).outcomes", "does not exist: the publisher \(name) receives no outcomes",
                fix: fix + ". If the publisher has left, run bookings publisher remove \(name) instead")
        }
        // A binding that all publishers share is reported once.
        var known = Set(state.bindings.map { Definition(.binding, $0.json).title })
        for (name, _) in state.outcomeQueues {
            let definitions = ShippedDefinitions.publisher(name, isPaused: false)
            for binding in definitions where binding.kind == .binding && known.insert(binding.title).inserted {
                add(
                    "binding \(binding.fields.source) → \(binding.fields.destination)",
                    "'\(binding.fields.routingKey)' is missing: a publisher can miss outcomes", fix: fix)
            }
        }
    }

    private func has(_ declared: Topology.Binding) -> Bool {
        state.bindings.contains { Self.isSame($0, declared) }
    }

    private func isDeclared(_ binding: BrokerResource) -> Bool {
        topology.bindings.contains { Self.isSame(binding, $0) }
    }

    private static func isSame(_ binding: BrokerResource, _ declared: Topology.Binding) -> Bool {
        binding.isToExchange == declared.isToExchange && binding.source == declared.exchange
            && binding.destination == declared.destination && binding.routingKey == declared.routingKey
    }

    /// Describes the harm that an undeclared binding causes, or returns `nil` if the binding affects only other
    /// systems.
    private func harm(of binding: BrokerResource) -> String? {
        let isOurs = topology.declares(binding.destination)
        if !binding.isToExchange, isOurs { return "the queue receives unrelated or duplicate messages" }
        if binding.isToExchange, topology.exchanges.contains(where: { $0.name == binding.destination }) {
            return "other applications' messages are treated as Caramelo's, and messages may be duplicated"
        }
        if binding.source.hasPrefix("retry."), topology.exchanges.contains(where: { $0.name == binding.source }) {
            return "messages that wait for a retry are copied to another destination"
        }
        return nil
    }

    /// Finds queues whose dead-lettered messages can't be routed, so that the messages are lost or remain hidden in the
    /// queue.
    mutating func checkDeadLettering() {
        for queue in state.queues where topology.declares(queue.name) {
            let policy = queue.table("effective_policy_definition") ?? [:]
            let target = queue.arguments["x-dead-letter-exchange"] ?? policy["dead-letter-exchange"]
            let key = queue.arguments["x-dead-letter-routing-key"] ?? policy["dead-letter-routing-key"]
            if let target, let routingProblem = routingProblem(to: target, key: key) {
                add(
                    "queue \(queue.name)",
                    "\(routingProblem): dead-lettered messages are dropped, or remain hidden in the queue",
                    fix: "create the exchange and its binding, or remove the dead-letter-exchange setting")
            }
            // `messages_dlx` counts dead-lettered messages that the target queue has not confirmed yet. A busy queue
            // always has some in transit, so allow for two seconds of its outflow.
            if let leaving = queue.number("messages_dlx"), Double(leaving) > 2 * Self.outflow(of: queue) {
                add(
                    "queue \(queue.name)",
                    "\(NumberFormat.count(leaving, "expired message")) can't be dead-lettered: the target queue "
                        + "does not exist, refuses them or has no leader, or the node's dead-lettering has crashed",
                    fix: "fix the findings about other queues; the broker retries every three minutes. "
                        + "If the messages stay, see CarameloRetryQueueStuck in the runbook", mayBeTransient: true)
            }
        }
    }

    /// The number of messages that leave a queue per second: the publish rate minus the queue's growth rate.
    private static func outflow(of queue: BrokerResource) -> Double {
        func rate(_ details: JSON.Value?) -> Double {
            details?.object?["rate"].flatMap { Double(String(decoding: $0.spelling, as: UTF8.self)) } ?? 0
        }
        return max(
            0, rate(queue.json["message_stats"]?.object?["publish_details"]) - rate(queue.json["messages_details"]))
    }

    /// Describes why a dead-letter exchange can't route messages with `key`, or returns `nil` if no problem is found.
    private func routingProblem(to exchange: String, key: String?) -> String? {
        if exchange.isEmpty {
            guard let key, !state.queues.contains(where: { $0.name == key }) else { return nil }
            return "its dead letters go to the queue \(key), which does not exist"
        }
        guard let target = state.exchanges.first(where: { $0.name == exchange }) else {
            return "its dead letters go to the exchange \(exchange), which does not exist"
        }
        let keys = state.bindings.filter { $0.source == exchange }.map(\.routingKey)
        if keys.isEmpty { return "its dead letters go to the exchange \(exchange), which has no bindings" }
        if let key, target.type == "direct", !keys.contains(key) {
            return "its dead letters go to the exchange \(exchange), which has no binding for '\(key)'"
        }
        return nil
    }
}
