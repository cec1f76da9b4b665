/// The names of the services' queues. A name begins with the service that consumes the queue, and each constant spells
/// its queue's name.
package enum QueueName {
    /// The queue for `booking.request`.
    package static let intakeRequests = "booking-intake.requests"
    /// The queue in which booking-intake receives `booking.priced`.
    package static let intakePriced = "booking-intake.priced"
    /// The queue for `booking.record`.
    package static let intakeRecords = "booking-intake.records"
    /// The queue for `booking.group`.
    package static let intakeGroups = "booking-intake.groups"
    /// The queue for `seats.hold` and `seats.release`, which must not wait behind a backlog of requests.
    package static let intakeHolds = "booking-intake.holds"
    /// The queue for the commands that set destinations, flights, the tariff and publishers' terms.
    package static let intakeChanges = "booking-intake.changes"
    /// The queue for simple database queries, such as `query.booking`, and for `query.quote`, which needs the stored
    /// fare.
    package static let intakeQueries = "booking-intake.queries"
    /// The queue for `query.bookings` and `query.flights`.
    package static let intakeLists = "booking-intake.lists"
    /// The queue for all commands about existing bookings, which keep their order, and for `flight.cancel` and
    /// `customer.forget`.
    package static let intakeAftersales = "booking-intake.aftersales"
    /// The queue for the queries about confirmed bookings and their flights, such as `query.trip`.
    package static let intakeAftersalesQueries = "booking-intake.aftersales-queries"
    /// The queue for `query.find`, `query.history`, `query.sales` and the ledger's sums.
    package static let intakeSearches = "booking-intake.searches"
    /// The queue for `mail.reported` and `erasure.completed`.
    package static let intakeMails = "booking-intake.mails"
    /// The queue for `event.refused`.
    package static let intakeRefused = "booking-intake.refused"
    /// The queue for `figures.replay`, which requests a rebuild of the statistics.
    package static let intakeReplays = "booking-intake.replays"
    /// The stream in which booking-intake records which database belongs to the installation.
    package static let intakeDatabase = "booking-intake.database"
    /// The queue in which pricing receives `booking.accepted`.
    package static let pricingAccepted = "pricing.accepted"
    /// The queue for `quote.fared`, and for the queries that apply the tariff.
    package static let pricingQuotes = "pricing.quotes"
    /// The queue in which candy-accounting receives confirmed, backfilled and replayed bookings.
    package static let candyConfirmed = "candy-accounting.confirmed"
    /// The queue in which candy-accounting receives `figures.settled`.
    package static let candyCheckpoints = "candy-accounting.checkpoints"
    /// The queue in which stats receives outcomes and candies.
    package static let statsSettled = "stats.settled"
    /// The queue for `query.report` without a publisher name in the routing key.
    package static let statsQueries = "stats.queries"
    /// The queue for `query.forecast`, `query.advice`, and `query.report` with a publisher name in the routing key.
    package static let statsForecasts = "stats.forecasts"
    /// The queue in which stats receives `figures.settled` and `figures.checkpoint`.
    package static let statsCheckpoints = "stats.checkpoints"
    /// The queue in which notifier receives outcomes and `customer.registered`.
    package static let notifierSettled = "notifier.settled"
    /// The queue in which notifier receives `booking.changed`.
    package static let notifierChanged = "notifier.changed"
    /// The queue for `mail.requested`, and for the other mails that notifier sends first.
    package static let notifierResends = "notifier.resends"
    /// The queue for the welcome mails, which notifier sends last.
    package static let notifierWelcomes = "notifier.welcomes"
    /// The queue for `query.ask`.
    package static let assistantQuestions = "assistant.questions"
    /// The queue in which the service dead-letter receives the messages that could not be processed.
    package static let deadLetters = "dead-letters"
    /// A stream that holds the name of the current storage stream for dead letters. A storage stream's name is this
    /// name with a suffix.
    package static let deadLetterStore = "dead-letter.store"
    /// The queue for the queries and commands about dead letters.
    package static let deadLetterOperations = "dead-letter.operations"
    /// The queue for the next step of each running replay, and for the erasures whose senders expect no reply.
    package static let deadLetterReplays = "dead-letter.replays"

    /// Returns the queue for a service's health queries.
    package static func health(of service: HealthReporter) -> String { service.rawValue + ".health" }

    /// Returns the name of the quarantine queue for `queue`. It receives the messages that were redelivered so often
    /// that they may be crashing their consumer.
    package static func quarantine(of queue: String) -> String { queue + ".quarantine" }
}
