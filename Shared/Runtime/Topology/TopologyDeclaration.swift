import CarameloAMQP
import CarameloContract
import CarameloLocking

/// Declares the ``Topology`` at the broker, or checks that an operator has declared it.
package struct TopologyDeclaration: Sendable {
    package let topology: Topology
    /// The routing keys of commands, queries and events for which each queue is bound.
    let keys: [String: Set<String>]
    /// The missing parts. Always empty unless an operator declares the topology.
    let missing: MissingParts
    /// The exchanges and queues that this broker user may not inspect, as found by the latest full check.
    private let hidden = HiddenNames()

    private final class HiddenNames: Sendable { let names = Locked<Set<String>>([]) }

    private let shared = SharedDeclaration()

    /// How long to wait before a deleted queue is redeclared. The broker's channels must notice the deletion first.
    /// Otherwise they move their consumers to the new queue, and drop that queue's deliveries.
    static let redeclareDelay = Duration.milliseconds(200)

    init(_ topology: Topology, missing: MissingParts) {
        self.missing = missing
        self.topology = topology
        keys = topology.bindings.filter { [Exchange.main, Exchange.eventBundles].contains($0.exchange) }
            .reduce(into: [:]) { keys, binding in
                keys[binding.destination, default: []].insert(RoutingKey.event(binding.routingKey))
            }
    }

    /// An exchange, queue or binding.
    enum Part: Sendable {
        case exchange(Topology.DeclaredExchange)
        case queue(Topology.DeclaredQueue)
        case binding(Topology.Binding)

        /// The name to which the broker's permissions apply; empty for a binding.
        var name: String {
            switch self {
            case .exchange(let exchange): exchange.name
            case .queue(let queue): queue.name
            case .binding: ""
            }
        }
    }

    /// All parts in the order of their declaration. AMQP has no way to check bindings, so they are left out for an
    /// operator's topology.
    var parts: [Part] {
        topology.exchanges.map(Part.exchange) + topology.queues.map(Part.queue)
            + (topology.isOperators ? [] : topology.bindings.map(Part.binding))
    }

    /// Declares all parts, or records which parts of an operator's topology are missing.
    /// - Throws: ``AMQPError`` if the connection fails, or something exists with other arguments (406). Arguments are
    ///   not compared in a check.
    package func declare(on connection: inout AMQPConnection, channel: UInt16) throws(AMQPError) {
        if topology.isOperators { return try checkAll(on: &connection) }
        try connection.declareExchange(MovedBindings.marker, type: "fanout", channel: channel)
        for part in parts { try declare(part, on: &connection, channel: channel) }
    }

    /// Declares all parts for a new connection, unless another connection of this process is declaring them or has just
    /// declared them.
    package func declareOnce(on connection: inout AMQPConnection, channel: UInt16) throws(AMQPError) {
        try shared.once { () throws(AMQPError) in try declare(on: &connection, channel: channel) }
    }

    /// Prepares a new connection for ``queueCounts(of:on:)`` and ``refresh(_:on:)``.
    /// - Parameter declares: whether to declare the whole topology, too.
    func prepare(_ connection: inout AMQPConnection, declares: Bool = true) throws(AMQPError) {
        try connection.openChannel(Self.channel)
        if declares { try declareOnce(on: &connection, channel: Self.channel) }
    }

    /// Throws 404 if a queue is known to be missing.
    package func require(_ queue: String) throws(AMQPError) {
        if let part = missing.queue(queue) { throw AMQPError(.server(404), part.absence) }
    }

    /// The channel for inspecting single parts. It is separate, so that a 404 does not close a channel that carries
    /// messages.
    static let channel: UInt16 = 59
    /// The channel for the full check. It is separate, because the broker closes it each time access is refused.
    private static let checkChannel: UInt16 = 60

    /// Checks all parts that the broker user may inspect. From RabbitMQ 4.2.7 and 4.3.1 on, a user may inspect only the
    /// parts on which it has a permission.
    private func checkAll(on connection: inout AMQPConnection) throws(AMQPError) {
        var refused: Set<String> = []
        try connection.openChannel(Self.checkChannel)
        for part in parts where !refused.contains(part.name) {
            do throws(AMQPError) {
                try check(part, on: &connection, channel: Self.checkChannel)
            } catch {
                guard error.code == .server(403) else { throw error }
                refused.insert(part.name)
                try connection.reopenChannel(Self.checkChannel)
            }
        }
        try connection.closeChannel(Self.checkChannel)
        hidden.names.withLock { [refused] in $0 = refused }
    }

    /// Records whether a part of an operator's topology exists.
    private func check(_ part: Part, on connection: inout AMQPConnection, channel: UInt16) throws(AMQPError) {
        do throws(AMQPError) {
            try declare(part, on: &connection, channel: channel)
            missing.recordFound(part)
        } catch {
            guard error.code == .server(404) else { throw error }
            missing.recordMissing(part)
            try connection.reopenChannel(channel)
        }
    }

    /// Checks an exchange or a queue again, or redeclares a binding.
    /// - Throws: 404 if a part is missing and the services declare the topology. The next connection then declares the
    ///   part.
    func refresh(_ part: Part, on connection: inout AMQPConnection) throws(AMQPError) {
        if isHidden(part.name) { return missing.recordFound(part) }
        if topology.isOperators { return try check(part, on: &connection, channel: Self.channel) }
        try declare(part, on: &connection, channel: Self.channel, isRepeated: true)
    }

    /// Whether this user may not inspect an exchange or queue.
    func isHidden(_ name: String) -> Bool { hidden.names.withLock { $0.contains(name) } }

    /// Our queues that this user may not inspect.
    var hiddenQueues: [String] { topology.queues.map(\.name).filter(isHidden) }

    /// Declares one part.
    /// - Parameter isRepeated: whether the part was declared before. In that case exchanges and queues are only
    ///   checked, because a missing queue may have been deleted a moment ago (see ``redeclareDelay``).
    private func declare(
        _ part: Part, on connection: inout AMQPConnection, channel: UInt16, isRepeated: Bool = false
    ) throws(AMQPError) {
        defer { shared.recordReply() }
        let isPassive = topology.isOperators || isRepeated
        switch part {
        case .exchange(let exchange):
            try connection.declareExchange(exchange.name, type: exchange.type, isPassive: isPassive, channel: channel)
        case .queue(let queue):
            try connection.declareQueueWithoutCounts(
                queue.name, isPassive: isPassive, arguments: queue.arguments.mapValues(\.amqp), channel: channel)
        case .binding(let binding):
            let name = binding.destination
            let source = binding.exchange
            let key = binding.routingKey
            if binding.isToExchange {
                try connection.bind(exchange: name, to: source, routingKey: key, channel: channel)
            } else {
                try connection.bind(queue: name, to: source, routingKey: key, channel: channel)
            }
            if let former = MovedBindings.formerQueue(of: key, on: source) {
                try connection.unbind(queue: former, from: source, routingKey: key, channel: channel)
            }
        }
    }

    /// Returns a queue's numbers of ready messages and of consumers. Returns `nil` if the queue is not ours, its leader
    /// does not reply, the user may not inspect it, or the operator has not declared it.
    /// - Throws: 404 if the queue was deleted and the next connection will declare it again.
    func queueCounts(of queue: String, on connection: inout AMQPConnection) throws(AMQPError) -> QueueCounts? {
        guard let declared = topology.queues.first(where: { $0.name == queue }), !isHidden(queue),
            missing.queue(queue) == nil
        else { return nil }
        do throws(AMQPError) {
            return try connection.counts(of: queue, channel: Self.channel)
        } catch {
            guard topology.isOperators, error.code == .server(404) else { throw error }
            missing.recordMissing(.queue(declared))
            try connection.reopenChannel(Self.channel)
            return nil
        }
    }
}

extension AMQPError.Code {
    /// The error with which the broker closes the connection if the queue has no leader.
    static let noLeader = Self.server(541)
}

extension AMQPError {
    /// Whether a part of the topology has been deleted, or a permission removed.
    var isAboutTopology: Bool { code == .server(403) || code == .server(404) }
}

extension QueueArgument {
    /// The value in an AMQP table.
    package var amqp: AMQPValue {
        switch self {
        case .int(let number): .int(Int64(number))
        case .text(let text): .text(text)
        }
    }
}
