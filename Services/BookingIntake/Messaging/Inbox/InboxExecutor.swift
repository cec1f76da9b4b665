import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// Works off the inbox in batches: claims commands, stores their effects and results, publishes their events, and
/// deletes them. Any number of batches may be in progress, in one replica or in many.
struct InboxExecutor: Sendable {
    let inbox: CommandInbox
    let counters: BookingCounters
    let limits: WaitLimits
    /// See ``InboxClaims/withBatch(takesSuspects:_:)``.
    var takesSuspects = true

    private var store: BookingStore { inbox.store }

    /// Executes batches until no command is due.
    func executeDueCommands(_ broker: any StoreBroker) async throws {
        while !Task.isCancelled, try await executeBatch(broker) { try await inbox.yieldToConsumer() }
    }

    /// Gives the commands that this replica has appended up to 3 s before a shutdown. The rest stays in the inbox.
    func finish() async {
        let deadline = ContinuousClock.now + .seconds(3)
        while !inbox.claims.isIdle || inbox.isInUse, .now < deadline {
            guard (try? await Task.sleep(for: .milliseconds(20))) != nil else { return }
        }
    }

    /// - Returns: whether commands may be left.
    func executeBatch(_ broker: any StoreBroker) async throws -> Bool {
        try await inbox.claims.withBatch(takesSuspects: takesSuspects) { entries in
            var turns: [Turn] = []
            try await CrashPoints.within(CommandInbox.name, entries.map(\.delivery)) {
                let steps = entries.map { Step($0, logins: inbox.logins) }
                let unlabelled = steps.filter(\.entry.publisher.isEmpty)
                if !unlabelled.isEmpty { turns = try await store.label(unlabelled) }
                if unlabelled.count == steps.count { return }
                turns += try await process(steps.filter { !$0.entry.publisher.isEmpty }, broker)
            }
            return turns
        }
    }

    /// - Returns: the turns of the commands that can go on now.
    private func process(_ steps: [Step], _ broker: any StoreBroker) async throws -> [Turn] {
        if steps.contains(where: { if case .poison = $0.command { false } else { true } }) {
            CrashPoints.pass(.received)
        }
        var order = CommandOrder(finished: Set(steps.filter { $0.entry.result != nil }.map(\.entry.number)))
        var executions: [Int: Execution] = [:]
        for part in Self.transactions(of: steps.filter { $0.entry.result == nil }) {
            executions.merge(try await broker.watching { try await execute(part, &order) }) { $1 }
        }
        CrashPoints.pass(.stored)
        var done: [(delivery: Delivery, disposition: Disposition)] = []
        var changes: [ChangeID] = []
        var turns: [Turn] = []
        var awaited: Set<Int> = []
        for step in steps {
            let (entry, command) = (step.entry, step.command)
            var result = try await entry.result?.load(from: store)
            switch executions[entry.number] {
            case .done(let new):
                result = new
                count(new, of: entry.delivery)
            case .waits(let wait):
                if case .predecessor(let number) = wait {
                    awaited.insert(number)
                } else {
                    report(wait, of: entry, broker)
                }
                // The command may be woken before this batch ends, when this replica can't claim it yet.
                fallthrough
            case .continues: turns.append(Turn(publisher: entry.publisher, first: entry.number))
            case nil: break
            }
            guard let result else { continue }
            var disposition = result.disposition(on: command.delivery ?? entry.delivery, store: store)
            if case .refused(let refusal) = command { disposition = refusal }
            done.append((entry.delivery, disposition))
            changes += result.changes.map(ChangeID.init)
        }
        if !done.isEmpty { try await broker.conclude(done, from: CommandInbox.name) }
        CrashPoints.pass(.confirmed)
        return try await turns + delete(done.map(\.delivery.id), with: changes, awaited: Array(awaited))
    }

    /// Consecutive commands about bookings and groups share a transaction.
    private static func transactions(of steps: [Step]) -> [[Step]] {
        var parts: [[Step]] = []
        var isOpen = false
        for step in steps {
            let isBatched = step.footprint.isBatched
            if isOpen, isBatched { parts[parts.count - 1].append(step) } else { parts.append([step]) }
            isOpen = isBatched
        }
        return parts
    }

    /// Executes the commands together, and sets those aside that need a locked row.
    private func execute(_ steps: [Step], _ order: inout CommandOrder) async throws -> [Int: Execution] {
        var executions: [Int: Execution] = [:]
        func commit(_ steps: [Step], lockWait: Duration?, fallback: (@Sendable (InboxEntry) -> Execution)? = nil)
            async throws
        {
            let transaction = InboxTransaction(steps: steps, limits: limits, store: store, fallback: fallback)
            let committed = try await store.inTransaction(lockWait: lockWait) {
                [order] connection throws(PostgresError) in
                try transaction.run(after: order, on: connection)
            }
            order = committed.order
            executions.merge(committed.executions) { $1 }
        }
        let key = { (step: Step) in step.footprint.changes.first?.key ?? "" }
        let results = try await store.locks.run(steps, key: key) { part, lockWait in
            do {
                try await commit(part, lockWait: lockWait)
            } catch let error as PostgresError where part.count == 1 {
                try await commit(part, lockWait: nil) { limits.retry($0, after: "\(error)") }
            } catch is PostgresError {
                // The database is available, so one of the commands is at fault.
                for step in part { executions.merge(try await execute([step], &order)) { $1 } }
            }
            return part.map { _ in () }
        }
        let locked = zip(steps, results).filter { $1 == nil }.map(\.0)
        if !locked.isEmpty { try await commit(locked, lockWait: nil) { _ in .waits(.lock) } }
        return executions
    }

    /// Deletes commands whose events the broker has, and their changes from the outbox. If the commit is lost in a
    /// crash, the events are published again.
    ///
    /// Then it wakes their followers. Another executor may be deleting an `awaited` command while this one makes a
    /// follower wait for it. Both look for followers after their commit, so at least one of them finds that follower.
    private func delete(_ numbers: [Int], with changes: [ChangeID], awaited: [Int]) async throws -> [Turn] {
        try await store.inStatements { connection throws(PostgresError) in
            connection.commitAsynchronously()
            connection.deleteFromOutbox(changes: changes)
            try connection.run("DELETE FROM inbox WHERE number = ANY(\(numbers)::bigint[])")
            return try connection.wakeFollowers(of: numbers + awaited)
        }
    }

    private func count(_ result: CommandResult, of delivery: Delivery) {
        counters.cancelled(result.cancelled)
        for booking in result.requested {
            counters.stored(booking, by: delivery)
            store.witness.saw(booking: booking.number)
        }
        guard let ignored = result.reply?.ignored ?? result.erasure?.ignored ?? result.exchange?.ignored else { return }
        if let key = RouteTable.find(delivery.routingKey)?.route.key { IgnoredFields.count(ignored, in: key) }
    }

    private func report(_ wait: Wait, of entry: InboxEntry, _ broker: any StoreBroker) {
        if case .retry(_, let error, let isRefusal) = wait {
            broker.recordRetry(of: entry.delivery, after: error, isRefusal: isRefusal)
        }
        if case .newerReplica = wait, !entry.hasWaited { entry.delivery.logAsUnknown(to: store.logger) }
        inbox.waiting.ring()
    }
}
