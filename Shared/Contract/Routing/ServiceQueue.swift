/// A queue that a service consumes. ``Topology`` declares these queues, and ``RouteTable`` determines their bindings.
package struct ServiceQueue: Sendable {
    package enum Kind: String, Sendable {
        /// Loses no message. A message that may crash its consumer moves to the queue's quarantine queue.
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
        ServiceQueue(QueueName.requests, .guarded, "Booking requests."),
        ServiceQueue(QueueName.groups, .guarded, "Group bookings."),
        ServiceQueue(QueueName.holds, .guarded, "Commands that hold and release seats."),
        ServiceQueue(QueueName.lists, .query, "Queries for lists."),
        ServiceQueue(QueueName.prices, .guarded, "Prices, each of which confirms its booking."),
        ServiceQueue(QueueName.records, .guarded, "Bookings that another system has confirmed."),
        ServiceQueue(
            QueueName.changes, .guarded, "Changes to destinations, flights, the tariff and publishers' terms."),
        ServiceQueue(QueueName.intakeQueries, .query, "Queries that the database answers."),
        ServiceQueue(
            QueueName.aftersales, .guarded,
            "Commands about existing bookings, flight cancellations and erasures, in order."),
        ServiceQueue(QueueName.aftersalesQueries, .query, "Queries about confirmed bookings and their flights."),
        ServiceQueue(QueueName.searches, .query, "Booking searches and history queries."),
        ServiceQueue(QueueName.mails, .guarded, "The results of mails and erasures."),
        ServiceQueue(
            QueueName.refusedEvents, .guarded,
            "Events that a listener's queue has refused, until booking-intake has stored them."),
        ServiceQueue(QueueName.replays, .guarded, "Requests to replay bookings for a rebuild of the statistics."),
        ServiceQueue(
            QueueName.database, .stream,
            "Records which database belongs to the installation. The stream has no bindings."),
        ServiceQueue(QueueName.accepted, .guarded, "Accepted bookings without a price."),
        ServiceQueue(QueueName.quotes, .query, "Quotes, and the queries that apply the tariff."),
        ServiceQueue(QueueName.candies, .guarded, "Confirmed, backfilled and replayed bookings."),
        ServiceQueue(QueueName.settled, .guarded, "Counts of the bookings that have an outcome."),
        ServiceQueue(QueueName.figures, .guarded, "The outcomes and candies from which the statistics are computed."),
        ServiceQueue(QueueName.checkpoints, .guarded, "Counts of bookings, against which the statistics are verified."),
        ServiceQueue(QueueName.reports, .query, "Report queries."),
        ServiceQueue(QueueName.forecasts, .query, "Queries for forecasts, advice and a single publisher's report."),
        ServiceQueue(QueueName.questions, .query, "Natural-language questions."),
        ServiceQueue(QueueName.notifications, .guarded, "Events that cause a mail to the customer."),
        ServiceQueue(QueueName.changedBookings, .guarded, "Booking changes that cause a mail to the customer."),
        ServiceQueue(
            QueueName.resends, .guarded,
            """
            The mails that are sent first. Besides the requests to send a mail again, the queue receives two kinds of \
            message directly: the changes and cancellations that the airline causes, and notifier's follow-ups of \
            outdated mails.
            """),
        ServiceQueue(
            QueueName.welcomes, .guarded,
            """
            Welcome mails, which notifier moves here to send them last. The queue has no bindings. The broker moves \
            expired messages back to `notifier.settled`, so that they are also sent after a rollback to 0.4.
            """),
        ServiceQueue(QueueName.deadLetters, .unguarded, "Dead letters that are waiting to be stored."),
        ServiceQueue(
            QueueName.deadLetterStore, .stream,
            """
            Holds the name of the stream that stores the dead letters and all actions on them. dead-letter creates \
            and deletes those streams. Individual letters cannot be removed from a stream, so compaction copies the \
            remaining letters to a new stream.
            """),
        ServiceQueue(QueueName.letterOperations, .query, "Queries and commands about dead letters."),
        ServiceQueue(
            QueueName.letterReplays, .unguarded,
            "The next steps of replays, and the erasures that have no `reply_to`. The queue has no bindings."),
    ]

    private static let healthQueues = HealthReporter.allCases.map {
        ServiceQueue(QueueName.health(of: $0), .query, "Health queries for \($0.rawValue).")
    }
}
