import CarameloContract
import CarameloRuntime
import CarameloTime

/// Connects each queue of booking-intake to the handlers of its messages.
struct Handlers: Sendable {
    let logins: Logins
    let rebuilds: Rebuilds
    let inbox: CommandInbox
    let executor: InboxExecutor
    let store: BookingStore
    private let clock: LocalClock
    private let counters = BookingCounters()

    /// - Parameter clock: defines the time zone in which queries interpret dates.
    init(store: BookingStore, clock: LocalClock, retrySchedule: RetrySchedule, failoverTime: Duration) {
        self.store = store
        self.clock = clock
        logins = Logins(store: store)
        rebuilds = Rebuilds(store: store)
        inbox = CommandInbox(store: store, logins: logins, failoverTime: failoverTime)
        executor = InboxExecutor(inbox: inbox, counters: counters, limits: WaitLimits(retrySchedule: retrySchedule))
    }

    /// A handler for each query, and for each command that doesn't go through the inbox.
    var all: [Handler] {
        let logger = store.logger
        return [
            Handler(
                batches: \.bookingRequest, isDefault: true,
                Requests(store: store, counters: counters, logger: logger).handle),
            Handler(batches: \.bookingGroup, isDefault: true, Groups(store: store, counters: counters).handle),
            Handler(batches: \.bookingRecord, isDefault: true, Backfill(store: store).handle),
            Handler(\.figuresReplay, isDefault: true, rebuilds.handle),
            Handler(batches: \.eventRefused, RefusedEvents(store: store).handle),
        ] + Queries(store: store, clock: clock).handlers + Mails(store: store).handlers + Holds(store: store).handlers
    }

    var subscriptions: [Subscription] {
        let handlers = all
        let prices = Prices(store: store, counters: counters, logger: store.logger)
        let others = [
            QueueName.records, QueueName.aftersalesQueries, QueueName.intakeQueries, QueueName.lists, QueueName.mails,
            QueueName.refusedEvents, QueueName.holds,
        ]
        return [
            Subscription(
                QueueName.requests, handlers: handlers, store: inbox, logins: logins, thread: .ownPublisher,
                begin: store.warmUpForRequests),
            Subscription(
                batches: QueueName.prices, reading: BookingPriced.init(bodyOf:), thread: .ownPublisher,
                begin: store.warmUpForPrices, handle: prices.handle),
            Subscription(QueueName.replays, handlers: handlers, batchLimit: 1),
            // The batch size is 1, so that a slow search delays no other reply. Fair queuing needs a larger prefetch.
            Subscription(QueueName.searches, handlers: handlers, logins: logins, batchLimit: 1, prefetch: 32),
            Subscription(QueueName.groups, handlers: handlers, store: inbox, logins: logins),
        ] + CommandInbox.queues.map { Subscription(inOrder: $0, store: inbox, logins: logins) }
            + others.map { Subscription($0, handlers: handlers, logins: logins) }
    }
}
