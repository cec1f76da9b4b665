import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// Executes commands of the inbox in one transaction, and stores the resulting state of each command.
struct InboxTransaction: Sendable {
    /// Either any number of commands about bookings and groups, or a single other command.
    let batch: [ClaimedCommand]
    let limits: WaitLimits
    let sale: SaleSettings
    let inbox: CommandInbox
    /// Set if the commands have just failed or hit a lock timeout. The commands are then not executed, and this
    /// function provides their results.
    var fallback: (@Sendable (InboxEntry) -> Execution)?

    /// Runs the transaction's statements.
    /// - Returns: the executions by command number, without the commands that another executor has taken over, and the
    ///   order that applies once the transaction has committed.
    func run(after order: CommandOrder, on connection: isolated PostgresConnection) throws(PostgresError) -> (
        executions: [Int: Execution], order: CommandOrder
    ) {
        var order = order
        let ownRows = lockOwnRows(on: connection)
        let candidates = candidates(after: order.finished)
        var work = try UnitOfWork(
            locking: candidates.values.map(\.accessSet), sale: sale, parser: inbox.parser,
            logger: inbox.database.logger, on: connection)
        let rows = try connection.rows(of: ownRows)
        let due = Set(try rows.map { row throws(PostgresError) in try row.optionalInt("due") })
        let drainedAt = try rows.first?.optionalTime("drained_ms")
        let last = batch.last?.entry.number ?? 0
        let lookup = EarlierCommands.lookUp(
            about: candidates.values.flatMap { $0.accessSet.dependencies(in: work.state) }, before: last, on: connection
        )
        var searchedFlights: Set<StoredKey> = []
        var executions: [Int: Execution] = [:]
        for round in work.rounds(of: batch.filter { due.contains($0.entry.number) }, accessSet: \.accessSet) {
            let edits = round.flatMap { candidates[$0.entry.number]?.command.valid?.edits ?? [] }
            work.editLog = try EditLog(edits, on: connection)
            // Read only now, so that both lookups share a round trip.
            if executions.isEmpty { order.commands = try EarlierCommands.found(by: lookup, on: connection) }
            for claimed in round {
                let number = claimed.entry.number
                let dependencies = candidates[number]?.accessSet.dependencies(in: work.state) ?? []
                // Whether a flight is full depends on the preceding commands, so the commands about its passengers are
                // looked up on demand.
                for case .passengers(let flight) in dependencies
                where searchedFlights.insert(StoredKey(flight)).inserted {
                    let lookup = EarlierCommands.lookUp(aboutPassengersOf: flight, before: last, on: connection)
                    order.commands.merge(try EarlierCommands.found(by: lookup, on: connection), uniquingKeysWith: +)
                }
                // The wait for schedules is checked first, so that the commands of a backlog wait concurrently instead
                // of one after another.
                if claimed.awaitsSchedules {
                    executions[number] = .waits(.schedules)
                } else if !claimed.namesForeignBooking(in: work.state),
                    let predecessor = order.predecessor(
                        of: number, dependingOn: dependencies, previous: claimed.entry.previous)
                {
                    executions[number] = .waits(.predecessor(predecessor))
                } else {
                    let execution = try execute(claimed, in: &work, on: connection)
                    executions[number] = limits.apply(to: execution, of: claimed, drainedAt: drainedAt)
                }
                guard let result = executions[number]?.result else { continue }
                order.finished.insert(number)
                if result.reply?.ok == true { order.recordMoves(of: claimed.accessSet, in: work.state) }
            }
            try work.storeRound(completing: &executions, on: connection)
        }
        store(executions, on: connection)
        // Last, so that other replicas wait for these flights as briefly as possible.
        SeatCounts.store(work.state.seats, on: connection)
        return (executions, order)
    }

    /// The commands whose access sets are locked, by number. A command that is known to wait is omitted, so that it
    /// does not block on the locks of its predecessor's executor. However, a command that names several bookings is
    /// always included, because their owners must be checked.
    private func candidates(after finished: Set<Int>) -> [Int: ClaimedCommand] {
        var candidates: [Int: ClaimedCommand] = [:]
        for claimed in batch where fallback == nil && !claimed.awaitsSchedules {
            let mustWait = claimed.entry.previous.map { !finished.contains($0) && candidates[$0] == nil } ?? false
            if mustWait, claimed.accessSet.bookingsNamed.count < 2 { continue }
            candidates[claimed.entry.number] = claimed
        }
        return candidates
    }

    /// Queues the statement that locks the batch's inbox rows. Its result lists the commands that are still due. It
    /// also contains the time up to which the request queues have drained, which must be read before the bookings.
    private func lockOwnRows(on connection: isolated PostgresConnection) -> QueuedStatement {
        if batch.first?.accessSet.isBatched == false {
            // With a very large flight, the work between two statements takes longer than the pool allows.
            connection.enqueue("SELECT set_config('idle_in_transaction_session_timeout', '25s', true)")
        }
        return connection.enqueue(
            """
            SELECT CASE state WHEN 'due' THEN number END AS due,
                \(milliseconds: .drainedAt(QueueDrain.requestQueues)) AS drained_ms
            FROM inbox WHERE number = ANY(\(batch.map(\.entry.number))::bigint[]) ORDER BY number FOR NO KEY UPDATE
            """)
    }

    private func execute(
        _ claimed: ClaimedCommand, in work: inout UnitOfWork, on connection: isolated PostgresConnection
    ) throws(PostgresError) -> Execution {
        if let fallback { return fallback(claimed.entry) }
        switch claimed.command {
        case .valid(let command):
            let execution = try command.execute(in: &work, on: connection)
            guard let offers = command.awaitedOffers, var result = execution.result, let reply = result.reply, reply.ok
            else { return execution }
            result.awaitsOffers = try OfferReplies.store(reply, to: command.delivery, until: offers, on: connection)
            return .done(result)
        case .unknown: return .waits(.newerReplica)
        case .refused: return .done(CommandResult())
        case .poison:
            let detail = "the consumer crashed or hung \(InboxEntry.maxStarts) times while processing the command"
            return .done(CommandResult(failure: DeadLetterReason.killedConsumer, detail))
        }
    }

    /// Stores the new state of each command. A finished command stays claimed while its events are published.
    private func store(_ executions: [Int: Execution], on connection: isolated PostgresConnection) {
        var results: [(number: Int, json: String)] = []
        for entry in batch.map(\.entry) {
            switch executions[entry.number] {
            case .done(let result): results.append((entry.number, StoredResult(result).json))
            case .waits(let wait): connection.enqueue(Self.release(entry, setting: wait.assignments(for: entry)))
            // The command has made progress, so the health check counts its wait from now.
            case .continues: connection.enqueue(Self.release(entry, setting: "not_before = now()"))
            case nil: break
            }
        }
        if results.isEmpty { return }
        let numbers = PostgresBinding(.ints(results.map(\.number)))
        connection.enqueue(
            """
            UPDATE inbox i SET state = 'done', claimed_until = \(InboxClaims.end), result = r.result
            FROM unnest(\(numbers)::bigint[], \(results.map(\.json))::text[]) AS r(number, result)
            WHERE i.number = r.number AND i.number = ANY(\(numbers)::bigint[])
            """)
    }

    private static func release(_ entry: InboxEntry, setting assignments: PostgresStatement) -> PostgresStatement {
        "UPDATE inbox SET \(assignments), starts = 0, claimed_until = NULL WHERE number = \(entry.number)"
    }
}
