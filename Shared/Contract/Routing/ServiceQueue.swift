/// A queue that a service consumes. ``Topology`` declares these queues, and ``RouteTable`` determines their bindings.
package struct ServiceQueue: Sendable {
    package enum Kind: String, Sendable {
        /// Loses no message, not even a message that crashes the consumer. The queue has a quarantine queue.
        case guarded
        /// Keeps its messages, but has no quarantine queue.
        case unguarded
        /// Drops messages after ``Topology/queryTimeToLive``.
        case query
        /// A RabbitMQ stream. All other kinds are quorum queues.
        case stream
    }

    /// The name of the consuming service, a dot, and a suffix. `dead-letters` is the only exception.
    package let name: String
    package let kind: Kind
    /// The queue's description in the AsyncAPI document.
    package let summary: String

    private init(_ name: String, _ kind: Kind, _ summary: String) {
        self.name = name
        self.kind = kind
        self.summary = summary
    }

    /// All queues except the quarantine and retry queues.
    package static let all = messageQueues + healthQueues

    static func names(of kind: Kind) -> [String] { all.filter { $0.kind == kind }.map(\.name) }

    private static let messageQueues: [ServiceQueue] = [
        ServiceQueue(
            QueueName.requests, .guarded,
            "Requests to be stored, and cancellations, so that these wait behind their requests."),
        ServiceQueue(
            QueueName.groups, .guarded,
            "Groups to be stored, and their cancellations, so that these wait behind their groups."),
        ServiceQueue(QueueName.lists, .query, "Queries for lists."),
        ServiceQueue(QueueName.prices, .guarded, "Prices, each of which confirms its booking."),
        ServiceQueue(QueueName.records, .guarded, "Bookings that another system has confirmed."),
        ServiceQueue(QueueName.changes, .guarded, "Changes of destinations and flights."),
        ServiceQueue(QueueName.intakeQueries, .query, "Queries that the database answers."),
        ServiceQueue(
            QueueName.aftersales, .guarded,
            """
            Commands about confirmed bookings and their flights, and those that publishers send by keys with their \
            name.
            """),
        ServiceQueue(QueueName.aftersalesQueries, .query, "Queries of the same kind."),
        ServiceQueue(QueueName.searches, .query, "Searches, and queries of a booking's history."),
        ServiceQueue(QueueName.mails, .guarded, "Commands to mail a booking again, and what has become of mails."),
        ServiceQueue(
            QueueName.refusedEvents, .guarded,
            "Events that a listener's queue has refused, until booking-intake has stored them."),
        ServiceQueue(QueueName.replays, .guarded, "Requests of stats for bookings to be counted again."),
        ServiceQueue(QueueName.accepted, .guarded, "Accepted bookings without a price."),
        ServiceQueue(QueueName.quotes, .query, "Quotes."),
        ServiceQueue(QueueName.candies, .guarded, "Confirmations, and bookings to be counted again."),
        ServiceQueue(QueueName.settled, .guarded, "How many bookings are decided."),
        ServiceQueue(QueueName.figures, .guarded, "Outcomes and candies, which make the statistics."),
        ServiceQueue(QueueName.checkpoints, .guarded, "How many bookings are decided, and who gets candies."),
        ServiceQueue(QueueName.reports, .query, "Queries of the statistics."),
        ServiceQueue(QueueName.forecasts, .query, "Queries of forecasts, advice and publishers' own reports."),
        ServiceQueue(QueueName.questions, .query, "Questions in own words."),
        ServiceQueue(QueueName.notifications, .guarded, "Events of which customers are notified."),
        ServiceQueue(QueueName.changedBookings, .guarded, "Changes of bookings of which customers are notified."),
        ServiceQueue(
            QueueName.resends, .guarded,
            """
            Bookings to be mailed again. notifier also publishes to it by its name, to follow up a mail that was \
            outdated.
            """),
        ServiceQueue(QueueName.deadLetters, .unguarded, "Dead letters on their way into the store."),
        ServiceQueue(
            QueueName.deadLetterStore, .stream,
            """
            Names the stream in which dead letters, and all actions on them, are kept. dead-letter makes these \
            streams itself and deletes them. Old letters can't be removed from a stream, so a compaction copies all \
            others into a new one.
            """),
        ServiceQueue(QueueName.letterOperations, .query, "Queries and commands about dead letters."),
        ServiceQueue(
            QueueName.letterReplays, .unguarded,
            "Each message makes dead-letter take the next step of a replay. No exchange is bound to it."),
    ]

    private static let healthQueues = HealthReporter.allCases.map {
        ServiceQueue(QueueName.health(of: $0), .query, "Queries of how \($0.rawValue) is.")
    }
}
