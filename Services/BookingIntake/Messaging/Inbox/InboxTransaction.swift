import CarameloAMQP
import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// Executes commands of the inbox in one transaction, and stores what has become of each.
struct InboxTransaction: Sendable {
    /// Commands about bookings and groups, or one other command.
    let steps: [Step]
    let limits: WaitLimits
    /// Set if the commands have just failed or met a lock. Then nothing is executed, and this decides their fate.
    var fallback: (@Sendable (InboxEntry) -> Execution)?

    /// - Returns: the executions by number, except for commands that another executor has taken over; and the order as
    ///   it stands after the commit.
    func run(
        after order: CommandOrder, on connection: isolated PostgresConnection
    ) throws(PostgresError) -> (executions: [Int: Execution], order: CommandOrder) {
        var order = order
        let ownRows = lockOwnRows(on: connection)
        let candidates = fallback == nil ? order.unheld(steps) : []
        var locked = try LockedBookings(for: candidates.map(\.command), on: connection)
        let rows = try connection.rows(of: ownRows)
        let due = Set(try rows.map { row throws(PostgresError) in try row.optionalInt("due") })
        let drainedAt = try rows.first?.optionalTime("drained_ms")
        let related = CommandOrder.lookUp(candidates, locked, on: connection)
        let numbers = Set(candidates.map(\.entry.number))
        var executions: [Int: Execution] = [:]
        for (index, steps) in InboxRound.split(steps.filter { due.contains($0.entry.number) }, locked).enumerated() {
            var round = try InboxRound(steps.filter { numbers.contains($0.entry.number) }, locked, on: connection)
            if index == 0, let related { try order.load(connection.rows(of: related)) }
            for step in steps {
                var execution = try obstacle(to: step, order, on: connection)
                if execution == nil, let executed = try round.execute(step, &locked, on: connection) {
                    let mustWait = try lacksSeatForNow(step, executed, order, on: connection)
                    execution =
                        mustWait ? .waits(.clearance) : limits.apply(to: executed, of: step, drainedAt: drainedAt)
                }
                executions[step.entry.number] = execution
                order.record(execution, of: step)
            }
            executions.merge(try round.store(after: executions, &locked, on: connection)) { $1 }
        }
        store(executions, on: connection)
        // Last, so that other replicas wait for these flights as briefly as possible.
        locked.flights.store(on: connection)
        return (executions, order)
    }

    /// The result names the commands that are still due. It also has the time up to which all requests are handled,
    /// which must be read before the bookings.
    private func lockOwnRows(on connection: isolated PostgresConnection) -> QueuedStatement {
        // Release 0.4 does not lock the rows. It holds this lock exclusively instead. The number is arbitrary.
        connection.enqueue("SELECT pg_advisory_xact_lock_shared(7236180942)")
        if steps.first?.command.subject?.isBatched == false {
            // With a very large flight, the work between two statements takes longer than the pool allows.
            connection.enqueue("SELECT set_config('idle_in_transaction_session_timeout', '25s', true)")
        }
        return connection.enqueue(
            """
            SELECT CASE state WHEN 'due' THEN number END AS due,
                \(milliseconds: .drainedAt(QueueDrain.requestQueues)) AS drained_ms
            FROM inbox WHERE number = ANY(\(steps.map(\.entry.number))::bigint[]) ORDER BY number FOR NO KEY UPDATE
            """)
    }

    /// What becomes of a command that must not be executed now.
    private func obstacle(
        to step: Step, _ order: CommandOrder, on connection: isolated PostgresConnection
    ) throws(PostgresError) -> Execution? {
        // This comes before the wait for a predecessor, so that the waits of a backlog overlap and don't add up.
        if case .cancelFlight = step.command, !step.entry.hasWaited {
            return .waits(.schedules(until: step.entry.storedAt))
        }
        if let predecessor = order.predecessor(of: step) { return .waits(.predecessor(predecessor)) }
        if let fallback { return fallback(step.entry) }
        let isEarly =
            switch step.command {
            case .forget: try order.isAnyAhead(of: step, on: connection)
            case .cancelFlight(let command):
                try order.isAnyAhead(of: step, aboutPassengersOf: command.message.flightID, on: connection)
            default: false
            }
        return isEarly ? .waits(.clearance) : nil
    }

    /// Whether a change was refused a seat that an earlier command in another batch may be about to free.
    private func lacksSeatForNow(
        _ step: Step, _ execution: Execution, _ order: CommandOrder, on connection: isolated PostgresConnection
    ) throws(PostgresError) -> Bool {
        guard case .change(let change) = step.command, case .done(let result) = execution,
            result.reply?.code == .flightFull
        else { return false }
        return try order.isAnyAhead(of: step, aboutPassengersOf: change.message.flightID, on: connection)
    }

    /// Commands that are done stay claimed while their events are published.
    private func store(_ executions: [Int: Execution], on connection: isolated PostgresConnection) {
        var results: [(number: Int, json: String)] = []
        for entry in steps.map(\.entry) {
            switch executions[entry.number] {
            case .done(let result): results.append((entry.number, StoredResult(result).json))
            case .waits(let wait): connection.enqueue(Self.keeping(entry, waitingFor: wait))
            case .continues: connection.enqueue(Self.keeping(entry, waitingFor: nil))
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

    /// - Parameter wait: `nil` if the command stays due.
    private static func keeping(_ entry: InboxEntry, waitingFor wait: Wait?) -> PostgresStatement {
        var behind: Int?
        var until: Timestamp?
        var delay: Int?
        var properties: String?
        switch wait {
        case .predecessor(let number): behind = number
        case .request(let time), .schedules(let time): until = time
        case .retry(let milliseconds, let error):
            delay = milliseconds
            properties = StoredMessage(entry.delivery, failedWith: error).properties
        // With a fixed delay, the same replica could be the first to poll each time.
        case .newerReplica: delay = .random(in: 500...1_500)
        case .clearance: delay = min(max(entry.age / 8, 20), 3_000)
        case .outcome: break
        // The command has made progress, so health counts its wait from now.
        case nil: delay = 0
        }
        return """
            UPDATE inbox SET state = \(wait?.state ?? "due"), behind = \(behind),
                not_before = coalesce(\(time: until), now() + \(delay)::int * interval '1 millisecond', not_before),
                properties = coalesce(\(properties), properties), starts = 0, claimed_until = NULL
            WHERE number = \(entry.number)
            """
    }
}
