/// The services that reply to health queries.
package enum HealthReporter: String, Sendable, CaseIterable {
    case bookingIntake = "booking-intake"
    case stats
    case notifier
    case deadLetter = "dead-letter"
    case pricing
    case candyAccounting = "candy-accounting"
    case assistant

    /// Whether the service depends on a server or a store. Such a service also reports the queues of all services.
    package var hasServer: Bool {
        switch self {
        case .bookingIntake, .stats, .notifier, .deadLetter: true
        case .pricing, .candyAccounting, .assistant: false
        }
    }

    /// The routing key of the service's health query, such as `query.health.stats`.
    package var routingKey: String { "query.health." + rawValue }
}

/// The query `query.health.SERVICE`.
package struct HealthQuery: TableMessage {
    /// Whether the reply may omit the queues' counts, each of which costs a call to the broker.
    package var omitsQueues: Bool?

    package init() {}

    package static let fields = [
        MessageField(
            "omit_queues", \Self.omitsQueues, Rules.flag, "Reply without the counts of the queues.")
    ]

    /// Ignores unknown fields, because the services of two releases ask each other during an upgrade.
    package static func read(_ body: [UInt8]) throws(CommandError) -> HealthQuery {
        var fields = try Fields.of(body, named: fieldNames)
        let query = HealthQuery(&fields)
        guard fields.problems.isEmpty else { throw .invalid(fields.problems) }
        return query
    }

    /// All services share this schema. It accepts unknown fields, as ``read(_:)`` does.
    package static var schema: JSONSchema {
        [
            "description": "From `bookings health`: get the health of the service that the routing key names.",
            "type": "object", "properties": JSONSchema.properties(fieldSchemas), "additionalProperties": true,
        ]
    }
}

