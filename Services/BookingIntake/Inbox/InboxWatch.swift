import CarameloContract
import CarameloPostgres
import CarameloRuntime
import Metrics

/// Makes waiting commands due again, and finds those that another replica has left behind. Every replica runs one.
struct InboxWatch: Sendable {
    let inbox: CommandInbox
    private let drain: QueueDrain

    /// The time between two rounds: short while a command has just begun to wait, since most waits are short.
    private static let shortInterval = Duration.milliseconds(20)
    static let longInterval = Duration.milliseconds(500)

    private var store: BookingStore { inbox.store }

    init(inbox: CommandInbox) {
        self.inbox = inbox
        drain = QueueDrain(store: inbox.store)
    }

    /// - Returns: the time until the next round.
    @discardableResult
    func round(_ broker: any StoreBroker) async throws -> Duration {
        let start = ContinuousClock.now
        let status = try await store.inboxStatus()
        var busy = ContinuousClock.now - start
        Gauge(label: "caramelo.inbox.commands").record(status.commands)
        Gauge(label: "caramelo.inbox.oldest.seconds").record(status.oldestSeconds)
        if status.hasDue { inbox.due.ring() }
        guard status.hasWaiting else { return Self.longInterval }
        if status.awaitsRequests { try await drain.check(QueueDrain.requestQueues, broker) }
        if status.awaitsSchedules { try await drain.check([QueueName.changes], broker) }
        let waking = ContinuousClock.now
        if try await store.wakeInInbox() { inbox.due.ring() }
        busy += .now - waking
        // A round reads all waiting commands. With very many, it must leave most of the time to others.
        try await Task.sleep(for: min(busy * 4, .seconds(5)))
        return status.hasNewWaiting ? Self.shortInterval : Self.longInterval
    }
}
