import CarameloConnections
import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// Processes the inbox in batches. It claims commands, stores their effects and results, publishes their events, and
/// deletes them. Any number of batches may be in progress, in one replica or in many.
struct InboxExecutor: Sendable {
    let inbox: CommandInbox
    let sale: SaleSettings
    let counters: BookingCounters
    let limits: WaitLimits
    /// See ``InboxClaims/withBatch(takesSuspects:_:)``.
    var takesSuspects = true

    private var database: Database { inbox.database }

    /// Executes batches until no command is due, or a faster replica executes the commands. ``InboxMonitor``
    /// wakes the executor again while commands remain.
    func executeDueCommands(_ broker: any StoreBroker) async throws {
        while !Task.isCancelled, broker.canConclude, inbox.precedence.mayExecute(),
            try await executeUnlessOutpaced(broker)
        {
            try await inbox.yieldToConsumer()
        }
    }

    /// Executes a batch, but rolls it back if a faster replica becomes known meanwhile.
    private func executeUnlessOutpaced(_ broker: any StoreBroker) async throws -> Bool {
        if inbox.isOutpaced { return try await executeBatch(broker) }
        do {
            return try await Abandonment.$current.withValue(Abandonment { inbox.isOutpaced }) {
                try await executeBatch(broker)
            }
        } catch is DependencyUnavailable where inbox.isOutpaced {
            return false
        }
    }

    /// Delays a shutdown by up to 3 s, so that the commands which this replica has appended can be executed. Any
    /// remaining commands stay in the inbox.
    func finish() async {
        let deadline = ContinuousClock.now + .seconds(3)
        while !inbox.claims.isIdle || inbox.isInUse, .now < deadline {
            guard (try? await Task.sleep(for: .milliseconds(20))) != nil else { return }
        }
    }

    /// Claims and executes one batch.
    /// - Returns: whether more commands may be due.
    func executeBatch(_ broker: any StoreBroker) async throws -> Bool {
        try await inbox.claims.withBatch(takesSuspects: takesSuspects) { entries in
            var cursors: [ClaimCursor] = []
            try await CrashPoints.within(CommandInbox.name, entries.map(\.delivery)) {
                let batch = entries.map { ClaimedCommand($0, parser: inbox.parser) }
                let unlabelled = batch.filter(\.entry.publisher.isEmpty)
                if !unlabelled.isEmpty { cursors = try await inbox.label(unlabelled) }
                if unlabelled.count == batch.count { return }
                cursors += try await process(batch.filter { !$0.entry.publisher.isEmpty }, broker)
            }
            return cursors
        }
    }

    /// Executes the commands, publishes their results, and deletes the finished commands.
    /// - Returns: cursors for the commands that can continue now.
    private func process(_ batch: [ClaimedCommand], _ broker: any StoreBroker) async throws -> [ClaimCursor] {
        if batch.contains(where: { if case .poison = $0.command { false } else { true } }) {
            CrashPoints.pass(.received)
        }
        var order = CommandOrder(finished: Set(batch.filter { $0.entry.result != nil }.map(\.entry.number)))
        var executions: [Int: Execution] = [:]
        for part in Self.transactions(of: batch.filter { $0.entry.result == nil }) {
            executions.merge(try await broker.withWatchdog { try await execute(part, &order) }) { $1 }
        }
        CrashPoints.pass(.stored)
        var done: [(delivery: Delivery, disposition: Disposition)] = []
        var changes: [ChangeID] = []
        var cursors: [ClaimCursor] = []
        var awaited: Set<Int> = []
        for claimed in batch {
            let (entry, command) = (claimed.entry, claimed.command)
            var result = try await entry.result?.load(from: inbox.outbox)
            switch executions[entry.number] {
            case .done(let new):
                result = new
                count(new, of: entry.delivery)
                if new.awaitsOffers { inbox.outdatedOffers.wake() }
            case .waits(let wait):
                if case .predecessor(let number) = wait {
                    awaited.insert(number)
                } else {
                    report(wait, of: entry, broker)
                }
                // The command may be woken before this batch ends, while this replica still holds it and cannot claim
                // it. A cursor ensures that it is claimed afterwards.
                fallthrough
            case .continues: cursors.append(ClaimCursor(publisher: entry.publisher, first: entry.number))
            case nil: break
            }
            guard let result else { continue }
            var disposition = try await result.disposition(
                on: claimed.checkedDelivery(inbox.parser), outbox: inbox.outbox)
            // A stored result takes precedence, because the previous release may have executed a command that this
            // release refuses.
            if case .refused(let refusal) = command, result.isEmpty { disposition = refusal }
            done.append((entry.delivery, disposition))
            changes += result.changes.map(ChangeID.init)
        }
        if !done.isEmpty { try await broker.conclude(done, from: CommandInbox.name) }
        CrashPoints.pass(.confirmed)
        return try await cursors + delete(done.map(\.delivery.id), with: changes, awaited: Array(awaited))
    }

