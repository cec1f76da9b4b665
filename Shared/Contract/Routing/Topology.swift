/// The exchanges, queues and bindings that the services need on the broker.
package struct Topology: Sendable {
    /// The declaration of an exchange.
    package struct DeclaredExchange: Sendable {
        /// The exchange's name, such as `bookings` or `retry.5s`.
        package let name: String
        /// The AMQP exchange type, `topic` or `fanout`.
        package let type: String
    }
    /// The declaration of a queue.
    package struct DeclaredQueue: Sendable {
        /// The queue's name, such as `booking-intake.requests`.
        package let name: String
        /// The arguments of `queue.declare`, such as `x-queue-type`.
        package let arguments: [String: QueueArgument]
    }
    /// A binding: messages published to `exchange` with a key that matches `routingKey` reach `destination`.
    package struct Binding: Sendable {
        /// The name of the source exchange.
        package let exchange: String
        /// The name of the destination queue, or of the destination exchange if ``isToExchange`` is true.
        package let destination: String
        /// The binding key, in which `*` matches one word, and `#` any number of words.
        package let routingKey: String
        /// Whether the destination is an exchange.
        package var isToExchange = false
    }

    /// The exchanges, which must be declared before the bindings.
    package let exchanges: [DeclaredExchange]
    /// The queues, which must be declared before the bindings.
    package let queues: [DeclaredQueue]
    private let queueNames: Set<String>
    /// The bindings, which must be declared last.
    package let bindings: [Binding]

    /// Whether an operator declares the topology, and the services only check that it exists.
    package let isOperators: Bool

    /// The time in milliseconds after which the broker drops a query that is still in its queue.
    package static let queryTimeToLive = 30_000

    /// - Parameters:
    ///   - retrySchedule: each of its delays gets an exchange and a queue.
    ///   - isOperators: whether an operator declares the topology instead of the services.
    package init(retrySchedule: RetrySchedule, isOperators: Bool = false) {
        self.isOperators = isOperators
        exchanges =
            [
                DeclaredExchange(name: Exchange.bookings, type: "topic"),
                DeclaredExchange(name: Exchange.bookingNotifications, type: "fanout"),
                DeclaredExchange(name: Exchange.bookingOutcomes, type: "topic"),
                DeclaredExchange(name: Exchange.eventBundles, type: "topic"),
                DeclaredExchange(name: Exchange.customerEvents, type: "fanout"),
                DeclaredExchange(name: Exchange.deadLetters, type: "topic"),
            ] + retrySchedule.delays.map { DeclaredExchange(name: $0.name, type: "fanout") }
        queues = Self.workQueues + Self.queryQueues + retrySchedule.delays.map(Self.queue)
        queueNames = Set(queues.map(\.name))
        bindings =
            Self.serviceBindings
            + retrySchedule.delays.map { Binding(exchange: $0.name, destination: $0.name, routingKey: "") }
    }

    private static let quorum: [String: QueueArgument] = ["x-queue-type": .text("quorum")]

    private static let guardedQueues = ServiceQueue.names(of: .guarded)

    private static let workQueues: [DeclaredQueue] =
        (guardedQueues + guardedQueues.map(QueueName.quarantine) + ServiceQueue.names(of: .unguarded))
        .map { DeclaredQueue(name: $0, arguments: $0 == QueueName.notifierWelcomes ? welcomeArguments : quorum) }
        + streams.map {
            DeclaredQueue(name: $0, arguments: $0 == QueueName.intakeDatabase ? databaseArguments : stream)
        }

    private static let streams = ServiceQueue.names(of: .stream)
    private static let stream: [String: QueueArgument] = ["x-queue-type": .text("stream")]

    /// Each starting replica reads the whole stream, so the broker keeps only the last few hundred records.
    private static let databaseArguments =
        stream.merging(["x-max-length-bytes": .int(100_000), "x-stream-max-segment-size-bytes": .int(25_000)]) { $1 }

    private static let queryQueues: [DeclaredQueue] =
        ServiceQueue.names(of: .query).map {
            DeclaredQueue(name: $0, arguments: quorum.merging(["x-message-ttl": .int(queryTimeToLive)]) { $1 })
        }

    /// The broker moves welcome mails to `notifier.settled` after an hour. Existing queues have these arguments, which
    /// cannot be changed.
    private static let welcomeArguments = forwarding(after: 3_600_000)
        .merging(["x-dead-letter-routing-key": .text(QueueName.notifierSettled)]) { $1 }

    private static func queue(of delay: RetrySchedule.Delay) -> DeclaredQueue {
        DeclaredQueue(name: delay.name, arguments: forwarding(after: delay.milliseconds))
    }

    /// Returns the arguments of a queue whose expired messages the broker moves to the queue that their routing key
    /// names. The at-least-once strategy loses no message during that move, and requires `reject-publish`.
    private static func forwarding(after milliseconds: Int) -> [String: QueueArgument] {
        quorum.merging([
            "x-message-ttl": .int(milliseconds),
            "x-dead-letter-exchange": .text(""),
            "x-dead-letter-strategy": .text("at-least-once"),
            "x-overflow": .text("reject-publish"),
        ]) { $1 }
    }

    /// The bindings of ``RouteTable``, and those that belong to no single message.
    private static let serviceBindings: [Binding] =
        RouteTable.bindings + [
            Binding(exchange: Exchange.deadLetters, destination: QueueName.deadLetters, routingKey: "#"),
            Binding(
                exchange: Exchange.eventBundles, destination: Exchange.bookingOutcomes,
                routingKey: RoutingKey.forPublishers, isToExchange: true),
            // Outcomes that are published without a routing key, in a manual repair, are routed like confirmations.
            Binding(
                exchange: Exchange.bookingNotifications, destination: Exchange.eventBundles, routingKey: "",
                isToExchange: true),
        ]
        + RouteTable.routes.bookingConfirmed.route.queues.map {
            Binding(exchange: Exchange.eventBundles, destination: $0, routingKey: "")
        }

    /// Returns whether a queue is bound to `event_bundles`, and so can receive a ``Bundle``.
    package static func isBundled(_ queue: String) -> Bool {
        serviceBindings.contains { $0.exchange == Exchange.eventBundles && $0.destination == queue }
    }

    /// Whether a queue's messages expire instead of being retried or dead-lettered.
    package static func isForQueries(_ queue: String) -> Bool { queryQueues.contains { $0.name == queue } }

    /// Returns whether a queue is a stream, or belongs to the store of dead letters. Such a queue keeps its messages,
    /// so its length is not a backlog.
    package static func isStorage(_ queue: String) -> Bool {
        streams.contains(queue) || queue.hasPrefix(QueueName.deadLetterStore + ".")
    }

    /// Whether external systems wait for the events of an exchange. Such events are published first.
    package static func isAwaited(exchange: String) -> Bool { exchange == Exchange.bookingNotifications }

    /// Returns whether a queue has a quarantine queue, and its dead letters can be replayed. The queue `dead-letters`
    /// has no quarantine, because its messages could not be dead-lettered again.
    package static func isGuarded(_ queue: String) -> Bool { guardedQueues.contains(queue) }

    /// Returns whether a queue belongs to a service and is not a query queue or a retry queue. Quarantine queues are
    /// included.
    package static func isWorked(_ queue: String) -> Bool { workQueues.contains { $0.name == queue } }

    /// Returns the exchange that delivers messages with this routing key to a queue; nil if no binding matches.
    package static func source(of queue: String, routingKey: String) -> String? {
        if RouteTable.find(routingKey)?.route.formerQueue == queue { return Exchange.bookings }
        return serviceBindings.first {
            $0.destination == queue && RoutingKey.binding($0.routingKey, matches: routingKey)
        }?.exchange
    }

    /// Returns whether a queue belongs to this topology, or is a stream that stores dead letters.
    package func owns(queue name: String) -> Bool {
        // The streams that store dead letters get their names at run time.
        queueNames.contains(name) || name.hasPrefix(QueueName.deadLetterStore + ".")
    }
}

/// The value of an argument in a queue's declaration.
package enum QueueArgument: Sendable, Equatable, CustomStringConvertible {
    /// An integer value, as for `x-message-ttl`.
    case int(Int)
    /// A string value, as for `x-queue-type`.
    case text(String)

    /// The value as the broker's tools show it.
    package var description: String {
        switch self {
        case .int(let number): "\(number)"
        case .text(let text): text
        }
    }
}
