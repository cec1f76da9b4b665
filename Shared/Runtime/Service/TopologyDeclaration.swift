import CarameloAMQP
import CarameloContract
import CarameloLocking

/// Declares the ``Topology`` at the broker, or checks that an operator has.
public struct TopologyDeclaration: Sendable {
    /// What is declared.
    public let topology: Topology
    /// The routing keys of commands, queries and events for which each queue is bound.
    let keys: [String: Set<String>]
    /// The exchanges and queues that this user may not inspect, as found by the latest connection.
    private let hidden = HiddenNames()

    private final class HiddenNames: Sendable { let names = Locked<Set<String>>([]) }

    private let shared = SharedDeclaration()

    /// How long to wait before a deleted queue is redeclared. The broker's channels must notice the deletion first.
    /// Otherwise they move their consumers to the new queue and drop what it delivers.
    static let redeclareDelay = Duration.milliseconds(200)

    init(_ topology: Topology) {
        self.topology = topology
        keys = topology.bindings.filter { [Exchange.main, Exchange.eventBundles].contains($0.exchange) }
            .reduce(into: [:]) { keys, binding in
                keys[binding.destination, default: []].insert(RoutingKey.event(binding.routingKey))
            }
    }

    /// One thing to declare.
    enum Part: Sendable {
        case exchange(Topology.DeclaredExchange)
        case queue(Topology.DeclaredQueue)
        case binding(Topology.Binding)

        /// The name that the broker's permissions match. A binding has none.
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

    /// Declares all parts, or checks that an operator has.
    /// - Throws: ``AMQPError`` if the connection fails, something exists with other arguments (406), or an operator's
    ///   part is missing (404). Arguments are not compared in a check.
    public func declare(on connection: inout AMQPConnection, channel: UInt16) throws(AMQPError) {
        if topology.isOperators { return try look(on: &connection) }
        for part in parts { try declare(part, on: &connection, channel: channel) }
    }

    /// Declares all parts for a new connection, unless another connection of this process is doing so or has just done
    /// so.
    public func declareOnce(on connection: inout AMQPConnection, channel: UInt16) throws(AMQPError) {
        try shared.once { () throws(AMQPError) in try declare(on: &connection, channel: channel) }
    }

    /// A channel for checks only, because the broker closes it with each refusal.
    private static let checkChannel: UInt16 = 60

    /// Checks all parts that the user may see. From RabbitMQ 4.2.7 and 4.3.1 on these are only the ones on which the
    /// user has a permission.
    private func look(on connection: inout AMQPConnection) throws(AMQPError) {
        var refused: Set<String> = []
        try connection.openChannel(Self.checkChannel)
        for part in parts where !refused.contains(part.name) {
            do throws(AMQPError) {
                try declare(part, on: &connection, channel: Self.checkChannel)
            } catch {
                guard error.code == .server(403) else { throw error }
                refused.insert(part.name)
                try connection.reopenChannel(Self.checkChannel)
            }
        }
        try connection.closeChannel(Self.checkChannel)
        hidden.names.withLock { [refused] in $0 = refused }
    }

    /// Whether this user may not inspect an exchange or queue.
    func isHidden(_ name: String) -> Bool { hidden.names.withLock { $0.contains(name) } }

    /// Our queues that this user may not inspect.
    var hiddenQueues: [String] { topology.queues.map(\.name).filter(isHidden) }

    /// Declares one part.
    /// - Parameter isRepeated: whether it was declared before. Then only bindings are redeclared, because a missing
    ///   queue may have been deleted a moment ago (``redeclareDelay``).
    /// - Throws: as ``declare(on:channel:)``.
    func declare(
        _ part: Part, on connection: inout AMQPConnection, channel: UInt16, isRepeated: Bool = false
    ) throws(AMQPError) {
        defer { shared.noteReply() }
        let isPassive = topology.isOperators || isRepeated
        switch part {
        case .exchange(let exchange):
            try orMissing("exchange", exchange.name) { () throws(AMQPError) in
                try connection.declareExchange(
                    exchange.name, type: exchange.type, isPassive: isPassive, channel: channel)
            }
        case .queue(let queue):
            try orMissing("queue", queue.name) { () throws(AMQPError) in
                _ = try connection.declareQueue(
                    queue.name, isPassive: isPassive, arguments: queue.arguments.mapValues(\.amqp), channel: channel)
            }
        case .binding(let binding):
            let name = binding.destination
            let source = binding.exchange
            let key = binding.routingKey
            if binding.isToExchange {
                try connection.bind(exchange: name, to: source, routingKey: key, channel: channel)
            } else {
                try connection.bind(queue: name, to: source, routingKey: key, channel: channel)
            }
        }
    }

    /// Returns a queue's numbers of ready messages and of consumers. Returns `nil` if the queue is not ours, its leader
    /// does not reply, or the user may not inspect it.
    /// - Throws: 404 if the queue was deleted. The next connection declares it again.
    func look(
        at queue: String, on connection: inout AMQPConnection, channel: UInt16
    ) throws(AMQPError) -> (messages: Int, consumers: Int)? {
        guard topology.queues.contains(where: { $0.name == queue }), !isHidden(queue) else { return nil }
        return try orMissing("queue", queue) { () throws(AMQPError) in try connection.look(at: queue, channel: channel)
        }
    }

    /// Adds to a 404 that an operator should have declared the missing part.
    private func orMissing<T>(
        _ kind: String, _ name: String, _ body: () throws(AMQPError) -> T
    ) throws(AMQPError) -> T {
        do { return try body() } catch  where topology.isOperators && error.code == .server(404) {
            throw AMQPError(
                error.code,
                "the \(kind) '\(name)' is missing, and AMQP_TOPOLOGY=check leaves it to the operator to declare it")
        }
    }
}

extension QueueArgument {
    /// The value in an AMQP table.
    public var amqp: AMQPValue {
        switch self {
        case .int(let number): .int(Int64(number))
        case .text(let text): .text(text)
        }
    }
}
