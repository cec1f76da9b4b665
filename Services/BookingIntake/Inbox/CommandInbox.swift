import CarameloContract
import CarameloLocking
import CarameloRuntime

/// The transactional inbox, which keeps the commands about each booking, flight or fare in order:
///
/// 1. One replica at a time consumes each of ``queues``, and appends their messages to the table
///    `inbox`, each with an ``InboxLabel``.
/// 2. The ``InboxExecutor`` of every replica claims commands, and executes those whose predecessors are done.
/// 3. ``InboxMonitor`` wakes the commands whose wait is over, and finds commands that other replicas have appended.
///
/// A command that is still in its route's former queue is appended from there.
final class CommandInbox: MessageStore {
    /// The queues that are consumed in order.
    static let queues = [QueueName.intakeChanges, QueueName.intakeAftersales]
    /// The inbox's name in traces and crash points.
    static let name = "inbox"
    /// An upper bound for the size of a valid command, including any envelope.
    private static let maxBodySize = 5 * Contract.maximumBodySize

    let outbox: Outbox
    let parser: CommandParser
    let failoverTime: Duration
    let claims: InboxClaims
    let capacity = InboxCapacity()
    /// Is signalled when commands have begun to wait.
    let waiting = Signal()
    /// Is signalled when a command has outdated offers.
    let outdatedOffers = Signal()
    let precedence = Precedence()
    private let isDrainRequested = Locked(false)
    private let lastAppend = Locked<ContinuousClock.Instant?>(nil)
    /// The time until which this replica is assumed to be moving a backlog from the broker into the inbox.
    private let backlogEnd = Locked(ContinuousClock.now)

    var database: Database { outbox.database }
    var keys: Set<String> { Set(parser.types.keys) }

    /// Whether this replica has appended commands within the last half second.
    var isInUse: Bool { lastAppend.withLock { $0.map { .now - $0 < .milliseconds(500) } ?? false } }

    var isOutpaced: Bool { precedence.isOutpaced }

    init(outbox: Outbox, parser: CommandParser, failoverTime: Duration) {
        self.outbox = outbox
        self.parser = parser
        self.failoverTime = failoverTime
        claims = InboxClaims(database: outbox.database)
    }

    /// Makes the ``InboxMonitor`` check whether the request queues have drained, although no command waits for that.
    func requestDrain() {
        isDrainRequested.withLock { $0 = true }
        waiting.wake()
    }

    /// Returns whether ``requestDrain()`` has been called since the previous call of this method.
    func takeDrainRequest() -> Bool { isDrainRequested.withLock { exchange(&$0, with: false) } }

    func append(_ batch: [Delivery]) async throws -> [Disposition] {
        let refusals = batch.map { delivery -> Disposition? in
            guard delivery.body.count > Self.maxBodySize else { return nil }
            switch parser.parse(delivery) {
            case .refused(let disposition): return disposition
            case .unknown: return .unknown(delivery)
            case .valid, .poison: return nil
            }
        }
        let admitted = zip(batch, refusals).compactMap { $1 == nil ? $0 : nil }
        try await capacity.reserve(for: admitted)
        let start = ContinuousClock.now
        let isBacklog = batch.first?.term != nil && batch.count >= Subscription.leaseWindow / 2
        if isBacklog { backlogEnd.withLock { $0 = start + .seconds(1) } }
        // A redelivered command may have crashed the previous consumer, so it is not parsed here. The executor, which
        // counts crashes, adds the label.
        let labels = admitted.map { $0.isRedelivered ? .missing : InboxLabel(parser.parse($0.withoutReply), $0) }
        claims.add(try await insert(admitted, labels: labels))
        lastAppend.withLock { $0 = .now }
        // The broker needs about as long to deliver the next batch as this batch took to append.
        if isBacklog { backlogEnd.withLock { $0 = .now + min(.now - start, .seconds(1)) } }
        return refusals.map { $0 ?? .stored }
    }

    func expectRetry(in queue: String, after delay: Duration) async throws {
        if QueueDrain.requestQueues.contains(queue) { try await database.run(QueueDrain.postpone(queue, by: delay)) }
    }

    /// Pauses an executor for up to a second while this replica appends a backlog. Appending has priority: any replica
    /// can execute commands, but only this replica can append them, and fair queuing applies only to commands that are
    /// in the inbox.
    func yieldToConsumer() async throws {
        let deadline = ContinuousClock.now + .seconds(1)
        while .now < min(deadline, backlogEnd.withLock { $0 }) { try await Task.sleep(for: .milliseconds(20)) }
    }
}
