extension RouteTable {
    private static let byKey = Dictionary(uniqueKeysWithValues: all.map { ($0.key, $0) })

    /// Returns the route of a routing key; nil for an unknown key. For a key of the form `KEY.PUBLISHER`, it also
    /// returns the publisher.
    package static func find(_ key: String) -> (route: Route, publisher: String?)? {
        if let route = byKey[key] { return (route, nil) }
        // A key with a named variant has two words.
        let words = key.utf8.split(separator: UInt8(ascii: "."), maxSplits: 2, omittingEmptySubsequences: false)
        guard words.count == 3, let route = byKey[String(key[..<words[1].endIndex])], route.named != nil else {
            return nil
        }
        return (route, String(decoding: words[2], as: UTF8.self))
    }

    /// Returns the users that may publish with a routing key, with or without a publisher's name.
    package static func senders(of key: String) -> [Route.Sender] {
        guard let (route, publisher) = find(key) else { return [] }
        return publisher == nil ? route.senders : route.named?.senders ?? []
    }

    /// The bindings that deliver each route's messages to its queues.
    static var bindings: [Topology.Binding] {
        all.flatMap { route in
            let (exchange, key) =
                route.kind == .event
                ? (Exchange.eventBundles, RoutingKey.bundled(route.key)) : (Exchange.bookings, route.key)
            var bindings = route.queues.map { Topology.Binding(exchange: exchange, destination: $0, routingKey: key) }
            if let named = route.named {
                bindings.append(
                    .init(exchange: exchange, destination: named.queue, routingKey: RoutingKey.own(key, of: "*")))
            }
            return bindings
        }
    }
}