    /// Splits a batch into transactions. Consecutive commands about bookings and groups share a transaction, and every
    /// other command gets its own.
    private static func transactions(of batch: [ClaimedCommand]) -> [[ClaimedCommand]] {
        var parts: [[ClaimedCommand]] = []
        var isOpen = false
        for claimed in batch {
            let isBatched = claimed.accessSet.isBatched
            if isOpen, isBatched { parts[parts.count - 1].append(claimed) } else { parts.append([claimed]) }
            isOpen = isBatched
        }
        return parts
    }

    /// Executes the commands in one transaction, and sets aside the commands that need a locked row.
    private func execute(_ batch: [ClaimedCommand], _ order: inout CommandOrder) async throws -> [Int: Execution] {
        var executions: [Int: Execution] = [:]
        func commit(
            _ batch: [ClaimedCommand], lockWait: Duration?, fallback: (@Sendable (InboxEntry) -> Execution)? = nil
        ) async throws {
            let transaction = InboxTransaction(
                batch: batch, limits: limits, sale: sale, inbox: inbox, fallback: fallback)
            let committed = try await database.inTransaction(lockWait: lockWait) {
                [order] connection throws(PostgresError) in
                try transaction.run(after: order, on: connection)
            }
            order = committed.order
            executions.merge(committed.executions) { $1 }
        }
        let key = { (claimed: ClaimedCommand) in claimed.accessSet.writes.first?.key ?? "" }
        let results = try await database.locks.run(batch, key: key) { part, lockWait in
            do {
                try await commit(part, lockWait: lockWait)
            } catch let error as PostgresError where part.count == 1 {
                try await commit(part, lockWait: nil) { limits.retry($0, after: "\(error)") }
            } catch is PostgresError {
                // The database is available, so one of the commands is at fault.
                for claimed in part { executions.merge(try await execute([claimed], &order)) { $1 } }
            }
            return part.map { _ in () }
        }
        let locked = zip(batch, results).filter { $1 == nil }.map(\.0)
        if !locked.isEmpty { try await commit(locked, lockWait: nil) { _ in .waits(.lock) } }
        return executions
    }

    /// Deletes the commands whose events the broker has confirmed, and removes their changes from the outbox. The
    /// commit is asynchronous. If it is lost in a crash, the events are published again.
    ///
    /// Then wakes the commands that wait for a deleted command, or for an `awaited` command that is already gone. The
    /// latter closes a race: another executor may delete a command while this executor makes a new command wait for it.
    /// Both executors check after their commit, so at least one of them wakes the waiting command.
    private func delete(_ numbers: [Int], with changes: [ChangeID], awaited: [Int]) async throws -> [ClaimCursor] {
        try await database.inStatements { connection throws(PostgresError) in
            connection.commitAsynchronously()
            Outbox.delete(changes: changes, on: connection)
            try connection.run("DELETE FROM inbox WHERE number = ANY(\(numbers)::bigint[])")
            return try InboxWakeups.wakeFollowers(of: numbers + awaited, on: connection)
        }
    }

    private func count(_ result: CommandResult, of delivery: Delivery) {
        counters.cancelled(result.cancelled)
        for booking in result.requested {
            counters.stored(booking, by: delivery)
            database.highWaterMark.record(booking: booking.number)
        }
    }

    private func report(_ wait: WaitReason, of entry: InboxEntry, _ broker: any StoreBroker) {
        if case .retry(_, let error, let isRefusal) = wait {
            broker.recordRetry(of: entry.delivery, after: error, isRefusal: isRefusal)
        }
        if case .newerReplica = wait, !entry.hasWaited { entry.delivery.logAsUnknown(to: database.logger) }
        inbox.waiting.wake()
    }
}
