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
        ServiceQueue(QueueName.intakeRequests, .guarded, "Booking requests."),
        ServiceQueue(QueueName.intakeGroups, .guarded, "Group bookings."),
        ServiceQueue(QueueName.intakeHolds, .guarded, "Commands that hold and release seats."),
        ServiceQueue(QueueName.intakeLists, .query, "Queries for lists."),
        ServiceQueue(QueueName.intakePriced, .guarded, "Prices, each of which confirms its booking."),
        ServiceQueue(QueueName.intakeRecords, .guarded, "Bookings that another system has confirmed."),
        ServiceQueue(
            QueueName.intakeChanges, .guarded, "Changes to destinations, flights, the tariff and publishers' terms."),
        ServiceQueue(QueueName.intakeQueries, .query, "Queries that the database answers."),
        ServiceQueue(
            QueueName.intakeAftersales, .guarded,
            "Commands about existing bookings, flight cancellations and erasures, in order."),
        ServiceQueue(QueueName.intakeAftersalesQueries, .query, "Queries about confirmed bookings and their flights."),
        ServiceQueue(QueueName.intakeSearches, .query, "Booking searches and history queries."),
        ServiceQueue(QueueName.intakeMails, .guarded, "The results of mails and erasures."),
        ServiceQueue(
            QueueName.intakeRefused, .guarded,
            "Events that a listener's queue has refused, until booking-intake has stored them."),
        ServiceQueue(QueueName.intakeReplays, .guarded, "Requests to replay bookings for a rebuild of the statistics."),
        ServiceQueue(
            QueueName.intakeDatabase, .stream,
            "Records which database belongs to the installation. The stream has no bindings."),
        ServiceQueue(QueueName.pricingAccepted, .guarded, "Accepted bookings without a price."),
        ServiceQueue(QueueName.pricingQuotes, .query, "Quotes, and the queries that apply the tariff."),
        ServiceQueue(QueueName.candyConfirmed, .guarded, "Confirmed, backfilled and replayed bookings."),
        ServiceQueue(QueueName.candyCheckpoints, .guarded, "Counts of the bookings that have an outcome."),
        ServiceQueue(
            QueueName.statsSettled, .guarded, "The outcomes and candies from which the statistics are computed."),
        ServiceQueue(
            QueueName.statsCheckpoints, .guarded, "Counts of bookings, against which the statistics are verified."),
        ServiceQueue(QueueName.statsQueries, .query, "Report queries."),
        ServiceQueue(
            QueueName.statsForecasts, .query, "Queries for forecasts, advice and a single publisher's report."),
        ServiceQueue(QueueName.assistantQuestions, .query, "Natural-language questions."),
        ServiceQueue(QueueName.notifierSettled, .guarded, "Events that cause a mail to the customer."),
        ServiceQueue(QueueName.notifierChanged, .guarded, "Booking changes that cause a mail to the customer."),
        ServiceQueue(
            QueueName.notifierResends, .guarded,
            """
            The mails that are sent first. Besides the requests to send a mail again, the queue receives two kinds of \
            message directly: the changes and cancellations that the airline causes, and notifier's follow-ups of \
            outdated mails.
            """),
        ServiceQueue(
            QueueName.notifierWelcomes, .guarded,
            """
            Welcome mails, which notifier moves here to send them last. The queue has no bindings. The broker moves \
            expired messages back to `notifier.settled`.
            """),
        ServiceQueue(QueueName.deadLetters, .unguarded, "Dead letters that are waiting to be stored."),
        ServiceQueue(
            QueueName.deadLetterStore, .stream,
            """
            Holds the name of the stream that stores the dead letters and all actions on them. dead-letter creates \
            and deletes those streams. Individual letters cannot be removed from a stream, so compaction copies the \
            remaining letters to a new stream.
            """),
        ServiceQueue(QueueName.deadLetterOperations, .query, "Queries and commands about dead letters."),
        ServiceQueue(
            QueueName.deadLetterReplays, .unguarded,
            "The next steps of replays, and the erasures that have no `reply_to`. The queue has no bindings."),
    ]

    private static let healthQueues = HealthReporter.allCases.map {
        ServiceQueue(QueueName.health(of: $0), .query, "Health queries for \($0.rawValue).")
    }
}
