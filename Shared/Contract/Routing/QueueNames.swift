/// The queues of the services, by name. ``RouteTable`` says which messages each gets.
public enum QueueName {
    /// `booking.request` and `booking.cancel`, for booking-intake. They share a queue, so that a cancellation never
    /// overtakes its request.
    public static let requests = "booking-intake.requests"
    /// `booking.priced`, for booking-intake.
    public static let prices = "booking-intake.priced"
    /// `booking.record`, for booking-intake.
    public static let records = "booking-intake.records"
    /// `booking.group` and `booking.group_cancel`, for booking-intake. They share a queue as requests and cancellations
    /// do.
    public static let groups = "booking-intake.groups"
    /// `seats.hold` and `seats.release`, which must not wait behind a backlog of requests.
    public static let holds = "booking-intake.holds"
    /// `destination.set` and `flight.schedule`, for booking-intake.
    public static let changes = "booking-intake.changes"
    /// Queries that the database answers, and `query.quote`, for its fare.
    public static let intakeQueries = "booking-intake.queries"
    /// `query.bookings` and `query.flights`, for booking-intake.
    public static let lists = "booking-intake.lists"
    /// For booking-intake: commands about confirmed bookings and their flights, and everything that publishers send by
    /// keys with their name.
    public static let aftersales = "booking-intake.aftersales"
    /// Queries of the same kind.
    public static let aftersalesQueries = "booking-intake.aftersales-queries"
    /// `query.find` and `query.history`, for booking-intake.
    public static let searches = "booking-intake.searches"
    /// `booking.resend` and `mail.reported`, for booking-intake.
    public static let mails = "booking-intake.mails"
    /// `event.refused`, for booking-intake.
    package static let refusedEvents = "booking-intake.refused"
    /// `figures.replay`, for booking-intake.
    public static let replays = "booking-intake.replays"
    /// `booking.accepted`, for pricing.
    public static let accepted = "pricing.accepted"
    /// Quotes with their fare, for pricing.
    public static let quotes = "pricing.quotes"
    /// Outcomes, for candy-accounting.
    public static let candies = "candy-accounting.confirmed"
    /// `figures.settled`, for candy-accounting.
    public static let settled = "candy-accounting.checkpoints"
    /// Outcomes and candies, for stats.
    public static let figures = "stats.settled"
    /// `query.report`, for stats.
    public static let reports = "stats.queries"
    /// `query.forecast`, `query.advice` and publishers' `query.report`, for stats.
    public static let forecasts = "stats.forecasts"
    /// `figures.settled` and `figures.checkpoint`, for stats.
    public static let checkpoints = "stats.checkpoints"
    /// Outcomes, for notifier.
    public static let notifications = "notifier.settled"
    /// `booking.changed`, for notifier.
    public static let changedBookings = "notifier.changed"
    /// `mail.requested`, for notifier.
    public static let resends = "notifier.resends"
    /// The mails that notifier sends first. They share the queue of ``resends``, which notifier 0.4 also consumes.
    package static let urgentMails = resends
    /// The welcome mails, which notifier sends last.
    package static let welcomes = "notifier.welcomes"
    /// `query.ask`, for assistant.
    public static let questions = "assistant.questions"
    /// Messages that could not be processed, for dead-letter.
    public static let deadLetters = "dead-letters"
    /// A stream that holds the name of the stream in which dead letters are stored. That name is this one with a
    /// suffix.
    public static let deadLetterStore = "dead-letter.store"
    /// Queries and commands about dead letters, for dead-letter.
    public static let letterOperations = "dead-letter.operations"
    /// The next step of each running replay, for dead-letter.
    public static let letterReplays = "dead-letter.replays"

    /// The queue in which a service is asked how it is.
    package static func health(of service: HealthReporter) -> String { service.rawValue + ".health" }

    /// The queue for messages that have returned too often from a queue's consumers.
    public static func quarantine(of queue: String) -> String { queue + ".quarantine" }
}
