/// The exchanges, queues and bindings of all services.
public struct Topology: Sendable {
    /// An exchange: its name and type.
    public struct DeclaredExchange: Sendable {
        /// Its name.
        public let name: String
        /// `topic` or `fanout`.
        public let type: String
    }
    /// A queue: its name and declaration arguments.
    public struct DeclaredQueue: Sendable {
        /// Its name.
        public let name: String
        /// The arguments that it is declared with.
        public let arguments: [String: QueueArgument]
    }
    /// A binding: messages published to `exchange` with a key that matches `routingKey` reach `destination`.
    public struct Binding: Sendable {
        /// The exchange's name.
        public let exchange: String
        /// The name of a queue, or of another exchange.
        public let destination: String
        /// A routing key; `*` stands for one word and `#` for any number.
        public let routingKey: String
        /// Whether the destination is an exchange.
        public var isToExchange = false
    }

    /// Exchanges, to be declared first.
    public let exchanges: [DeclaredExchange]
    /// Queues, to be declared next.
    public let queues: [DeclaredQueue]
    private let queueNames: Set<String>
    /// Bindings, to be declared last.
    public let bindings: [Binding]

    /// Whether an operator declares the topology, and the services only check that it exists.
    public let isOperators: Bool

    /// Milliseconds that a query waits to be answered.
    public static let queryTimeToLive = 30_000

    /// - Parameters:
    ///   - retrySchedule: each of its delays is a queue.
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
        .map { DeclaredQueue(name: $0, arguments: $0 == QueueName.welcomes ? welcomeArguments : quorum) }
        + ServiceQueue.names(of: .stream).map { DeclaredQueue(name: $0, arguments: ["x-queue-type": .text("stream")]) }

    private static let queryQueues: [DeclaredQueue] =
        ServiceQueue.names(of: .query).map {
            DeclaredQueue(name: $0, arguments: quorum.merging(["x-message-ttl": .int(queryTimeToLive)]) { $1 })
        }

    /// notifier 0.4 does not consume the queue of welcome mails. After an hour they return to a queue that it consumes.
    private static let welcomeArguments = forwarding(after: 3_600_000)
        .merging(["x-dead-letter-routing-key": .text(QueueName.notifications)]) { $1 }

    private static func queue(of delay: RetrySchedule.Delay) -> DeclaredQueue {
        DeclaredQueue(name: delay.name, arguments: forwarding(after: delay.milliseconds))
    }

    /// The arguments of a queue from which the broker moves expired messages to the queue named by their routing key.
    /// The at-least-once strategy loses nothing on the way; it needs `reject-publish`.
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

    /// Whether a queue receives events in bundles.
    public static func isBundled(_ queue: String) -> Bool {
        serviceBindings.contains { $0.exchange == Exchange.eventBundles && $0.destination == queue }
    }

    /// Whether the messages of a queue expire, and are neither retried nor made dead letters.
    package static func isForQueries(_ queue: String) -> Bool { queryQueues.contains { $0.name == queue } }

    /// Whether other systems wait for the events of an exchange, so that these are published first.
    package static func isAwaited(exchange: String) -> Bool { exchange == Exchange.bookingNotifications }

    /// Whether a queue has a quarantine, and its dead letters can be replayed. The queue of dead letters has none,
    /// because there is nowhere else for them to go.
    public static func isGuarded(_ queue: String) -> Bool { guardedQueues.contains(queue) }

    /// Whether services handle messages of a queue, quarantines included.
    public static func isWorked(_ queue: String) -> Bool { workQueues.contains { $0.name == queue } }

    /// The exchange by which a queue gets messages with a routing key; `nil` if it is not bound for it.
    public static func source(of queue: String, routingKey: String) -> String? {
        serviceBindings.first { $0.destination == queue && RoutingKey.binding($0.routingKey, matches: routingKey) }?
            .exchange
    }

    /// Whether `name` is a queue of ours.
    public func owns(queue name: String) -> Bool {
        // The streams that store dead letters get their names at run time.
        queueNames.contains(name) || name.hasPrefix(QueueName.deadLetterStore + ".")
    }
}

/// An argument of a queue's declaration.
public enum QueueArgument: Sendable, Equatable, CustomStringConvertible {
    /// A number.
    case int(Int)
    /// Text.
    case text(String)

    /// The value as the broker's tools show it.
    public var description: String {
        switch self {
        case .int(let number): "\(number)"
        case .text(let text): text
        }
    }
}
