import CarameloContract
import CarameloRuntime
import CarameloTime

/// Connects each queue of booking-intake to the handlers of its messages, and gives each subject what it needs.
struct Handlers: Sendable {
    let database: Database
    let outbox: Outbox
    let logins: Logins
    let rebuilds: Rebuilds
    let inbox: CommandInbox
    let executor: InboxExecutor
    private let sale: SaleSettings
    private let clock: LocalClock
    private let counters = BookingCounters()

    /// The commands that pass through the inbox.
    private static let orderedCommands: [any OrderedCommand.Type] = [
        BookingCancelCommand.self, GroupCancelCommand.self, BookingChangeCommand.self, BookingCommentCommand.self,
        BookingResendCommand.self, TripChangeCommand.self, TripCancelCommand.self, TripExchangeCommand.self,
        DestinationSetCommand.self, FlightScheduleCommand.self, FlightRescheduleCommand.self,
        FlightCancelCommand.self, TariffSetCommand.self, PublisherSetCommand.self, CustomerForgetCommand.self,
    ]

    /// - Parameter clock: defines the time zone in which queries interpret dates.
    init(outbox: Outbox, sale: SaleSettings, clock: LocalClock, retrySchedule: RetrySchedule, failoverTime: Duration) {
        self.outbox = outbox
        var sale = sale
        sale.timeZone = clock.name
        self.sale = sale
        self.clock = clock
        database = outbox.database
        logins = Logins(database: database)
        rebuilds = Rebuilds(database: database)
        let parser = CommandParser(Self.orderedCommands, logins: logins)
        inbox = CommandInbox(outbox: outbox, parser: parser, failoverTime: failoverTime)
        executor = InboxExecutor(
            inbox: inbox, sale: sale, counters: counters, limits: WaitLimits(retrySchedule: retrySchedule))
    }

    func migrate() async throws { try await database.migrate(withSampleDestinations: sale.hasSampleDestinations) }

    /// A handler for each query, and for each command that doesn't go through the inbox.
    var all: [Handler] {
        let requests = Requests(database: database, settings: sale, counters: counters)
        let groups = Groups(sale: GroupSale(database: database, settings: sale), counters: counters)
        var handlers = [
            Handler(batches: \.bookingRequest, isDefault: true, requests.handle),
            Handler(batches: \.bookingGroup, isDefault: true, groups.handle),
            Handler(batches: \.bookingRecord, isDefault: true, Backfill(database: database).handle),
            Handler(\.figuresReplay, isDefault: true, rebuilds.handle),
            Handler(\.querySettled, StatisticsQueries(database: database).handle),
            Handler(batches: \.eventRefused, RefusedEvents(database: database).handle),
            Handler(batches: \.queryBooking, BookingLookups(database: database).handle),
            Handler(\.queryBookings, BookingListing(database: database, clock: clock).handle),
            Handler(batches: \.queryQuote, Quotes(database: database).handle),
            Handler(batches: \.queryFlights, FlightSearch(database: database, clock: clock).handle),
            Search(database: database).handler, TripQueries(database: database).handler,
            HistoryQueries(database: database).handler, CustomerQueries(database: database).handler,
            Handler(batches: \.queryAlike, AlikeSearch(inbox: inbox).handle),
            Handler(batches: \.mailReported, MailReportRows(database: database).store),
            OpenErasure.handler(database: database),
        ]
        handlers += Holds(database: database, settings: sale).handlers
        handlers += FlightQueries(database: database).handlers
        handlers += DestinationQueries(database: database, clock: clock).handlers
        handlers += TariffQueries(database: database, clock: clock).handlers
        handlers += PublisherQueries(database: database, settings: sale).handlers
        handlers += CommentQueries(database: database, clock: clock).handlers
        return handlers + Ledger.handlers(database: database, clock: clock)
    }

    var subscriptions: [Subscription] {
        let handlers = all
        let prices = Prices(outbox: outbox, settings: sale, counters: counters)
        let others = [
            QueueName.intakeAftersalesQueries, QueueName.intakeQueries, QueueName.intakeLists, QueueName.intakeRefused,
            QueueName.intakeHolds,
        ]
        return [
            Subscription(
                QueueName.intakeRequests, handlers: handlers, store: inbox, logins: logins, thread: .ownPublisher,
                begin: { await Insertion.warmUp(database) }),
            Subscription(
                batches: QueueName.intakePriced, reading: BookingPriced.init(bodyOf:), thread: .ownPublisher,
                begin: { await Confirmation.warmUp(database, sale) }, handle: prices.handle),
            Subscription(QueueName.intakeReplays, handlers: handlers, batchLimit: 1),
            // The batch size is 1, so that a slow search delays no other reply. Fair queuing needs a larger prefetch.
            Subscription(QueueName.intakeSearches, handlers: handlers, logins: logins, batchLimit: 1, prefetch: 32),
            Subscription(QueueName.intakeGroups, handlers: handlers, store: inbox, logins: logins),
            Subscription(QueueName.intakeRecords, handlers: handlers, store: inbox, logins: logins),
            Subscription(QueueName.intakeMails, handlers: handlers, store: inbox, logins: logins),
        ] + CommandInbox.queues.map { Subscription(inOrder: $0, store: inbox, logins: logins) }
            + others.map { Subscription($0, handlers: handlers, logins: logins) }
    }
}
