import CarameloAMQP
import CarameloContract

/// Determines which parts of the topology a message needs.
extension TopologyDeclaration {
    /// The parts whose absence does not make the broker return a message: queues that share a routing key with another
    /// queue, and exchanges that are bound to another exchange.
    var silentlySkippedParts: [Part] {
        let routes = Dictionary(grouping: topology.bindings) { [$0.exchange, $0.routingKey] }
        let bindings = routes.values.filter { $0.count > 1 || $0[0].isToExchange }.joined()
        let names = Set(bindings.map(\.destination))
        return parts.filter { names.contains($0.name) }
    }

    /// The parts that several services depend on: ``silentlySkippedParts``, the exchanges, and the retry queues, which
    /// have the same names as their exchanges.
    var sharedParts: [Part] {
        silentlySkippedParts + parts.filter { part in topology.exchanges.contains { $0.name == part.name } }
    }

    /// A missing exchange or queue that one of the messages must reach.
    func missingPart(for messages: [Publication]) -> Part? {
        missing.all.first { part in
            guard case .queue(let queue) = part else {
                return messages.contains { $0.exchange == part.name || $0.listenersExchange == part.name }
            }
            let bindings = topology.bindings.filter { !$0.isToExchange && $0.destination == queue.name }
            return messages.contains { message in
                message.exchange.isEmpty ? message.routingKey == queue.name : bindings.contains { routes($0, message) }
            }
        }
    }

    private func routes(_ binding: Topology.Binding, _ message: Publication) -> Bool {
        guard binding.exchange == message.exchange else { return false }
        return RoutingKey.binding(binding.routingKey, matches: message.routingKey)
            || topology.exchanges.contains { $0.name == binding.exchange && $0.type == "fanout" }
    }
}