/// The reply to `query.health.SERVICE`, from one replica.
package struct ServiceHealth: Codable, Sendable, Equatable {
    /// A server or store that the service needs.
    package struct Dependency: Codable, Sendable, Equatable {
        /// The dependency's name, such as `PostgreSQL`.
        package let name: String
        /// The dependency's error; nil if the dependency works.
        package let problem: String?
        /// Additional information that does not indicate a problem, for example that mails are only logged.
        package let note: String?
        /// Whether the dependency works, but responds late.
        package var isSlow: Bool?
        /// Only notifier reports the usage.
        package var usage: Usage?

        package init(_ name: String, problem: String?, note: String? = nil) {
            self.name = name
            self.problem = problem
            self.note = note
        }

        private enum CodingKeys: String, CodingKey {
            case name, problem, note, usage
            case isSlow = "slow"
        }
    }

    /// A queue as the broker shows it.
    package struct Queue: Codable, Sendable, Equatable {
        package let queue: String
        /// The number of messages that are ready for delivery. Like `consumers`, it is nil if the broker does not
        /// report it.
        package let messages: Int?
        package let consumers: Int?

        package init(_ queue: String, messages: Int?, consumers: Int?) {
            self.queue = queue
            self.messages = messages
            self.consumers = consumers
        }
    }

    /// A backlog of waiting items, such as pending bookings.
    package struct Waiting: Codable, Sendable, Equatable {
        /// The number of items; nil if they were not counted.
        package let count: Int?
        /// The time at which the oldest item started waiting.
        package let since: Timestamp?
        /// The id of the oldest item.
        package let oldest: String?

        package init(count: Int?, since: Timestamp?, oldest: String? = nil) {
            self.count = count
            self.since = since
            self.oldest = oldest
        }
    }

    /// A queue whose messages make no progress, although the queue has a consumer.
    package struct Stall: Codable, Sendable, Equatable {
        package let queue: String
        /// The number of seconds for which the consumer has been stuck; nil if its messages fail instead.
        package let seconds: Int?
        /// The cause of the stall, or the latest error of a message that fails repeatedly.
        package let error: String?

        package init(_ queue: String, seconds: Int? = nil, error: String? = nil) {
            self.queue = queue
            self.seconds = seconds
            self.error = error
        }
    }

    /// An exchange and a routing key for which a listener's queue refuses events.
    package struct Refusal: Codable, Sendable, Equatable {
        package let exchange: String
        package let routingKey: String
        package let since: Timestamp
        /// Why the publisher of the events cannot receive them; nil if the refusal may come from another listener.
        package let publisherQueue: PublisherQueue.Fault?

        package init(
            exchange: String, routingKey: String, since: Timestamp, publisherQueue: PublisherQueue.Fault? = nil
        ) {
            self.exchange = exchange
            self.routingKey = routingKey
            self.since = since
            self.publisherQueue = publisherQueue
        }

        private enum CodingKeys: String, CodingKey {
            case exchange, since
            case routingKey = "routing_key"
            case publisherQueue = "publisher_queue"
        }
    }

    /// A reason why a replica is not ready, or works with a restriction.
    package struct Problem: Codable, Sendable, Equatable {
        /// The affected part of the service, such as a connection or a queue.
        package let part: String
        package let error: String

        /// The ending of `part` in a warning about a login, as in `Redis login`.
        package static let loginSuffix = " login"
        /// The part of the warning about former streams of dead letters that cannot be deleted.
        package static let obsoleteStreams = "obsolete streams"
        /// The part of the warning about a broker that has returned without its data.
        package static let brokerData = "broker data"
        /// The part of the warning about a database that replicas on another broker or virtual host use too.
        package static let sharedDatabase = "shared database"
        /// The part of the warning about another installation in the Redis database of stats.
        package static let sharedRedis = "shared Redis"

        package init(_ part: String, error: String) {
            self.part = part
            self.error = error
        }
    }

    /// A period whose changes the database has lost.
    package struct Loss: Codable, Sendable, Equatable {
        package let from: Timestamp
        package let to: Timestamp

        /// For how long a loss of any data is reported.
        package static let reportedSeconds = 86_400

        package init(from: Timestamp, to: Timestamp) {
            self.from = from
            self.to = to
        }
    }

    /// The bookings that a replica has confirmed since its start.
    package struct Confirmations: Codable, Sendable, Equatable {
        package let count: Int
        /// The total time from storing the requests to confirming the bookings.
        package let milliseconds: Int

        /// The timer that measures both values.
        package static let metric = "caramelo.booking.duration"

        package init(count: Int, milliseconds: Int) {
            self.count = count
            self.milliseconds = milliseconds
        }
    }

    /// The database that a replica of booking-intake uses, as of the replica's latest probe.
    package struct Database: Codable, Sendable, Equatable {
        /// The hosts, ports and database name in `DATABASE_URL`.
        package let address: String
        /// Differs between a database and every copy of it, and changes when the server restarts.
        package let id: String
        /// The time of the latest heartbeat in the database, without which release 2.0 cannot read the reply.
        package let heartbeat: Timestamp?

        /// The command that a replica names when it refuses its database.
        package static let adoptionCommand = "booking-intake --adopt-database"
        /// What a replica reports if the broker works, but does not serve the record of the database.
        package static let unreadableRecord = "the stream \(QueueName.intakeDatabase) is unreadable"

        package init(address: String, id: String, heartbeat: Timestamp) {
            self.address = address
            self.id = id
            self.heartbeat = heartbeat
        }
    }

    /// The identity and state of a replica, and the work that it has done since its start.
    package struct Replica: Codable, Sendable, Equatable {
        /// A random id, which changes with each start.
        package let id: String
        /// The milliseconds since the start, by a monotonic clock.
        package let uptime: Int
        /// The number of handled messages, by queue.
        package let handled: [String: Int]
        /// How many connections to the broker the replica has lost.
        package var lostConnections = 0
        /// Whether the replica is about to shut down in an orderly way.
        package var isStopping = false
        /// The host name, which is the pod's name in Kubernetes.
        package var host: String?
        /// Whether the replica still waits for its server or for connections, and consumes only health queries.
        package var isStarting: Bool?
        /// The error that keeps a starting replica from connecting. A server's error is in the `dependencies` instead.
        package var startupError: String?
        /// The milliseconds that the replica waits for a CPU and its servers; nil unless the replica is slow.
        package var delay: Int?
        /// Only booking-intake reports confirmations.
        package var confirmations: Confirmations?
        /// Only booking-intake reports its database.
        package var database: Database?

        package init(id: String, uptime: Int, handled: [String: Int]) {
            self.id = id
            self.uptime = uptime
            self.handled = handled
        }

        private enum CodingKeys: String, CodingKey {
            case id, handled, host, confirmations, database
            case isStarting = "starting"
            case startupError = "startup_error"
            case delay = "delay_ms"
            case uptime = "uptime_ms"
            case lostConnections = "lost_connections"
            case isStopping = "stopping"
        }
    }

    /// Work that has made no progress for this many seconds is stuck.
    package static let stallSeconds = 20
    /// How long a reply waits for the service's check of its server.
    package static let checkTimeout = Duration.milliseconds(1_500)
    /// The beginning of a value in ``settings`` that is only a hash.
    package static let fingerprintPrefix = "#"

    package let service: String
    package let version: String
    /// The replica's current time. Compare each `since` with this time, not with the local clock.
    package let at: Timestamp
    /// The replica's `CURRENCY`.
    package var currency: String?
    /// The other settings in which replicas must agree, by variable.
    package var settings: [String: String]?
    package var replica: Replica?
    package var dependencies: [Dependency] = []
    package var queues: [Queue] = []
    /// booking-intake's pending bookings.
    package var pending: Waiting?
    /// booking-intake's commands that wait in its inbox.
    package var commands: Waiting?
    /// The commands in the inbox that are ready to execute, because they wait for no booking.
    package var due: Waiting?
    /// The flights and destinations that wait for pricing to compute their prices. Only booking-intake reports them.
    package var offers: Waiting?
    /// The queues of this replica that make no progress.
    package var stalls: [Stall]?
    /// What a lock in PostgreSQL holds up, such as `flight CM201`. Only booking-intake reports these subjects.
    package var locked: [String]?
    /// The routing keys for which a listener's queue refuses events. Only booking-intake reports them.
    package var refusals: [Refusal]?
    /// The routing keys whose refused events booking-intake has deleted in the last day, because they were too old.
    package var expired: [Refusal]?
    /// The open dead letters. Only dead-letter reports them.
    package var letters: Waiting?
    /// The reasons why this replica is not ready, apart from ``missing``.
    package var problems: [Problem]?
    /// The conditions that an operator should correct, although this replica works.
    package var warnings: [Problem]?
    /// The exchanges and queues that the operator has not declared.
    package var missing: [String]?
    /// The data loss that booking-intake has detected in the last day.
    package var loss: Loss?
    /// When stats found, in the last day, that PostgreSQL lacks data that was counted.
    package var rewound: Timestamp?

    package init(of service: HealthReporter, at time: Timestamp = .now) {
        self.service = service.rawValue
        version = Contract.version
        at = time
    }
}
