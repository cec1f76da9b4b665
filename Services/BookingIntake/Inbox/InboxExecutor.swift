import CarameloContract
import CarameloPostgres
import CarameloRuntime
import Synchronization

/// Executes the commands that are due, in batches: claims them, stores their effects and results, publishes their
/// events, and deletes them. Every replica runs one; they take turns.
final class InboxExecutor: Sendable {
    private let inbox: CommandInbox
    private let counters: BookingCounters
    private let retrySchedule: RetryLadder
    private let isBusy = Atomic(false)
    /// The claimed commands, from their claim until their batch has ended without an error.
    private let claimed = Mutex<[Int]>([])

    /// How often a command's execution may start without an end. Then it becomes a dead letter.
    private static let maxStarts = 5
    /// The most commands in a transaction. Their bookings and flights are locked meanwhile.
    private static let partSize = 128

    /// The commands of a part that are done.
    private struct Done {
        /// In their order.
        var verdicts: [(Delivery, Verdict)] = []
        /// What they have added to the outbox.
        var changes: [ChangeID] = []

        var deliveries: [Delivery] { verdicts.map(\.0) }
    }

    private var store: BookingStore { inbox.store }

    init(inbox: CommandInbox, counters: BookingCounters, retrySchedule: RetryLadder) {
        self.inbox = inbox
        self.counters = counters
        self.retrySchedule = retrySchedule
    }

    /// Executes batches until no command is due.
    func executeDueCommands(_ broker: any StoreBroker) async throws {
        isBusy.store(true, ordering: .relaxed)
        defer { isBusy.store(false, ordering: .relaxed) }
        while !Task.isCancelled, try await executeBatch(broker) {}
    }

    /// Gives the commands that this replica has appended up to 3 s before a shutdown. The rest stays in the inbox.
    func finish() async {
        let deadline = ContinuousClock.now + .seconds(3)
        while isBusy.load(ordering: .relaxed) || inbox.isInUse, .now < deadline {
            guard (try? await Task.sleep(for: .milliseconds(20))) != nil else { return }
        }
    }

    /// - Returns: whether there was a batch.
    func executeBatch(_ broker: any StoreBroker) async throws -> Bool {
        let entries = try await store.claimFromInbox(interrupted: claimed.withLock { $0 })
        claimed.withLock { $0 = entries.map(\.number) }
        if entries.isEmpty { return false }
        do {
            let done = try await executeAndPublish(entries, broker)
            try await store.deleteFromInbox(done.flatMap(\.deliveries).map(\.id), with: done.flatMap(\.changes))
        } catch is InboxTransaction.TakenOver {
            // The other replica publishes and deletes them all.
        }
        claimed.withLock { $0 = [] }
        return true
    }

    /// Works in parts, so that the broker takes the events of one while PostgreSQL executes the next. A part is
    /// published only when the one before is confirmed.
    private func executeAndPublish(_ entries: [InboxEntry], _ broker: any StoreBroker) async throws -> [Done] {
        var parts: [Done] = []
        for start in stride(from: 0, to: entries.count, by: Self.partSize) {
            let previous = parts.last
            async let confirmed: Void = publish(previous, broker)
            let part = Array(entries[start...].prefix(Self.partSize))
            try await CrashPoints.within(CommandInbox.name, part.map(\.delivery)) {
                parts.append(try await broker.watching { try await execute(part, broker) })
                CrashPoints.pass(.stored)
            }
            try await confirmed
        }
        try await publish(parts.last, broker)
        return parts
    }

    private func publish(_ done: Done?, _ broker: any StoreBroker) async throws {
        guard let done else { return }
        try await CrashPoints.within(CommandInbox.name, done.deliveries) {
            try await broker.conclude(done.verdicts, from: CommandInbox.name)
            CrashPoints.pass(.confirmed)
        }
    }

    private func execute(_ entries: [InboxEntry], _ broker: any StoreBroker) async throws -> Done {
        if let poison = entries.first, poison.starts > Self.maxStarts {
            if let verdict = try await giveUp(on: poison) { return Done(verdicts: [(poison.delivery, verdict)]) }
        }
        CrashPoints.pass(.received)
        let steps = entries.map { (entry: $0, command: InboxCommand($0.delivery, logins: inbox.logins)) }
        var executions: [Int: Execution] = [:]
        for batch in Self.batches(of: steps.filter { $0.entry.result == nil }) {
            executions.merge(try await execute(batch: batch)) { $1 }
        }
        var done = Done()
        for (entry, command) in steps {
            if let execution = executions[entry.number] { record(execution, of: entry, broker) }
            var result = try await entry.result?.load(from: store)
            if case .done(let new) = executions[entry.number] { result = new }
            guard let result else { continue }
            var verdict = result.verdict(on: command.delivery ?? entry.delivery, store: store)
            if case .refused(let refusal) = command { verdict = refusal }
            done.verdicts.append((entry.delivery, verdict))
            done.changes += result.changes.map(ChangeID.init)
        }
        return done
    }

    /// Splits commands into those that share a transaction.
    private static func batches(of steps: [InboxTransaction.Step]) -> [[InboxTransaction.Step]] {
        var batches: [[InboxTransaction.Step]] = []
        var isOpen = false
        for step in steps {
            let isBatched = step.command.subject?.isBatched ?? true
            if isOpen, isBatched { batches[batches.count - 1].append(step) } else { batches.append([step]) }
            isOpen = isBatched
        }
        return batches
    }

    /// If the transaction fails for another reason than an unavailable database, executes each command alone.
    private func execute(batch: [InboxTransaction.Step]) async throws -> [Int: Execution] {
        do {
            return try await InboxTransaction(steps: batch, retrySchedule: retrySchedule).run(in: store)
        } catch let error as PostgresError {
            if batch.count == 1 {
                let failed = InboxTransaction(steps: batch, retrySchedule: retrySchedule, error: "\(error)")
                return try await failed.run(in: store)
            }
            var executions: [Int: Execution] = [:]
            for step in batch { executions.merge(try await execute(batch: [step])) { $1 } }
            return executions
        }
    }

    /// Makes a dead letter of a command that keeps ending the process, without reading it.
    /// - Returns: `nil` if it has taken effect: then its events must be published, however often that takes.
    private func giveUp(on entry: InboxEntry) async throws -> Verdict? {
        let detail = "its consumer died or hung over it \(Self.maxStarts) times"
        let result =
            try await entry.result?.load(from: store)
            ?? CommandResult(failure: DeadLetterReason.killedConsumer, detail)
        guard result.failure != nil else { return nil }
        try await store.inTransaction { connection throws(PostgresError) in
            try connection.lockInbox(isDurable: true)
            try connection.finishInInbox([(entry.number, result)])
        }
        return result.verdict(on: entry.delivery, store: store)
    }

    /// Counts and logs an execution once it is committed.
    private func record(_ execution: Execution, of entry: InboxEntry, _ broker: any StoreBroker) {
        let delivery = entry.delivery
        switch execution {
        case .done(let result):
            counters.cancelled(result.cancelled)
            let ignored = result.reply?.ignored ?? result.erasure?.ignored ?? []
            if let key = RouteTable.find(delivery.routingKey)?.route.key { IgnoredFields.count(ignored, in: key) }
        case .waits(let wait):
            if case .retry(_, let error) = wait { broker.noteRetry(of: delivery, after: error) }
            if case .newerReplica = wait, !entry.hasWaited { delivery.logAsUnknown(to: store.logger) }
            inbox.waiting.ring()
        case .continues:
            break
        }
    }
}
